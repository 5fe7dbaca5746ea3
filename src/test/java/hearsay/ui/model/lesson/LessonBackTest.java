package hearsay.ui.model.lesson;

import static org.assertj.core.api.Assertions.assertThat;

import hearsay.cluster.StepRunner;
import hearsay.journal.event.Step;
import hearsay.teach.lesson.expression.Value;
import hearsay.teach.lesson.play.PageVisit;
import hearsay.teach.lesson.play.Phase;
import hearsay.ui.model.LabViewModel;
import hearsay.ui.model.PlayedLesson;
import hearsay.ui.model.PulsedLab;
import hearsay.ui.model.SmallLesson;
import java.io.IOException;
import java.math.BigInteger;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.List;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;

/// *Back* in a lesson, whose second page has a command of its own and then a task.
class LessonBackTest {
  private static final String PAGES =
      """
      - say: Guess.
        do: [%s]
        ask: {form: number, answer: total, reveal: {do: add 1 at n1, say: One.}}
      - say: Reach 4 at n1.
        do: [add 1 at n1]
        unlock: [everything]
        turn:
          goal: value(n1) = 4 or not running(n2)
          solution: [add 2 at n1]
          mistakes: [{when: clicks(n2) > 0, says: Not n2.}]
      """;

  @TempDir private Path directory;
  private PlayedLesson played;
  private PulsedLab lab;
  private LabViewModel model;
  private Lessons lessons;

  @BeforeEach
  void start() throws IOException {
    played = new PlayedLesson(directory);
    lab = played.lab();
    model = lab.model();
    lessons = played.lessons();
  }

  @AfterEach
  void close() {
    played.close();
  }

  @ParameterizedTest
  @ValueSource(booleans = {false, true})
  @Tag("long")
  void takesBackTheStudentsMovesOneByOneAndTheLessonGoesOn(boolean isManual) throws IOException {
    playToTheTask(isManual);
    lessons.hint();
    var missing = lessons.missingProperty().get();
    increment("n1");
    var missingAfterOne = lessons.missingProperty().get();
    assertThat(missingAfterOne).isNotEqualTo(missing);
    model.operations().operate("n2", -1);
    lab.until(() -> lessons.mistakeProperty().get().equals("Not n2."));
    assertThat(visit(1).moves()).isEqualTo(isManual ? 2 : 0);

    back();
    assertThat(total()).isEqualTo(3);
    assertThat(visit(1).moves()).isEqualTo(isManual ? 1 : 0);
    assertThat(lessons.mistakeProperty().get()).isEmpty();
    assertThat(lessons.missingProperty().get()).isEqualTo(missingAfterOne);

    back();
    assertThat(total()).isEqualTo(2);
    assertThat(visit(1).moves()).isZero();
    assertThat(lessons.missingProperty().get()).isEqualTo(missing);
    assertThat(shownPage()).isEqualTo(1);
    assertThat(model.timeline().isLive()).isTrue();
    assertThat(lab.now().isManual()).isEqualTo(isManual);

    increment("n1");
    increment("n1");
    played.until(Phase.READY);
    assertThat(visit(1).moves()).isEqualTo(isManual ? 2 : 0);
    next();
    assertThat(played.phase()).isEqualTo(Phase.FINISHED);
  }

  @ParameterizedTest
  @ValueSource(booleans = {false, true})
  void thenTurnsThePageAndKeepsTheAnswerAndTheLessonsCommands(boolean isManual) throws IOException {
    playToTheTask(isManual);
    var answered = visit(0);
    increment("n1");

    for (int press = 0; press < 4; press++) {
      model.steps().back();
    }
    lab.pulse();

    assertThat(shownPage()).isZero();
    assertThat(total()).as("as the first page ended").isEqualTo(1);
    assertThat(visit(0)).isEqualTo(answered);
    next();
    assertThat(shownPage()).isEqualTo(1);
    assertThat(played.phase()).isEqualTo(Phase.TURN);
    assertThat(model.timeline().isLive()).isTrue();
    assertThat(total()).isEqualTo(2);
  }

  @Test
  void aReceivedMessageWaitsAgain() throws IOException {
    playToTheTask(true);
    var waiting = waitingNames();
    model.links().messages().deliver(lab.now().waiting().getLast());
    lab.until(() -> lab.value("n2") == 2);

    back();

    assertThat(waitingNames()).isEqualTo(waiting);
    assertThat(lab.value("n2")).isZero();
  }

