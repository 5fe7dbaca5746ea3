package hearsay.ui.model;

import static org.assertj.core.api.Assertions.assertThat;

import hearsay.journal.event.Topology;
import hearsay.ui.model.setup.ComparisonVariant;
import java.io.IOException;
import java.util.Objects;
import org.junit.jupiter.api.Test;

class TwinTreeTest {
  @Test
  void theBroadcastTreeToggleAppliesToBothClusters() throws IOException {
    try (var lab = new PulsedLab()) {
      var model = lab.model();
      model.selection().treeShownProperty().set(true);
      model.choice().askFor(ComparisonVariant.of(Topology.STAR));
      lab.until(() -> model.comparison().shownProperty().get() != null);
      var other = Objects.requireNonNull(model.comparison().shownProperty().get());

      assertThat(other.selection().treeShownProperty().get()).isTrue();
      model.selection().treeShownProperty().set(false);
      assertThat(other.selection().treeShownProperty().get()).isFalse();
    }
  }
}
