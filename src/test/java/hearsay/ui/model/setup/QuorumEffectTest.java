package hearsay.ui.model.setup;

import static org.assertj.core.api.Assertions.assertThat;

import hearsay.base.text.Texts;
import hearsay.cluster.settings.ClusterSettings;
import hearsay.engine.crdt.Rule;
import hearsay.engine.node.quorum.ConsistencyLevel;
import hearsay.journal.event.Consistency;
import hearsay.journal.event.NodeNames;
import hearsay.journal.event.Topology;
import hearsay.ui.model.LabViewModel;
import hearsay.ui.model.PulsedLab;
import hearsay.ui.model.format.ConsistencyText;
import java.io.IOException;
import java.util.List;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.Test;

class QuorumEffectTest {
  private static final Texts TEXTS = Texts.of(LabViewModel.class, "consistency");

  private final PulsedLab lab = new PulsedLab(new ClusterSettings(5, Rule.PN, Topology.MESH, 0, 1));
  private final ClusterChoice choice = lab.model().choice();
  private final String ends = NodeNames.joinWithAnd(List.of("n1", "n5"));

  QuorumEffectTest() throws IOException {}

  @AfterEach
  void close() {
    lab.close();
  }

  @Test
  void topologyThatIsTooSparseForTheLevelWarns() {
    choice.consistency().set(Consistency.MAJORITY);
    choice.shape().setTopology(Topology.LINE);

    assertThat(caption()).endsWith(TEXTS.get("unreachable", ends, "W=3"));
  }

  @Test
  void levelThatIsTooHighForTheTopologyWarns() {
    choice.shape().setTopology(Topology.LINE);
    choice.consistency().set(new Consistency(ConsistencyLevel.ONE, ConsistencyLevel.MAJORITY));

    assertThat(caption()).isEqualTo(TEXTS.get("unreachable", ends, "R=3"));
  }

  @Test
  void ringThatOutgrowsTheMajorityWarns() {
    choice.shape().setTopology(Topology.RING);
    choice.consistency().set(Consistency.MAJORITY);
    assertThat(caption()).isEqualTo(TEXTS.get("overlap", 3, 3, 5));

    choice.shape().addOne();

    assertThat(caption()).endsWith(TEXTS.get("unreachable", "6 " + TEXTS.get("nodes"), "W=4"));
  }

  @Test
  void removalThatLowersAQuorumSaysSo() {
    choice.consistency().set(new Consistency(ConsistencyLevel.of(5), ConsistencyLevel.ONE));
    lab.model().nodes().remove("n2");

    assertThat(caption()).endsWith(TEXTS.get("resized", TEXTS.get("sizes", 4, 1)));
  }

  @Test
  void linearizableHasItsOwnNameAndExplanation() {
    var level = new Consistency(ConsistencyLevel.MAJORITY, ConsistencyLevel.LINEARIZABLE);
    choice.consistency().set(level);

    assertThat(caption()).isEqualTo(TEXTS.get("linearizable.effect"));
    assertThat(ConsistencyText.name(level, 5)).isEqualTo(TEXTS.get("linearizable"));
  }

  @Test
  void aWaitingWriteSurvivesAChangeOfGossipSettings() {
    var model = lab.model();
    var cluster = model.cluster();
    choice.consistency().set(Consistency.MAJORITY);
    model.pace().togglePause();
    lab.pulse();
    model.operations().operate("n1", 1);
    lab.until(() -> lab.now().requests().pending() == 1);

    choice.gossip().changeTree(same -> same);
    lab.pulse();
    assertThat(model.cluster()).isNotSameAs(cluster);
    assertThat(lab.now().requests().pending()).isEqualTo(1);

    model.pace().togglePause();
    lab.until(() -> lab.now().requests().pending() == 0);
    assertThat(lab.now().requests().confirmed()).isEqualTo(1);
  }

  private String caption() {
    lab.pulse();
    return lab.caption().text();
  }
}
