package hearsay.ui.shell;

import static org.assertj.core.api.Assertions.assertThat;

import hearsay.engine.crdt.Rule;
import hearsay.story.Stories;
import hearsay.teach.lesson.expression.Value;
import hearsay.teach.lesson.file.LessonFile;
import hearsay.teach.lesson.play.Phase;
import hearsay.teach.lesson.play.Progress;
import hearsay.ui.graph.card.NodeCard;
import hearsay.ui.model.SmallLesson;
import hearsay.ui.model.TypedStory;
import hearsay.ui.model.lesson.Lessons.View;
import hearsay.ui.shell.presenter.Desktop;
import java.math.BigInteger;
import java.util.Optional;
import java.util.function.Predicate;
import java.util.stream.Stream;
import javafx.scene.Node;
import javafx.scene.control.TextField;
import javafx.scene.input.KeyCode;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.extension.RegisterExtension;

/// The keys that presentation remotes send, in the main window and in the notes window.
@Tag("long")
class RemoteOnScreenTest {
  private static final String STORY = "n1+1>m1 m1>n2";
  private static final String PAGES =
      """
      - say: {en: One.}
      - say: {en: Two.}
      - say: {en: Three.}
      """;
  private static final String CHOICE =
      """
      - say: {en: What will n2 show?}
        ask:
          form: choice
          options:
            - {text: {en: Zero}, right: "value(n2) = 0", because: {en: No.}}
            - {text: {en: One}, right: "value(n2) = 1", because: {en: Yes.}}
          reveal: {do: [add 1 at n1], until: "value(every) = 1", say: {en: It shows 1.}}
      """;
  private static final String NUMBER =
      """
      - say: {en: One.}
      - say: {en: What is the total?}
        ask: {form: number, answer: total, reveal: {say: {en: It is 0.}}}
      """;

  @RegisterExtension private final LabOnScreen lab = new LabOnScreen().on(Desktop::ofSystem);

  @Test
  void arrowsTurnALessonsPagesInFullScreen() {
    start(PAGES, Phase.READY);
    enterFullScreen();

    lab.robot().type(KeyCode.RIGHT);
    untilPage(1);
    lab.robot().type(KeyCode.LEFT);
    untilPage(0);
  }

  @Test
  void arrowsPlayAndTakeBackAStoryInFullScreen() {
    lab.run(() -> TypedStory.open(lab.viewModel(), STORY));
    lab.until(() -> lab.viewModel().storyPlayer().ownsRun() && !lab.viewModel().isBusy());
    enterFullScreen();

    lab.robot().type(KeyCode.RIGHT);
    lab.until(() -> lab.values().getFirst() == 1 && !lab.viewModel().isBusy());
    lab.robot().type(KeyCode.LEFT);
    lab.until(() -> lab.values().getFirst() == 0);
  }

  @Test
  void arrowsStepThroughARecordingInFullScreen() throws Exception {
    var session = Stories.record(Rule.PN, STORY);
    var timeline = lab.viewModel().timeline();
    lab.run(() -> lab.viewModel().recordings().show(session, "story"));
    lab.until(timeline::isRecording);
    enterFullScreen();
    lab.run(timeline::toStart);
    long start = lab.onFx(timeline.positionProperty()::get);

    lab.robot().type(KeyCode.RIGHT);
    lab.until(() -> timeline.positionProperty().get() > start);
    long stepped = lab.onFx(timeline.positionProperty()::get);
    lab.robot().type(KeyCode.LEFT);
    lab.until(() -> timeline.positionProperty().get() < stepped);
  }

  @Test
  void arrowsSelectCardsInAWindowAndWithShiftInFullScreen() {
    lab.robot().type(KeyCode.RIGHT);
    lab.until(() -> focusedCard().isPresent());
    enterFullScreen();
    var first = lab.onFx(this::focusedCard);

    lab.robot().push(KeyCode.SHIFT, KeyCode.RIGHT);

    lab.until(() -> focusedCard().isPresent() && !focusedCard().equals(first));
  }

