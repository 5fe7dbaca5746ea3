package hearsay.ui.model.steps;

import static org.assertj.core.api.Assertions.assertThat;

import hearsay.base.text.Texts;
import hearsay.cluster.settings.ClusterSettings;
import hearsay.engine.crdt.Rule;
import hearsay.engine.node.InjectedBug;
import hearsay.engine.node.gossip.GossipMode;
import hearsay.engine.node.gossip.GossipStyle;
import hearsay.journal.event.Consistency;
import hearsay.journal.event.Topology;
import hearsay.ui.model.LabOptions;
import hearsay.ui.model.PulsedLab;
import hearsay.ui.model.settings.LabSettings;
import hearsay.ui.model.setup.ComparisonVariant;
import java.io.IOException;
import org.junit.jupiter.api.Test;

class DeliveryModeTest {
  @Test
  void modeSurvivesStartingOverAnotherRuleAndAComparison() throws IOException {
    try (var lab = new PulsedLab()) {
      var model = lab.model();
      assertThat(lab.now().isManual()).isFalse();
      model.delivery().toggle();
      lab.pulse();

      model.run().startOver();
      lab.pulse();
      assertThat(lab.now().isManual()).isTrue();
      model.choice().askFor(Rule.VERSIONED);
      lab.pulse();
      model.choice().askFor(ComparisonVariant.of(Rule.PN));
      lab.pulse();
      assertThat(lab.now().rule()).isEqualTo(Rule.VERSIONED);
      assertThat(lab.now().isManual()).isTrue();
      assertThat(model.comparison().snapshot().orElseThrow().isManual()).isTrue();

      model.delivery().toggle();
      lab.until(() -> !model.comparison().snapshot().orElseThrow().isManual());
      model.run().startOver();
      lab.pulse();
      assertThat(lab.now().isManual()).isFalse();
    }
  }

  @Test
  void thirteenNodesAreRefusedWithTheReason() throws IOException {
    try (var lab = new PulsedLab(ClusterSettings.of(13))) {
      lab.model().delivery().toggle();
      lab.pulse();

      assertThat(lab.now().isManual()).isFalse();
      assertThat(lab.caption().text())
          .isEqualTo(Texts.of(DeliveryMode.class).get("mode.nodes", 12));
    }
  }

  @Test
  void roundsCanWaitAtAnySize() throws IOException {
    try (var lab =
        new PulsedLab(ClusterSettings.of(13).withGossipMode(GossipMode.of(GossipStyle.PUSH)))) {
      lab.model().delivery().toggle();
      lab.pulse();
      assertThat(lab.now().rounds().isManual()).isTrue();

      lab.model().delivery().toggle();
      lab.pulse();
      assertThat(lab.now().waitsForUser()).isFalse();
    }
  }

  @Test
  void optionsStartManualRoundsOnAMeshOfAHundred() {
    var setup =
        new LabOptions.Setup(
            100, null, null, null, InjectedBug.NONE, Consistency.EVENTUAL, GossipStyle.PULL, true);
    var options = LabOptions.of(setup, LabOptions.Network.LOCAL, LabOptions.Source.BUILT_IN);

    var cluster = options.cluster(LabSettings.DEFAULT.start());

    assertThat(cluster.gossipMode()).isEqualTo(GossipMode.of(GossipStyle.PULL));
    assertThat(cluster.nodes()).isEqualTo(100);
    assertThat(cluster.topology()).isEqualTo(Topology.MESH);
    assertThat(cluster.isManual()).isTrue();
  }

  @Test
  void optionStartsWithManualDelivery() {
    var setup =
        new LabOptions.Setup(
            null, null, null, null, InjectedBug.NONE, Consistency.EVENTUAL, null, true);
    var options = LabOptions.of(setup, LabOptions.Network.LOCAL, LabOptions.Source.BUILT_IN);

    assertThat(options.cluster(LabSettings.DEFAULT.start()).isManual()).isTrue();
    assertThat(LabOptions.NONE.cluster(LabSettings.DEFAULT.start()).isManual()).isFalse();
  }
}
