package hearsay.ui.shell;

import static org.assertj.core.api.Assertions.assertThat;

import hearsay.Sweep;
import javafx.scene.input.KeyCode;
import javafx.scene.shape.Line;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.extension.RegisterExtension;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;

/// The stroke that shows a new user how to split the network, and the drag that follows it.
@Tag("long")
class SplitHintOnScreenTest {
  @RegisterExtension private final LabOnScreen lab = new LabOnScreen();

  @ParameterizedTest
  @ValueSource(ints = {2, 5, 12, 50})
  @Sweep.Sample(from = 2, every = 4)
  void aDragAlongTheStrokeSplitsTheNetwork(int nodes) {
    resize(nodes);
    var stroke = awaitStillStroke();
    var start = lab.onFx(() -> stroke.localToScreen(stroke.getStartX(), stroke.getStartY()));
    var end = lab.onFx(() -> stroke.localToScreen(stroke.getEndX(), stroke.getEndY()));

    lab.drag(start, end);

    lab.untilSnapshot(now -> now.groups().size() == 2);
    assertThat(lab.onFx(stroke::isVisible)).isFalse();
  }

  @Test
  void aKeyEndsTheStroke() {
    var stroke = awaitStillStroke();

    lab.robot().type(KeyCode.SHIFT);

    assertThat(lab.onFx(stroke::isVisible)).isFalse();
  }

  @Test
  void theStrokeGoesByItself() {
    var stroke = awaitStillStroke();

    lab.until(() -> !stroke.isVisible());

    assertThat(lab.isShown("#splitWords")).isFalse();
  }

  private void resize(int nodes) {
    lab.run(() -> lab.viewModel().choice().shape().setNodes(nodes));
    lab.untilSnapshot(now -> now.running().size() == nodes && now.groups().size() == 1);
  }

  private Line awaitStillStroke() {
    lab.run(() -> {
      lab.viewModel().appearance().reducedMotionProperty().set(true);
      lab.viewModel().operations().operate("n1", 1);
    });
    lab.until(() -> lab.isShown("#splitStroke") && lab.isShown("#splitWords"));
    return (Line) lab.node("#splitStroke");
  }
}
