package hearsay.ui.shell;

import static org.assertj.core.api.Assertions.assertThat;

import hearsay.journal.event.Link;
import hearsay.teach.lesson.expression.Value;
import hearsay.teach.lesson.play.Phase;
import hearsay.ui.model.SmallLesson;
import hearsay.ui.model.lesson.Lessons.View;
import hearsay.ui.model.settings.DetailLevel;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.Set;
import javafx.scene.control.ToggleButton;
import javafx.scene.input.KeyCode;
import javafx.scene.input.MouseButton;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.extension.RegisterExtension;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.EnumSource;

/// Questions of a lesson that are answered by pointing at the cluster itself.
@Tag("long")
class AnswerInPictureTest {
  private static final String LESSON =
      SmallLesson.of(
          "rule: pn, nodes: 4, topology: ring, hop: 0 ms",
          """
          - say: {en: Which link is cut next?}
            unlock: [everything]
            ask: {form: link, answer: "link(n1, n2)", reveal: {say: {en: So.}}}
          - say: {en: Which node?}
            ask: {form: node, answer: n3, reveal: {say: {en: So.}}}
          - say: {en: Which side?}
            ask: {form: side, answer: "side(n1)", reveal: {say: {en: So.}}}
          """);

  private static final double GAP = 10;
  private static final Link LINK = new Link("n1", "n2");

  @RegisterExtension private final LabOnScreen lab = new LabOnScreen();
  @TempDir private Path directory;

  @BeforeEach
  void play() throws IOException {
    var file = Files.writeString(directory.resolve("pointing.yaml"), LESSON);
    lab.run(() -> lab.viewModel().lessons().opener().open(file));
    untilAsked(0);
  }

  private void untilAsked(int page) {
    lab.until(() -> isAsked(page));
  }

  private boolean isAsked(int page) {
    return lab.viewModel().lessons().viewProperty().get() instanceof View.Playing(_, var progress)
        && progress.shownPage() == page
        && progress.phase() == Phase.ASKING;
  }

  private void untilChosen(Value expected) {
    lab.until(() -> expected.equals(lab.viewModel().lessons().answer().draftProperty().get()));
  }

  private void next(int page) {
    lab.click("#lessonCommit");
    lab.until(() -> {
      lab.robot().type(KeyCode.PAGE_DOWN);
      return isAsked(page);
    });
  }

  private boolean isPressed(String text) {
    return lab.robot().lookup(".answers .toggle-button").queryAllAs(ToggleButton.class).stream()
        .filter(button -> button.getText().equals(text))
        .allMatch(ToggleButton::isSelected);
  }

  @ParameterizedTest
  @EnumSource(DetailLevel.class)
  void aClickOnALinkChoosesItAndCutsNothing(DetailLevel level) {
    lab.run(() -> lab.viewModel().appearance().levelProperty().set(level));

    lab.click(lab.middle(LINK));

    untilChosen(new Value.UndirectedLink(LINK));
    assertThat(isPressed("n1–n2")).isTrue();
    assertThat(lab.isShown(".answer-link")).isTrue();
    assertThat(lab.severed()).isEmpty();
  }

  @Test
  void nodesAreChosenByAClickEachOrByALoopAroundThem() {
    lab.click(lab.middle(LINK));
    next(1);
    lab.click(lab.center("n3"));
    untilChosen(new Value.Node("n3"));
    assertThat(isPressed("n3")).isTrue();
    next(2);

    lab.click(lab.center("n2"));
    lab.click(lab.center("n3"));
    untilChosen(new Value.Nodes(Set.of("n2", "n3")));
    lab.click(lab.center("n2"));
    untilChosen(new Value.Nodes(Set.of("n3")));

    circle("n1");

    untilChosen(new Value.Nodes(Set.of("n1")));
    assertThat(isPressed("n1")).isTrue();
    assertThat(isPressed("n3")).isFalse();
    assertThat(lab.robot().lookup(".answer-ring").queryAll()).hasSize(1);
    assertThat(lab.severed()).isEmpty();
  }

  /// Just around the card.
  private void circle(String node) {
    var card =
        lab.onFx(() -> {
          var shown = lab.node("#node-" + node);
          return shown.localToScreen(shown.getLayoutBounds());
        });
    var robot = lab.robot();
    robot.moveTo(card.getMinX() - GAP, card.getMaxY() + GAP).press(MouseButton.PRIMARY);
    robot.moveTo(card.getMinX() - GAP, card.getMinY() - GAP);
    robot.moveTo(card.getMaxX() + GAP, card.getMinY() - GAP);
    robot.moveTo(card.getMaxX() + GAP, card.getMaxY() + GAP);
    robot.release(MouseButton.PRIMARY);
  }
}
