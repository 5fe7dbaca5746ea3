package hearsay.ui.shell;

import static org.assertj.core.api.Assertions.assertThat;

import hearsay.teach.lesson.expression.Value;
import hearsay.teach.practice.Difficulty;
import hearsay.teach.practice.Pair;
import hearsay.teach.practice.PracticeTopic;
import hearsay.teach.practice.Problem;
import hearsay.teach.practice.Slip;
import hearsay.ui.model.SmallLesson;
import hearsay.ui.model.lesson.Practice;
import hearsay.ui.model.work.Entry.Place;
import hearsay.ui.model.work.SavedProblem;
import hearsay.ui.shell.presenter.Desktop;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.List;
import javafx.scene.control.TextField;
import javafx.scene.input.KeyCode;
import javafx.scene.input.KeyEvent;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.extension.RegisterExtension;
import org.junit.jupiter.api.io.TempDir;

/// Practice and the boxes of lessons, as a student uses them with the keyboard.
@Tag("long")
class PracticeOnScreenTest {
  private static final Problem PROBLEM = Problem.of(PracticeTopic.LAMPORT, Difficulty.EASY, "1");
  private static final List<String> ANSWERS = PROBLEM.answers().stream().map(Value::text).toList();

  @RegisterExtension private final LabOnScreen lab = new LabOnScreen().on(Desktop::ofSystem);

  private Practice practice() {
    return lab.viewModel().study().practice();
  }

  private void open() {
    lab.run(() -> practice().open(PracticeTopic.LAMPORT, Difficulty.EASY, "1", 1));
    untilFocused("#box-1");
  }

  private void untilFocused(String id) {
    lab.until(() -> lab.isShown(id) && lab.node(id).equals(lab.stage().getScene().getFocusOwner()));
  }

  private void enter(List<String> texts) {
    texts.forEach(text -> lab.robot().write(text).type(KeyCode.ENTER));
  }

  private String typed(String id) {
    return lab.onFx(() -> ((TextField) lab.node(id)).getText());
  }

  @Test
  void problemIsSolvedByKeyboardAndCountsOnce() {
    open();
    assertThat(lab.onFx(() -> lab.node("#box-1").getAccessibleText())).startsWith("a: n");

    enter(ANSWERS);

    untilFocused("#practice-another");
    lab.run(practice()::check);
    assertThat(
            lab.onFx(() -> lab.viewModel().work().get())
                .problems()
                .filter(SavedProblem::isSolvedUnaided))
        .map(SavedProblem::problem)
        .containsExactly("lamport easy 1");
    assertThat(lab.now().operations().value()).as("digits update no node").isZero();
    lab.robot().type(KeyCode.ENTER);
    untilFocused("#box-1");
    assertThat(typed("#box-1")).isEmpty();
  }

  @Test
  void earlyCheckMarksTheFirstMistakeWhichIsThenHelp() {
    lab.run(() -> lab.viewModel().work().add(new Place("lamport", "PRACTISE", "")));
    open();
    lab.robot().write(ANSWERS.getFirst()).type(KeyCode.TAB).write("99");
    var place = lab.onFx(() -> lab.node("#box-2").getBoundsInParent());

    lab.robot().push(KeyCode.SHORTCUT, KeyCode.ENTER);

    untilFocused("#box-2:first-mistake");
    assertThat(lab.isShown("#box-1:right")).isTrue();
    assertThat(lab.onFx(() -> lab.node("#box-2").getBoundsInParent().getCenterY()))
        .isEqualTo(place.getCenterY());
    lab.until(() ->
        lab.viewModel().announcer().lineProperty().get().contains(lab.text("#practiceDetail")));
    lab.run(() -> ((TextField) lab.node("#box-2")).clear());
    enter(ANSWERS.subList(1, ANSWERS.size()));
    untilFocused("#practice-continue");
    assertThat(lab.onFx(() -> practice().solved(PracticeTopic.LAMPORT))).isZero();
  }

  @Test
  void lookAtAnotherTopicKeepsWhatWasTyped() {
    open();
    lab.robot().write("7");

    lab.run(() -> practice().open(PracticeTopic.MERGE));
    untilFocused("#box-1");
    assertThat(typed("#box-1")).isEmpty();
    lab.run(() -> practice().open(PracticeTopic.LAMPORT));

    untilFocused("#box-2");
    assertThat(typed("#box-1")).isEqualTo("7");
  }

  @Test
  void lastProblemReopensFromTheStoreAndASeedCanBeTyped() {
    var saved = new SavedProblem("a", "fifo", "easy", "Ayşe", List.of("1 0 0"), true, false);
    var work = lab.viewModel().work();
    lab.run(() -> work.add(saved));

    lab.run(practice()::open);

    untilFocused("#box-2");
    assertThat(typed("#box-1")).isEqualTo("1 0 0");
    assertThat(typed("#practiceSeed")).isEqualTo("Ayşe");
    lab.run(() -> lab.node("#practiceSeed").requestFocus());
    enter(List.of("exam-2"));
    untilFocused("#box-1");
    lab.robot().write("7");
    assertThat(lab.onFx(() -> practice().attemptProperty().get().handout().problem()))
        .isEqualTo(Problem.of(PracticeTopic.FIFO, Difficulty.EASY, "exam-2"));
    assertThat(lab.onFx(work::get).problems())
        .map(it -> it.seed() + ": " + it.answers().getFirst() + ", " + it.isHelped())
        .startsWith("exam-2: 7, false", "Ayşe: 1 0 0, true");
  }