  @Test
  void aSolvedTaskStaysSolved() throws IOException {
    playToTheTask(false);
    model.operations().operate("n1", 2);
    played.until(Phase.READY);

    back();
    assertThat(shownPage()).isZero();
    next();

    assertThat(played.phase()).isEqualTo(Phase.READY);
    assertThat(total()).isEqualTo(4);
  }

  @Test
  void aMoveThatIsBeingTakenBackDoesNotSolveTheTask() throws IOException {
    playToTheTask(false);
    StepRunner.perform(model.cluster(), new Step.Crash("n2"));

    back();

    assertThat(lab.now().down()).isEmpty();
    assertThat(played.phase()).isEqualTo(Phase.TURN);
  }

  @ParameterizedTest
  @ValueSource(booleans = {false, true})
  void theSolutionWorksAfterAMoveWasTakenBack(boolean isManual) throws IOException {
    playToTheTask(isManual);
    increment("n2");
    back();

    lessons.solve();
    played.until(Phase.READY);
    back();
    next();

    assertThat(total()).as("the solution is the lesson's own command").isEqualTo(4);
  }

  @Test
  void flaggedMistakeIsSpokenAndCountsAfterBackAndAfterLeaving() throws IOException {
    var said = new ArrayList<String>();
    model.announcer().lineProperty().subscribe((_, line) -> said.add(line));
    playToTheTask(false);
    var key = lessons.key().orElseThrow();
    increment("n2");
    lab.until(() -> said.stream().anyMatch(it -> it.contains("Not n2.")));

    back();
    lessons.close();
    lab.pulse();
    lessons.opener().resume(key);
    played.until(Phase.TURN);
    model.operations().operate("n1", 2);
    played.until(Phase.READY);

    assertThat(model.work().get().toReview(key).orElseThrow().missedPages()).contains(2);
  }

  @Test
  void mistakeThatWasNotShownOrCameAfterTheGoalDoesNotCount() throws IOException {
    playToTheTask(false);
    lessons.toggle();
    lab.pulse();
    increment("n2");
    assertThat(((Lessons.View.Playing) lessons.openView()).progress().visits())
        .noneMatch(PageVisit::hasMistake);

    model.operations().operate("n1", 1);
    lab.until(() -> ((Lessons.View.Playing) lessons.openView()).progress().phase() == Phase.READY);
    lessons.toggle();
    lab.until(() -> lessons.mistakeProperty().get().equals("Not n2."));

    assertThat(visit(1).hasMistake()).isFalse();
  }

  @Test
  void mistakeThatHoldsBeforeTheFirstMoveIsNotTheStudents() throws IOException {
    var pages = PAGES.formatted("").replace("clicks(n2) > 0", "total < 4");
    played.open(
        SmallLesson.of("nodes: 2, hop: 0 ms", pages.substring(pages.indexOf("- say: Reach"))),
        Phase.TURN);
    assertThat(lessons.mistakeProperty().get()).isNotEmpty();

    model.operations().operate("n1", 3);
    played.until(Phase.READY);

    assertThat(visit(0).hasMistake()).isFalse();
  }

  private void playToTheTask(boolean isManual) throws IOException {
    var pages = PAGES.formatted(isManual ? "manual on" : "");
    played.open(SmallLesson.of("nodes: 2, hop: 0 ms", pages), Phase.ASKING);
    lessons.answer().draftProperty().set(new Value.Count(BigInteger.ONE));
    lessons.commit();
    played.seeAnswer();
    next();
    played.until(Phase.TURN);
    assertThat(visit(0).answer()).isNotNull();
  }

  private void increment(String node) {
    long before = lab.value(node);
    model.operations().operate(node, 1);
    lab.until(() -> lab.value(node) > before);
  }

  private void back() {
    model.steps().back();
    lab.pulse();
  }

  private void next() {
    model.steps().next();
    lab.pulse();
  }

  private int total() {
    return lab.now().operations().value().intValueExact();
  }

  private List<String> waitingNames() {
    return lab.now().waiting().stream().map(it -> it.name() + " " + it.link()).toList();
  }

  private int shownPage() {
    return played.view().progress().shownPage();
  }

  private PageVisit visit(int page) {
    return played.view().progress().visits().get(page);
  }
}