  @Test
  void arrowsSelectCardsInAKiosk() {
    lab.fillScreen();
    lab.openToAll();
    lab.until(lab.stage()::isFullScreen);

    lab.robot().type(KeyCode.RIGHT);

    lab.until(() -> focusedCard().isPresent());
  }

  @Test
  void arrowsMoveTheCaretInAnAnswerButLeaveAnEmptyOne() {
    start(NUMBER, Phase.READY);
    enterFullScreen();
    lab.robot().type(KeyCode.RIGHT);
    lab.until(() -> lab.isShown(".answer-number") && lab.node(".answer-number").isFocused());
    var field = (TextField) lab.node(".answer-number");

    lab.robot().type(KeyCode.DIGIT1, KeyCode.LEFT, KeyCode.DIGIT2, KeyCode.RIGHT, KeyCode.DIGIT3);
    lab.until(() -> field.getText().equals("213"));

    lab.robot().type(KeyCode.BACK_SPACE, 3).type(KeyCode.LEFT);
    untilPage(0);
  }

  @Test
  void blankKeyWinsOverAnswerBInFullScreenUnlessShiftIsHeld() {
    var draft = lab.viewModel().lessons().answer().draftProperty();
    start(CHOICE, Phase.ASKING);
    enterFullScreen();

    lab.robot().type(KeyCode.B);
    lab.until(() -> lab.isShown(".blank"));
    lab.robot().type(KeyCode.B);
    lab.until(() -> !lab.isShown(".blank"));
    assertThat(lab.onFx(draft::get)).isNull();

    lab.robot().push(KeyCode.SHIFT, KeyCode.B);
    lab.until(() -> new Value.Count(BigInteger.TWO).equals(draft.get()));
  }

  @Test
  void notesWindowPassesTheRemotesKeysOnAndStaysOpen() {
    start(PAGES, Phase.READY);
    lab.fillScreen();
    lab.robot().type(KeyCode.N);
    lab.until(() -> LabOnScreen.notes().isPresent());

    for (var blank : new KeyCode[] {KeyCode.PERIOD, KeyCode.B}) {
      lab.pushInNotes(blank);
      lab.until(() -> lab.isShown(".blank"));
      lab.pushInNotes(blank);
      lab.until(() -> !lab.isShown(".blank"));
    }
    lab.pushInNotes(KeyCode.RIGHT);
    untilPage(1);
    lab.pushInNotes(KeyCode.PAGE_UP);
    untilPage(0);
    lab.pushInNotes(KeyCode.ESCAPE);
    assertThat(lab.onFx(LabOnScreen::notes)).isPresent();

    lab.pushInNotes(KeyCode.N);
    lab.until(() -> LabOnScreen.notes().isEmpty());
    lab.run(lab.viewModel().notes()::toggle);
    lab.pushInNotes(KeyCode.F5);
    lab.until(lab.stage()::isFullScreen);
    lab.run(lab.viewModel().notes()::toggle);
    lab.pushInNotes(KeyCode.ESCAPE);
    lab.until(() -> !lab.stage().isFullScreen());
  }

  private Optional<Node> focusedCard() {
    return Stream.iterate(lab.stage().getScene().getFocusOwner(), it -> it != null, Node::getParent)
        .filter(NodeCard.class::isInstance)
        .findFirst();
  }

  private void enterFullScreen() {
    lab.fillScreen();
    lab.robot().type(KeyCode.F5);
    lab.until(lab.stage()::isFullScreen);
  }

  private void start(String steps, Phase first) {
    var text = SmallLesson.of("rule: pn, nodes: 5, topology: mesh, hop: 0 ms", steps);
    var lesson = LessonFile.read(text, "small.yaml", 0).lesson().orElseThrow();
    lab.run(() -> lab.viewModel().lessons().opener().start(lesson));
    untilProgress(progress -> progress.phase() == first);
  }

  private void untilPage(int page) {
    untilProgress(progress -> progress.shownPage() == page);
  }

  private void untilProgress(Predicate<Progress> condition) {
    var view = lab.viewModel().lessons().viewProperty();
    lab.until(
        () -> view.get() instanceof View.Playing(_, var progress) && condition.test(progress));
  }
}
