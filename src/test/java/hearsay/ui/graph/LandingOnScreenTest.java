package hearsay.ui.graph;

import static org.assertj.core.api.Assertions.assertThat;

import hearsay.cluster.settings.ClusterSettings;
import hearsay.engine.crdt.Rule;
import hearsay.journal.event.Topology;
import hearsay.ui.draw.Palette;
import hearsay.ui.model.settings.DetailLevel;
import hearsay.ui.shell.LabOnScreen;
import java.util.List;
import java.util.stream.IntStream;
import javafx.scene.Parent;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.extension.RegisterExtension;

@Tag("long")
class LandingOnScreenTest {
  @RegisterExtension
  final LabOnScreen lab =
      new LabOnScreen(new ClusterSettings(5, Rule.PN, Topology.MESH, 0, 1), DetailLevel.LECTURE);

  @Test
  void theComparisonFadesWhileTheClockRunsAndAPauseKeepsItUntilTheNextStep() {
    var time = lab.viewModel().cluster().time();
    lab.run(() -> lab.viewModel().appearance().reducedMotionProperty().set(true));

    lab.run(() -> lab.viewModel().operations().operate("n4", 1));
    lab.until(() -> lab.values().equals(List.of(1L, 1L, 1L, 1L, 1L)));
    time.pause();
    lab.until(() -> isMarked(3));
    assertThat(lab.onFx(() -> isMarked(0))).isFalse();

    time.resume();
    lab.until(() -> !isMarked(3));

    lab.run(() -> lab.viewModel().operations().operate("n1", 1));
    lab.until(() -> lab.values().equals(List.of(2L, 2L, 2L, 2L, 2L)));
    time.pause();
    lab.until(() -> isMarked(0) && !isMarked(3));
  }

  /// Whether an entry's colour is on the screen below its slot on n2.
  private boolean isMarked(int entry) {
    var cell = ((Parent) lab.node("#entries-n2")).getChildrenUnmodifiable().get(entry);
    var slot = cell.localToScene(cell.getLayoutBounds());
    var card = lab.node("#node-n2").localToScene(lab.node("#node-n2").getLayoutBounds());
    var pixels = lab.stage().getScene().snapshot(null).getPixelReader();
    int colour = Palette.of(lab.viewModel().appearance().darkProperty().get()).node(entry);
    return IntStream.range(0, (int) slot.getHeight())
        .anyMatch(y -> pixels.getArgb((int) slot.getCenterX(), (int) card.getMaxY() + y) == colour);
  }
}
