package hearsay.ui.model.setup;

import static hearsay.base.text.Wording.LAB;
import static org.assertj.core.api.Assertions.assertThat;

import hearsay.cluster.settings.ClusterSettings;
import hearsay.cluster.settings.DiscoveryChoice;
import hearsay.engine.crdt.Rule;
import hearsay.journal.event.Topology;
import hearsay.journal.snapshot.NodeSnapshot;
import hearsay.ui.model.PulsedLab;
import java.io.IOException;
import org.junit.jupiter.api.Test;

class ResetPromptTest {

  @Test
  void comparisonStartsWithoutAPromptAndBackReturnsToTheRunBeforeIt() throws IOException {
    try (var lab = new PulsedLab(new ClusterSettings(3, Rule.LWW, Topology.MESH, 0, 1))) {
      lab.model().nodes().setClockOffset("n1", 10_000);
      settle(lab);

      lab.model().choice().askFor(ComparisonVariant.of(Rule.OR_SET));
      assertThat(question(lab)).isEmpty();
      lab.until(lab.model().comparison()::isRunning);
      assertThat(lab.now().node("n1").orElseThrow().clockOffsetMillis()).isEqualTo(10_000);

      lab.model().steps().back();
      lab.model().steps().back();
      settle(lab);
      assertThat(lab.now().node("n1").orElseThrow().clockOffsetMillis()).isEqualTo(10_000);
    }
  }

  @Test
  void aDataTypeThatDisconnectsExternalNodesAsksFirst() throws IOException {
    var settings =
        ClusterSettings.of(2)
            .withRule(Rule.VERSIONED)
            .withDiscovery(new DiscoveryChoice.Embedded(0));
    try (var lab = new PulsedLab(settings)) {
      lab.model().cluster().startExternalNode();
      lab.until(() -> lab.now().nodes().values().stream().anyMatch(NodeSnapshot::isExternal));

      lab.model().choice().askFor(Rule.LWW);
      assertThat(question(lab)).isEqualTo(LAB.text("choice.external"));

      lab.model().gate().confirmation().confirm();
      lab.until(() -> lab.now().rule().equals(Rule.LWW));
    }
  }

  private static void settle(PulsedLab lab) {
    lab.until(() -> !lab.model().isBusy());
    lab.pulse();
  }

  private static String question(PulsedLab lab) {
    return lab.model().gate().confirmation().questionProperty().get();
  }
}
