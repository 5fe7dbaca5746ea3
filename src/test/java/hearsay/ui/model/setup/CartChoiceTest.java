package hearsay.ui.model.setup;

import static hearsay.base.text.Wording.LAB;
import static org.assertj.core.api.Assertions.assertThat;

import hearsay.cluster.settings.ClusterSettings;
import hearsay.cluster.settings.DiscoveryChoice;
import hearsay.engine.crdt.Item;
import hearsay.engine.crdt.Operation;
import hearsay.engine.crdt.Rule;
import hearsay.journal.event.Topology;
import hearsay.ui.model.PulsedLab;
import hearsay.ui.model.settings.LabSettings;
import java.io.IOException;
import org.junit.jupiter.api.Test;

class CartChoiceTest {
  private static final ClusterSettings CART = new ClusterSettings(3, Rule.LWW, Topology.MESH, 0, 1);

  @Test
  void cartStartsWithThreeNodesAndTheCounterGetsItsSetupBack() throws IOException {
    var counter =
        ClusterSettings.of(5).withLog(true).withDiscovery(new DiscoveryChoice.Embedded(0));
    try (var lab = new PulsedLab(counter)) {
      resize(lab, 14);

      choose(lab, Rule.SIBLINGS);
      assertThat(lab.now().nodes()).hasSize(3);
      assertThat(lab.now().environment().isLogged()).isFalse();
      assertThat(lab.now().environment().discovery()).isNull();

      resize(lab, 4);
      choose(lab, Rule.OR_SET);
      assertThat(lab.now().nodes()).hasSize(4);

      choose(lab, Rule.PN);
      assertThat(lab.now().nodes()).hasSize(14);
      assertThat(lab.now().environment().isLogged()).isTrue();
      lab.until(() -> lab.now().environment().discovery() != null);
    }
  }

  @Test
  void windowThatOpenedOnACartChangesToTheDefaultCounter() throws IOException {
    try (var lab = new PulsedLab(CART)) {
      choose(lab, Rule.VERSIONED);

      assertThat(lab.now().nodes()).hasSize(LabSettings.DEFAULT.start().cluster().nodes());
      lab.until(() -> lab.now().environment().discovery() != null);
    }
  }

  @Test
  void cartRefusesAThirteenthNode() throws IOException {
    try (var lab = new PulsedLab(CART)) {
      var shape = lab.model().choice().shape();
      assertThat(shape.setNodes("13")).isFalse();
      assertThat(lab.caption().text()).isEqualTo(LAB.text("nodes.count", "12"));
      resize(lab, 12);

      shape.addOne();
      lab.pulse();

      assertThat(lab.caption().text()).isEqualTo(LAB.text("nodes.most", "12"));
      assertThat(lab.now().nodes()).hasSize(12);
    }
  }

  @Test
  void cartIsComparedOnlyWithCarts() throws IOException {
    try (var lab = new PulsedLab(CART)) {
      assertThat(lab.model().comparison().variants())
          .map(variant -> variant.change().apply(CART))
          .containsExactly(
              CART.withRule(Rule.SIBLINGS),
              CART.withRule(Rule.OR_SET),
              CART.withTopology(Topology.RING),
              CART.withTopology(Topology.STAR));
    }
  }

  @Test
  void changingToACartEndsTheComparisonOfCounters() throws IOException {
    try (var lab = new PulsedLab()) {
      var model = lab.model();
      model.choice().askFor(ComparisonVariant.of(Rule.VERSIONED));
      lab.until(model.comparison()::isRunning);

      model.choice().askFor(Rule.OR_SET);
      assertThat(model.gate().confirmation().questionProperty().get())
          .isEqualTo(LAB.text("choice.alone"));
      model.gate().confirmation().confirm();
      lab.until(() -> lab.now().rule().equals(Rule.OR_SET));

      assertThat(model.comparison().isRunning()).isFalse();
    }
  }

  @Test
  void cartIsContinuedWhileALargeLoggedCounterRuns() throws IOException {
    try (var cart = new PulsedLab(CART);
        var lab = new PulsedLab(ClusterSettings.of(13).withLog(true))) {
      cart.model().operations().operate("n1", new Operation.Add(Item.EGGS));
      cart.until(() -> cart.now().node("n1").orElseThrow().state().version().signum() > 0);
      var moment = cart.now();

      lab.model().recordings().show(cart.model().recordings().current(), "cart");
      lab.model().timeline().toEnd();
      lab.pulse();
      lab.model().links().isolate("n1");
      lab.pulse();

      assertThat(lab.model().timeline().isLive()).isTrue();
      assertThat(lab.now().nodes()).hasSize(3);
      assertThat(lab.now().node("n1").orElseThrow().state())
          .isEqualTo(moment.node("n1").orElseThrow().state());
    }
  }

  private static void choose(PulsedLab lab, Rule rule) {
    lab.model().choice().askFor(rule);
    lab.until(() -> lab.now().rule().equals(rule));
  }

  private static void resize(PulsedLab lab, int nodes) {
    lab.model().choice().shape().setNodes(nodes);
    lab.until(() -> lab.now().running().size() == nodes);
  }
}
