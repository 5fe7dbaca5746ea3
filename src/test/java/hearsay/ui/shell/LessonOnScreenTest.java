package hearsay.ui.shell;

import static hearsay.base.text.Wording.LAB;
import static org.assertj.core.api.Assertions.assertThat;

import hearsay.teach.course.Course;
import hearsay.teach.lesson.file.LessonFile;
import hearsay.teach.lesson.file.LessonLibrary;
import hearsay.teach.lesson.play.Phase;
import hearsay.ui.model.SmallLesson;
import hearsay.ui.model.format.CurrentLanguage;
import hearsay.ui.model.lesson.Lessons;
import hearsay.ui.model.lesson.Lessons.View;
import java.util.List;
import java.util.Locale;
import java.util.Optional;
import java.util.stream.Collectors;
import javafx.event.Event;
import javafx.scene.Node;
import javafx.scene.control.ButtonBase;
import javafx.scene.control.Labeled;
import javafx.scene.input.KeyCode;
import javafx.scene.input.MouseButton;
import javafx.scene.input.MouseEvent;
import javafx.scene.text.Text;
import javafx.stage.Window;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.extension.RegisterExtension;

/// A lesson in the real window.
@Tag("long")
class LessonOnScreenTest {
  private static final String CHOICE =
      """
      - say: {en: Five nodes.}
      - say: {en: What will n2 show?}
        ask:
          form: choice
          vote: yes
          options:
            - {text: {en: Zero}, right: "value(n2) = 0", because: {en: No.}}
            - {text: {en: One}, right: "value(n2) = 1", because: {en: Yes.}}
          reveal: {do: [add 1 at n1], until: "value(every) = 1", say: {en: It shows 1.}}
      """;
  private static final String TURN =
      """
      - say: {en: Increment twice.}
        unlock: [plus-minus]
        turn:
          goal: "converged and total >= 3"
          hints: [{en: First hint.}, {en: Second hint.}, {en: Third hint.}]
          solution: [add 1 at n4, add 2 at n5]
      """;
  private static final String NUMBER =
      """
      - say: {en: Five nodes.}
      - say: {en: What is the total?}
        ask: {form: number, answer: total, reveal: {say: {en: It is 0.}}}
      """;

  @RegisterExtension private final LabOnScreen lab = new LabOnScreen();

  @Test
  void aWholeLessonIsPlayedByKeysAlone() {
    lab.robot().type(KeyCode.F2);
    lab.until(() -> lab.node("#tab-present").isFocused());
    lab.robot().type(KeyCode.RIGHT);
    lab.until(() -> lab.isShown("#try-replicas"));
    lab.run(() -> ((ButtonBase) lab.node("#studyMore")).fire());
    lab.until(() -> lab.isShown("#lesson-same-version"));
    var listed =
        lab.onFx(() -> lab.viewModel().lessons().contents().lessonsProperty().get().getLast());
    assertThat(lab.node("#lesson-" + listed.id()).getAccessibleText())
        .as("its summary, and not what is to be predicted")
        .contains(Course.summary(listed.id()))
        .doesNotContain(listed.idea().in(Lessons.language()));
    lab.until(() -> {
      lab.robot().type(KeyCode.TAB);
      return lab.node("#try-replicas").isFocused();
    });
    lab.robot().type(KeyCode.ENTER);
    lab.until(() -> isPlaying("one-click"));
    start(CHOICE + TURN);
    untilPhase(Phase.READY);

    lab.robot().type(KeyCode.PAGE_DOWN);
    untilPhase(Phase.ASKING);
    lab.robot().type(KeyCode.A);
    lab.until(() -> !lab.node("#lessonCommit").isDisabled());
    lab.robot().type(KeyCode.PAGE_DOWN);
    untilPhase(Phase.REVEALED);
    assertThat(lab.isShown(".compared.wrong")).isTrue();

    lab.until(() -> {
      lab.robot().type(KeyCode.PAGE_DOWN);
      return isIn(Phase.TURN);
    });
    lab.run(() -> lab.node("#lessonHint").requestFocus());
    lab.robot().type(KeyCode.ENTER, KeyCode.ENTER, KeyCode.ENTER);
    lab.until(() -> lab.node("#lessonSolve").isFocused());
    lab.robot().type(KeyCode.DIGIT4, KeyCode.DIGIT5);
    untilPhase(Phase.READY);
    lab.robot().type(KeyCode.PAGE_DOWN);
    untilPhase(Phase.FINISHED);

    assertThat(lab.isShown(".lesson-idea")).isTrue();
  }

