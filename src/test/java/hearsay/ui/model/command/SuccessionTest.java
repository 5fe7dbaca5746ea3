package hearsay.ui.model.command;

import static org.assertj.core.api.Assertions.assertThat;

import hearsay.cluster.settings.ClusterSettings;
import hearsay.cluster.settings.DiscoveryChoice;
import hearsay.engine.crdt.Rule;
import hearsay.journal.event.Topology;
import hearsay.journal.snapshot.DiscoverySnapshot;
import hearsay.ui.model.PulsedLab;
import java.util.stream.Stream;
import org.junit.jupiter.api.Test;

class SuccessionTest {
  private static final ClusterSettings THREE = new ClusterSettings(3, Rule.PN, Topology.MESH, 0, 1);

  @Test
  void aRunEndsAfterItsLastClick() throws Exception {
    try (var lab = new PulsedLab(THREE)) {
      lab.model().operations().operate("n1", 1);
      lab.model().choice().startOver();
      lab.model().steps().back();
      lab.pulse();

      assertThat(lab.model().timeline().isLive()).isFalse();
      assertThat(lab.value("n1")).isEqualTo(1);
    }
  }

  @Test
  void backShowsARunAsItWasBeforeItsTeardown() throws Exception {
    try (var lab = new PulsedLab(THREE.withDiscovery(new DiscoveryChoice.Embedded(0)))) {
      lab.model().operations().operate("n1", 1);
      lab.until(() -> lab.value("n3") == 1 && registered(lab) == 3);

      lab.model().choice().startOver();
      lab.model().steps().back();
      lab.pulse();

      assertThat(lab.value("n3")).isEqualTo(1);
      assertThat(lab.now().down()).isEmpty();
      assertThat(registered(lab)).isEqualTo(3);
    }
  }

  private static long registered(PulsedLab lab) {
    return Stream.ofNullable(lab.now().environment().discovery())
        .flatMap(found -> found.contacts().values().stream())
        .filter(DiscoverySnapshot.Contact::isRegistered)
        .count();
  }
}
