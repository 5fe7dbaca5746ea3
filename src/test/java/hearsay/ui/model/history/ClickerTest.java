package hearsay.ui.model.history;

import static org.assertj.core.api.Assertions.assertThat;

import hearsay.cluster.settings.ClusterSettings;
import hearsay.engine.crdt.Rule;
import hearsay.journal.Bookmark;
import hearsay.journal.event.Step;
import hearsay.journal.event.Topology;
import hearsay.story.Stories;
import hearsay.ui.model.PulsedLab;
import hearsay.ui.model.settings.DetailLevel;
import java.util.ArrayList;
import java.util.List;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.Test;

/// Steps through recordings and the live history with the default step size.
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

    lab.model().sessions().show(session, "story");
    lab.pulse();

    assertThat(timeline.isStoppedAtStart()).isTrue();
    assertThat(lab.now().running()).hasSize(3);
    assertThat(lab.model().appearance().levelProperty().get()).isEqualTo(DetailLevel.LECTURE);
    var stops = new ArrayList<>(List.of(lab.now().position()));
    session.bookmarks().stream().map(Bookmark::position).forEach(stops::add);
    for (long stop : stops.subList(1, stops.size())) {
      press(timeline::stepForward);
      assertThat(lab.now().position()).isEqualTo(stop);
      assertThat(timeline.bookmarkModel().shownProperty().get()).isNull();
    }
    for (long stop : stops.reversed().subList(1, stops.size())) {
      press(timeline::stepBack);
      assertThat(lab.now().position()).isEqualTo(stop);
    }
  }

  @Test
  void manualMoveWithItsEffectsIsOneStep() throws Exception {
    start(SETTINGS.withManual(true));
    var cluster = lab.model().cluster();
    cluster.operate("n1", 1).join();
    cluster.manual().play(new Step.Duplicate("m1", "n2"));
    cluster.manual().play(new Step.Deliver("m1", "n2"));
    cluster.manual().play(new Step.Deliver("m1", "n2"));
    cluster.manual().play(new Step.Drop("m1", "n3"));
    cluster.operate("n3", 5).join();
    lab.until(() -> lab.now().waiting().size() == 2 && lab.value("n3") == 5);

    for (int waiting : List.of(0, 1, 2, 3, 2, 0, 0)) {
      press(timeline::stepBack);
      assertThat(lab.now().waiting()).hasSize(waiting);
      assertThat(lab.now().running()).hasSize(3);
    }
    for (int waiting : List.of(2, 3, 2, 1, 0)) {
      press(timeline::stepForward);
      assertThat(lab.now().waiting()).hasSize(waiting);
      assertThat(timeline.isLive()).isFalse();
    }
    press(timeline::stepForward);
    assertThat(timeline.isLive()).isTrue();
  }

  @Test
  void idleGossipIsNoStep() throws Exception {
    start(SETTINGS.withNodes(2));
    gossip();
    lab.model().cluster().operate("n1", 1).join();
    lab.until(() -> lab.value("n2") == 1);
    gossip();

    press(timeline::stepBack);
    assertThat(List.of(lab.value("n1"), lab.value("n2"))).containsExactly(1L, 0L);
    press(timeline::stepBack);
    assertThat(lab.value("n1")).isZero();
    press(timeline::stepForward);
    assertThat(List.of(lab.value("n1"), lab.value("n2"))).containsExactly(1L, 0L);
    press(timeline::stepForward);
    assertThat(timeline.isLive()).isTrue();
  }

  private void gossip() {
    long end = timeline.journal().end() + 10;
    lab.until(
        () -> {
          lab.model().cluster().runRound("n1");
          return lab.now().position() > end;
        });
  }

  private void press(Runnable key) {
    key.run();
    lab.pulse();
  }
}