  @Test
  void vectorProblemIsSolvedOnlyWithItsPairs() {
    var problem = Problem.of(PracticeTopic.VECTOR, Difficulty.EASY, "1");
    lab.run(() -> practice().open(PracticeTopic.VECTOR, Difficulty.EASY, "1", 1));
    untilFocused("#box-1");

    assertThat(lab.isShown("#pair-1")).isFalse();

    enter(problem.answers().stream().map(Value::text).toList());

    for (int pair = 0; pair < 3; pair++) {
      untilFocused("#pair-" + (pair + 1) + "-before");
      assertThat(lab.onFx(() -> practice().solved(PracticeTopic.VECTOR))).isZero();
      int place = List.of(Pair.Order.values()).indexOf(problem.pairs().get(pair).answer());
      lab.robot().type(KeyCode.RIGHT, place).type(KeyCode.ENTER);
    }
    untilFocused("#practice-another");
    assertThat(lab.isShown("#pair-3:right")).isTrue();
    assertThat(lab.onFx(() -> practice().solved(PracticeTopic.VECTOR))).isOne();
  }

  @Test
  void keysOfARemoteAndOfTheSystemArePassedOn() {
    open();
    var passed = new ArrayList<KeyCode>();
    lab.run(
        () -> lab.stage().addEventHandler(KeyEvent.KEY_PRESSED, key -> passed.add(key.getCode())));

    lab.robot().push(KeyCode.SHORTCUT, KeyCode.M).type(KeyCode.F5);
    lab.until(() -> lab.stage().isFullScreen() && passed.contains(KeyCode.M));
    for (var blank : List.of(KeyCode.PERIOD, KeyCode.B)) {
      lab.robot().type(blank);
      lab.until(() -> lab.isShown("#blank"));
      lab.robot().type(blank);
      lab.until(() -> !lab.isShown("#blank"));
    }
    lab.robot().type(KeyCode.ESCAPE);

    lab.until(() -> !lab.stage().isFullScreen());
    assertThat(lab.isShown("#practice")).isTrue();
    assertThat(typed("#box-1")).isEmpty();
  }

  @Test
  void watchingPlaysTheStoryAndKeepsWhatWasTyped() {
    lab.increment();
    open();
    lab.robot().write("7");

    lab.click("#practice-watch");
    lab.until(() -> lab.viewModel().steps().listProperty().get().steps().size() == ANSWERS.size());
    lab.robot().type(KeyCode.PAGE_DOWN);
    lab.until(() -> lab.viewModel().steps().listProperty().get().taken() == 1);
    assertThat(lab.isShown("#diagram")).isTrue();
    lab.click("#practice-resume");

    untilFocused("#box-2");
    assertThat(typed("#box-1")).isEqualTo("7");
    lab.robot().type(KeyCode.ESCAPE);
    lab.until(
        () -> lab.isShown("#node-n1") && !lab.isShown("#diagram") && !lab.isShown("#practice"));
  }

  @Test
  void lessonDiagnosesItsAnswerFromTheBoxes(@TempDir Path folder) throws IOException {
    var lesson =
        SmallLesson.of(
            "rule: pn, nodes: 2, topology: mesh, hop: 0 ms",
            """
            - say: {en: Look.}
              labels: lamport
              do: [manual on, n1+1]
            - say: {en: When?}
              labels: boxes
              do: ["n1>n2"]
              ask: {form: number, answer: lamport(n2), reveal: {labels: lamport, say: {en: So.}}}
            """);
    var file = Files.writeString(folder.resolve("small.yaml"), lesson + "show: space-time\n");
    var lessons = lab.viewModel().lessons();
    lab.run(() -> lessons.opener().open(file));
    lab.click("#lessonNext");
    lab.until(() -> lab.isShown("#box-3"));
    assertThat(typed("#box-1")).as("shown on the page before").isEqualTo("1");

    lab.run(() -> lab.node("#box-2").requestFocus());
    enter(List.of("1"));
    lab.robot().write("2");
    assertThat(typed(".answer-number")).isEqualTo("2");
    lab.robot().type(KeyCode.ENTER);

    lab.until(() -> lab.isShown("#lessonDiagnosis") && lab.isShown("#box-2:first-mistake"));
    assertThat(typed("#box-2")).isEqualTo("1");
    assertThat(lab.isShown("#box-3:follows:disabled")).isTrue();
    var marking = lab.onFx(() -> lessons.boxes().diagnosis(1).orElseThrow());
    assertThat(marking.slip()).contains(Slip.SEND_NOT_COUNTED);
    assertThat(marking.box()).isOne();
  }
}
