package hearsay.ui.model.setup;

import static hearsay.base.text.Wording.LAB;

import hearsay.cluster.settings.ClusterSettings;
import hearsay.engine.crdt.Rule;
import hearsay.engine.fault.LinkFaults;
import hearsay.journal.event.Topology;
import hearsay.ui.model.LabViewModel;
import hearsay.ui.model.PulsedLab;
import java.io.IOException;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Test;

class ClusterShapeTest {
  private PulsedLab lab;
  private LabViewModel model;
  private ClusterShape shape;

  @BeforeEach
  void start() throws IOException {
    lab = new PulsedLab(new ClusterSettings(4, Rule.PN, Topology.RING, 0, 1));
    model = lab.model();
    shape = model.choice().shape();
  }

  @AfterEach
  void stop() {
    lab.close();
  }

  @Test
  void newLinksAreSaidToBeSparedWhatOthersSuffer() {
    model.links().applyFaults((_, _) -> new LinkFaults(false, 0, 0, 0.1, 0, 0), "Loss");

    shape.addOne();
    lab.until(() ->
        lab.caption().text().equals(LAB.text("links.spared", LAB.text("nodes.joined", 1, "n5"))));

    shape.setTopology(Topology.MESH);
    lab.until(() ->
        lab.caption()
            .text()
            .equals(
                LAB.text("links.spared", LAB.text("choice.topology", LAB.text("topology.mesh")))));
  }
}
