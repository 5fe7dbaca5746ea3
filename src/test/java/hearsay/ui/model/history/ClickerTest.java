package hearsay.ui.model.history;

import static org.assertj.core.api.Assertions.assertThat;

import hearsay.cluster.StepRunner;
import hearsay.cluster.settings.ClusterSettings;
import hearsay.engine.crdt.Rule;
import hearsay.journal.event.Step;
import hearsay.journal.event.Topology;
import hearsay.story.Stories;
import hearsay.ui.model.PulsedLab;
import hearsay.ui.model.settings.DetailLevel;
import java.util.ArrayList;
import java.util.List;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.Test;

/// Steps through recordings and the live history.
class ClickerTest {
  private static final ClusterSettings SETTINGS =
      new ClusterSettings(3, Rule.PN, Topology.MESH, 0, 1);

  private PulsedLab lab;
  private Timeline timeline;

  private void start(ClusterSettings settings) throws Exception {
    lab = new PulsedLab(settings);
    timeline = lab.model().timeline();
  }

  @AfterEach
  void stop() {
    lab.close();
  }

  @Test
  void recordedStoryOpensAtItsStartAndTakesOnePressForEachStep() throws Exception {
    start(SETTINGS);
    var story = "n3:restart n1+1>m1 m1>n2 m1>n2 n2-3 n2>n3 n1:restart";
    var session = Stories.record(Rule.PN, story);
    lab.model().appearance().levelProperty().set(DetailLevel.LECTURE);

    lab.model().recordings().show(session, "story");
    lab.pulse();

    assertThat(timeline.isStoppedAtStart()).isTrue();
    assertThat(lab.now().running()).hasSize(3);
    assertThat(lab.model().appearance().levelProperty().get()).isEqualTo(DetailLevel.LECTURE);
    var stops = new ArrayList<>(List.of(lab.now()));
    session.bookmarks().forEach(it -> stops.add(session.journal().snapshotAt(it.position())));
    for (var stop : stops.subList(1, stops.size())) {
      press(lab.model().steps()::next);
      assertThat(lab.now().nodes()).isEqualTo(stop.nodes());
      assertThat(lab.now().waiting()).isEqualTo(stop.waiting());
      assertThat(timeline.bookmarkModel().shownProperty().get()).isNull();
    }
    for (var stop : stops.reversed().subList(1, stops.size())) {
      press(lab.model().steps()::back);
      assertThat(lab.now().nodes()).isEqualTo(stop.nodes());
      assertThat(lab.now().waiting()).isEqualTo(stop.waiting());
    }
  }

  @Test
  void manualMoveWithItsEffectsIsOneStep() throws Exception {
    start(SETTINGS.withManual(true));
    var cluster = lab.model().cluster();
    StepRunner.perform(cluster, new Step.Operate("n1", 1));
    StepRunner.perform(cluster, new Step.Duplicate("m1", "n2"));
    StepRunner.perform(cluster, new Step.Deliver("m1", "n2"));
    StepRunner.perform(cluster, new Step.Deliver("m1", "n2"));
    StepRunner.perform(cluster, new Step.Drop("m1", "n3"));
    StepRunner.perform(cluster, new Step.Operate("n3", 5));
    lab.until(() -> lab.now().waiting().size() == 2 && lab.value("n3") == 5);

    for (int waiting : List.of(0, 1, 2, 3, 2, 0, 0)) {
      press(lab.model().steps()::back);
      assertThat(lab.now().waiting()).hasSize(waiting);
      assertThat(lab.now().running()).hasSize(3);
    }
    for (int waiting : List.of(2, 3, 2, 1, 0)) {
      press(lab.model().steps()::next);
      assertThat(lab.now().waiting()).hasSize(waiting);
      assertThat(timeline.isLive()).isFalse();
    }
    press(lab.model().steps()::next);
    assertThat(timeline.isLive()).isTrue();
  }

  @Test
  void idleGossipIsNoStep() throws Exception {
    start(SETTINGS.withNodes(2));
    gossip();
    lab.model().operations().operate("n1", 1);
    lab.until(() -> lab.value("n2") == 1);
    gossip();

    press(lab.model().steps()::back);
    assertThat(lab.value("n1")).isZero();
    press(lab.model().steps()::next);
    assertThat(timeline.isLive()).isTrue();
  }

  private void gossip() {
    long end = timeline.journal().end() + 10;
    lab.until(() -> {
      lab.model().cluster().runRound("n1");
      return lab.now().position() > end;
    });
  }

  private void press(Runnable key) {
    key.run();
    timeline.finishStep();
    lab.pulse();
  }
}