  @Test
  void aDividedClassVotesTwiceAndSeesItsVotesOnlyWhenTheyAreShown() {
    goToTheFirstQuestion();

    lab.click("#classVote");
    lab.click("#handsA");
    lab.robot().type(KeyCode.DIGIT5, KeyCode.TAB, KeyCode.DIGIT6);
    lab.until(() -> lab.text("#voteCount").contains("11"));
    lab.robot().type(KeyCode.PAGE_DOWN);
    lab.until(() -> lab.isShown(".vote-advice"));
    assertThat(lab.isShown(".vote-bar")).isFalse();

    lab.robot().type(KeyCode.PAGE_DOWN);
    lab.until(() -> lab.isShown("#handsA") && lab.node("#handsA").isFocused());
    lab.robot().type(KeyCode.DIGIT9, KeyCode.PAGE_DOWN, KeyCode.PAGE_DOWN);
    lab.until(() -> lab.isShown(".vote-bar"));
    assertThat(lab.isShown(".vote-option.right")).isFalse();

    lab.robot().type(KeyCode.PAGE_DOWN);
    untilPhase(Phase.REVEALED);
    lab.until(() -> lab.isShown(".vote-option.right"));
  }

  private String caption() {
    return lab.viewModel().captions().currentProperty().get().text();
  }

  @Test
  void whereHandsAreCountedLettersAreCommandsAndNoNumberLooksLargerThanAnother() {
    goToTheFirstQuestion();
    lab.click("#classVote");
    lab.click("#handsA");
    lab.robot().type(KeyCode.PAGE_DOWN);
    lab.until(() -> caption().startsWith(LAB.text("vote.none")));

    lab.robot().type(KeyCode.DIGIT5, KeyCode.TAB, KeyCode.DIGIT6, KeyCode.DIGIT0, KeyCode.P);

    lab.until(() -> lab.viewModel().appearance().projectorProperty().get());
    assertThat(lab.text("#voteCount")).contains("65");
    assertThat(lab.onFx(() -> mask("#handsA")))
        .isNotEmpty()
        .isEqualTo(lab.onFx(() -> mask("#handsB")));
  }

  private String mask(String field) {
    return lab.node(field).lookupAll("Text").stream()
        .map(text -> ((Text) text).getText())
        .collect(Collectors.joining());
  }

  @Test
  void theSecondHalfOfADoubleClickCancelsNoVote() {
    goToTheFirstQuestion();
    lab.click("#classVote");
    lab.until(() -> lab.isShown("#voteWithdraw"));

    lab.run(() -> click(lab.node("#voteWithdraw"), 2));
    assertThat(lab.isShown("#voteCount")).isTrue();

    lab.run(() -> click(lab.node("#voteWithdraw"), 1));
    assertThat(lab.isShown("#voteCount")).isFalse();
  }

  /// @param count how many clicks followed each other closely, with this one
  private static void click(Node node, int count) {
    for (var type : List.of(MouseEvent.MOUSE_PRESSED, MouseEvent.MOUSE_RELEASED)) {
      var isDown = type == MouseEvent.MOUSE_PRESSED;
      Event.fireEvent(
          node,
          new MouseEvent(
              type,
              0,
              0,
              0,
              0,
              MouseButton.PRIMARY,
              count,
              false,
              false,
              false,
              false,
              isDown,
              false,
              false,
              false,
              false,
              true,
              null));
    }
  }

