package hearsay.ui.model;

import static org.assertj.core.api.Assertions.assertThat;

import hearsay.journal.event.Topology;
import hearsay.ui.model.setup.ComparisonVariant;
import java.io.IOException;
import org.junit.jupiter.api.Test;

class TwinCancelTest {
  @Test
  void cancellingDuringTheStartLeavesOnlyTheMainCluster() throws IOException {
    try (var lab = new PulsedLab()) {
      var model = lab.model();
      var old = model.cluster();
      model.choice().askFor(ComparisonVariant.of(Topology.STAR));

      model.comparison().end();
      lab.pulse();

      assertThat(model.cluster()).isNotSameAs(old);
      assertThat(model.comparison().shownProperty().get()).isNull();
    }
  }
}
