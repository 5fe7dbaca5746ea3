package hearsay.ui.model;

import static org.assertj.core.api.Assertions.assertThat;

import hearsay.journal.event.Topology;
import hearsay.ui.model.setup.TwinVariant;
import java.io.IOException;
import java.util.Objects;
import org.junit.jupiter.api.Test;

class TwinTreeTest {
  @Test
  void theBroadcastTreeToggleAppliesToBothClusters() throws IOException {
    try (var lab = new PulsedLab()) {
      var model = lab.model();
      model.selection().treeShownProperty().set(true);
      model.choice().askFor(TwinVariant.of(Topology.STAR));
      lab.until(() -> model.twin().shownProperty().get() != null);
      var other = Objects.requireNonNull(model.twin().shownProperty().get());

      assertThat(other.selection().treeShownProperty().get()).isTrue();
      model.selection().treeShownProperty().set(false);
      assertThat(other.selection().treeShownProperty().get()).isFalse();
    }
  }
}
