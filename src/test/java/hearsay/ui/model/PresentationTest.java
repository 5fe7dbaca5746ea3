package hearsay.ui.model;

import static org.assertj.core.api.Assertions.assertThat;

import hearsay.cluster.MemoryHost;
import hearsay.cluster.settings.ClusterSettings;
import hearsay.engine.crdt.Rule;
import hearsay.engine.node.gossip.GossipStyle;
import hearsay.journal.event.Topology;
import hearsay.journal.spacetime.EventLabels;
import hearsay.journal.verdict.Settling;
import hearsay.ui.model.gossip.ShownCurve;
import hearsay.ui.model.presentation.Concealed;
import hearsay.ui.model.settings.LabSettings;
import hearsay.ui.model.settings.StageView;
import java.io.IOException;
import java.util.ArrayList;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.Test;

class PresentationTest {
  private static final String GOSSIP =
      """
      scene: Push
      rule pn; nodes 4; gossip push
      n1+1; round
      ask: How many rounds?
      round
      scene: Pull
      rule pn; nodes 4; gossip pull
      n1+1; round
      scene: Tree
      rule pn; nodes 4
      """;

  private final PulsedLab lab;
  private final LabViewModel model;

  PresentationTest() throws IOException {
    lab =
        new PulsedLab(
            new ClusterSettings(3, Rule.PN, Topology.MESH, 0, 1).withHost(new MemoryHost()));
    model = lab.model();
  }

  @AfterEach
  void close() {
    lab.close();
  }

  @Test
  void showAppliesWhenItChangesAndTheUsersViewReturnsAfterTheStory() {
    var stage = model.appearance().stageProperty();
    var labels = model.panes().diagramLabelsProperty();
    stage.set(StageView.BOTH);
    open("show diagram vector; n1+1; show diagram lamport; n2+1");
    assertThat(stage.get()).isEqualTo(StageView.DIAGRAM);
    model.start().save(LabSettings.DEFAULT.start().size());
    assertThat(model.settings().start().stage()).isEqualTo(StageView.BOTH);

    stage.set(StageView.GRAPH);
    next(1);
    assertThat(stage.get()).isEqualTo(StageView.GRAPH);
    next(1);
    assertThat(stage.get()).isEqualTo(StageView.DIAGRAM);
    assertThat(labels.get()).isEqualTo(EventLabels.LAMPORT);
    back();
    assertThat(labels.get()).isEqualTo(EventLabels.VECTOR);

    open("n1+1");
    assertThat(stage.get()).isEqualTo(StageView.BOTH);
    assertThat(labels.get()).isEqualTo(EventLabels.NONE);
  }

  @Test
  void theDiagramKeepsItsLabelsButShowsNoFutureAfterBack() {
    open("show diagram vector; n1+1>m1\nask: Which vector?\nm1>n2");
    var ends = new ArrayList<Long>();
    model.pulses().add(showing -> ends.add(model.diagram().read(showing).end()));
    next(3);
    back();

    assertThat(ends.getLast())
        .isEqualTo(lab.now().position())
        .isLessThan(model.timeline().journal().end());
    assertThat(model.diagram().labels().getValue()).isEqualTo(EventLabels.VECTOR);
    assertThat(model.presentation().hides(Concealed.DIAGRAM)).isFalse();
  }

  @Test
  void playedRoundsStayButMeansWaitForTheAnswer() {
    open(GOSSIP);
    assertThat(model.gossip().means()).isEmpty();
    assertThat(model.gossip().isWaiting()).isFalse();
    next(4);
    lab.until(() -> model.gossip().means().isPresent());
    back();

    assertThat(model.gossip().means()).isEmpty();
    assertThat(model.gossip().curves()).extracting(ShownCurve::rounds).containsExactly(1);
  }

  @Test
  void meansAlsoWaitForTheQuestionsOfLaterScenes() {
    open(GOSSIP + "scene:\nask: Which style is faster?");
    next(4);

    assertThat(model.gossip().means()).isEmpty();
    assertThat(model.gossip().isWaiting()).isFalse();
  }

  @Test
  void curvesAndThePanelFollowTheOrderOfTheScenes() {
    open(GOSSIP + "scene: Again\nrule pn; nodes 4; gossip push-pull; n1+1; round");
    next(4);
    model.steps().goToScene(3);
    next(2);
    model.steps().goToScene(2);
    settle();
    assertThat(model.panes().gossipProperty().get()).isFalse();

    back();
    assertThat(model.panes().gossipProperty().get()).isTrue();
    assertThat(model.gossip().curves())
        .extracting(it -> it.modes().getFirst().style())
        .containsExactly(GossipStyle.PUSH, GossipStyle.PULL);
  }

  private void open(String story) {
    assertThat(TypedStory.open(model, story)).isEmpty();
    settle();
  }

  private void next(int presses) {
    for (int i = 0; i < presses; i++) {
      model.steps().next();
      settle();
    }
  }

  private void back() {
    model.steps().back();
    settle();
  }

  private void settle() {
    lab.until(() -> !model.timeline().isLive() || Settling.isSettled(lab.now()));
  }
}
