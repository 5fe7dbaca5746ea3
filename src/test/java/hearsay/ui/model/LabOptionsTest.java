package hearsay.ui.model;

import static org.assertj.core.api.Assertions.assertThat;

import hearsay.cluster.settings.ClusterSettings;
import hearsay.cluster.settings.DiscoveryChoice;
import hearsay.cluster.settings.ListenConfig;
import hearsay.engine.crdt.Rule;
import hearsay.journal.event.Topology;
import hearsay.ui.model.settings.DetailLevel;
import hearsay.ui.model.settings.GraphViewport;
import hearsay.ui.model.settings.LabSettings;
import hearsay.ui.model.settings.StageView;
import java.net.URI;
import org.junit.jupiter.api.Test;

class LabOptionsTest {
  private static final URI SERVER = URI.create("http://127.0.0.1:8000");

  @Test
  void whatIsLeftOutIsAsAtAFirstStart() {
    var cluster = LabOptions.NONE.cluster(LabSettings.DEFAULT.start());

    assertThat(cluster.nodes()).isEqualTo(5);
    assertThat(cluster.rule()).isEqualTo(Rule.PN);
    assertThat(cluster.isLogged()).isFalse();
    assertThat(cluster.listenConfig().host()).isEqualTo("127.0.0.1");
    assertThat(cluster.discovery())
        .as("no port that a stranger would try")
        .isEqualTo(new DiscoveryChoice.Embedded(0));
  }

  @Test
  void whatWasWantedForTheNextStartIsNotTakenToTheNodesOfOthers() {
    var wanted =
        new LabSettings.Start(
            DetailLevel.EXPLORE,
            StageView.DIAGRAM,
            false,
            false,
            LabSettings.DEFAULT.start().size(),
            new ClusterSettings(60, Rule.VERSIONED, Topology.RING, 0, 1).withLog(true),
            GraphViewport.ALL);
    var visit =
        LabOptions.of(
            LabOptions.Setup.SAVED,
            new LabOptions.Network(SERVER, null, ListenConfig.LOOPBACK),
            LabOptions.Source.BUILT_IN);

    assertThat(LabOptions.NONE.cluster(wanted).rule()).isEqualTo(Rule.VERSIONED);
    assertThat(LabOptions.NONE.cluster(wanted).nodes()).isEqualTo(60);
    assertThat(visit.cluster(wanted).rule()).isEqualTo(Rule.PN);
    assertThat(visit.cluster(wanted).nodes()).isEqualTo(1);
  }

  @Test
  void whoWantsStrangersNamesAPort() {
    var cluster =
        LabOptions.of(
                LabOptions.Setup.SAVED,
                new LabOptions.Network(null, 8000, ListenConfig.LOOPBACK),
                LabOptions.Source.BUILT_IN)
            .cluster(LabSettings.DEFAULT.start());

    assertThat(cluster.discovery()).isEqualTo(new DiscoveryChoice.Embedded(8000));
  }

  @Test
  void oneNodeIsEnoughToWatchTheNodesOfOthers() {
    var cluster =
        LabOptions.of(
                LabOptions.Setup.SAVED,
                new LabOptions.Network(SERVER, null, ListenConfig.LOOPBACK),
                LabOptions.Source.BUILT_IN)
            .cluster(LabSettings.DEFAULT.start());

    assertThat(cluster.nodes()).isEqualTo(1);
    assertThat(cluster.discovery()).isEqualTo(new DiscoveryChoice.External(SERVER));
  }

  @Test
  void nodesListenWhereTheyAreTold() {
    var cluster =
        LabOptions.of(
                LabOptions.Setup.SAVED,
                new LabOptions.Network(null, null, new ListenConfig("10.0.0.7", null)),
                LabOptions.Source.BUILT_IN)
            .cluster(LabSettings.DEFAULT.start());

    assertThat(cluster.listenConfig().host()).isEqualTo("10.0.0.7");
  }

  @Test
  void whoAsksForNodesGetsThem() {
    var cluster =
        LabOptions.of(
                LabOptions.Setup.of(3, null, null, null),
                new LabOptions.Network(SERVER, null, ListenConfig.LOOPBACK),
                LabOptions.Source.BUILT_IN)
            .cluster(LabSettings.DEFAULT.start());

    assertThat(cluster.nodes()).isEqualTo(3);
  }
}