  private void start(String steps) {
    var text = SmallLesson.of("rule: pn, nodes: 5, topology: mesh, hop: 0 ms", steps);
    var lesson = LessonFile.read(text, "small.yaml", 0).lesson().orElseThrow();
    lab.run(() -> lab.viewModel().lessons().opener().start(lesson));
    lab.until(() -> isPlaying(lesson.id()));
  }

  private boolean isPlaying(String id) {
    return lab.viewModel().lessons().viewProperty().get() instanceof View.Playing(var lesson, _)
        && lesson.id().equals(id);
  }

  private void goToTheFirstQuestion() {
    start(CHOICE + TURN);
    untilPhase(Phase.READY);
    lab.robot().type(KeyCode.PAGE_DOWN);
    untilPhase(Phase.ASKING);
  }

  private void untilPhase(Phase phase) {
    lab.until(() -> isIn(phase));
  }

  private boolean isIn(Phase phase) {
    return lab.viewModel().lessons().viewProperty().get() instanceof View.Playing(_, var progress)
        && progress.phase() == phase;
  }

  @Test
  void whatALessonSaysChangesItsLanguageAtOnce() {
    lab.robot().type(KeyCode.F2);
    lab.click("#tab-study");
    lab.until(() -> lab.isShown("#try-replicas"));
    var before = lab.text("#openLesson");

    lab.run(() -> CurrentLanguage.set(Locale.GERMAN));

    lab.until(() -> !lab.text("#openLesson").equals(before));
  }

  @Test
  void theTeachersNotesHaveAWindowOfTheirOwnThatClosesWithTheLabs() {
    var lesson = LessonLibrary.open().find("one-click", 1).orElseThrow().lesson().orElseThrow();
    lab.run(() -> lab.viewModel().lessons().opener().start(lesson));
    untilPhase(Phase.READY);

    var main = lab.node("#lessonPane").getScene().getWindow();

    lab.robot().type(KeyCode.N);
    lab.until(() -> notes().isPresent());
    lab.showNotes();
    var teacher = lesson.teacherNotes().in(Lessons.language());
    assertThat(said(notes().orElseThrow())).contains(teacher);
    assertThat(said(main)).doesNotContain(teacher);

    lab.run(main::hide);
    lab.until(() -> notes().isEmpty());
    assertThat(lab.viewModel().notes().placeProperty().get()).isNotNull();
  }

  private static Optional<Window> notes() {
    return Window.getWindows().stream()
        .filter(window -> window.getScene().lookup("#teacherNotes") != null)
        .findFirst();
  }

  private static List<String> said(Window window) {
    return window.getScene().getRoot().lookupAll(".label").stream()
        .map(label -> ((Labeled) label).getText())
        .toList();
  }

  @Test
  void aNumberTypedAsAnAnswerCountsAtNoNode() {
    start(NUMBER);
    untilPhase(Phase.READY);
    lab.robot().type(KeyCode.PAGE_DOWN);
    untilPhase(Phase.ASKING);
    var before = lab.now().operations().value();

    lab.robot().type(KeyCode.DIGIT2);

    lab.until(() -> !lab.node("#lessonCommit").isDisabled());
    assertThat(lab.now().operations().value()).isEqualTo(before);
  }

  @Test
  void aRemoteThatInsistsGetsPastASecondRoundInWhichNobodyVotes() {
    goToTheFirstQuestion();
    lab.click("#classVote");
    lab.click("#handsA");
    lab.robot().type(KeyCode.DIGIT5, KeyCode.TAB, KeyCode.DIGIT6, KeyCode.PAGE_DOWN);
    lab.until(() -> lab.isShown(".vote-advice"));
    lab.robot().type(KeyCode.PAGE_DOWN, KeyCode.PAGE_DOWN);
    lab.until(() -> caption().contains(LAB.text("vote.none.again")));

    lab.robot().type(KeyCode.PAGE_DOWN);

    untilPhase(Phase.REVEALED);
    lab.until(() -> lab.isShown(".vote-option.right"));
  }
}
