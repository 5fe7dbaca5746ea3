package hearsay.ui.shell;

import static org.assertj.core.api.Assertions.assertThat;

import hearsay.cluster.settings.ClusterSettings;
import hearsay.engine.crdt.Rule;
import hearsay.engine.node.gossip.GossipMode;
import hearsay.engine.node.gossip.GossipStyle;
import hearsay.journal.event.Topology;
import hearsay.journal.verdict.Verdict;
import hearsay.ui.model.settings.DetailLevel;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.extension.RegisterExtension;

@Tag("long")
class DeadRumourOnScreenTest {
  @RegisterExtension
  private final LabOnScreen lab =
      new LabOnScreen(
          new ClusterSettings(12, Rule.PN, Topology.MESH, 0, 7)
              .withGossipMode(new GossipMode(GossipStyle.PUSH, 1, 1)),
          DetailLevel.LECTURE);

  @Test
  void oneClickInTheBarRepairsTheResidue() {
    lab.run(() -> lab.viewModel().operations().operate("n1", 1));
    lab.until(() -> lab.viewModel().verdict().remedyProperty().get().isPresent());

    lab.click("#captionAction");

    lab.untilSnapshot(now -> Verdict.of(now).isConverged());
    assertThat(lab.onFx(lab::now).rounds().mode()).isEqualTo(GossipMode.of(GossipStyle.PULL));
  }
}
