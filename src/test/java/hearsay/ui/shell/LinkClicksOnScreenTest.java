package hearsay.ui.shell;

import static org.assertj.core.api.Assertions.assertThat;

import hearsay.Sweep;
import hearsay.cluster.clock.Pace;
import hearsay.cluster.settings.ClusterSettings;
import hearsay.engine.crdt.Rule;
import hearsay.journal.event.Link;
import hearsay.journal.event.Topology;
import hearsay.ui.model.selection.Selection;
import hearsay.ui.model.settings.DetailLevel;
import java.util.HashSet;
import java.util.List;
import java.util.Random;
import java.util.Set;
import javafx.geometry.Point2D;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.extension.RegisterExtension;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.EnumSource;

/// Clicks links with the mouse while messages travel along them.
@Tag("long")
class LinkClicksOnScreenTest {
  private static final long HOP_NANOS = 1_200_000_000L;
  private static final int CLICKS = 12;

  /// The outer links, which no other link crosses. Cutting them all causes no partition.
  private static final List<Link> LINKS =
      List.of(
          new Link("n1", "n2"),
          new Link("n2", "n3"),
          new Link("n3", "n4"),
          new Link("n4", "n5"),
          new Link("n1", "n5"));

  @RegisterExtension
  private final LabOnScreen lab =
      new LabOnScreen(
          new ClusterSettings(5, Rule.PN, Topology.MESH, HOP_NANOS, 1), DetailLevel.LECTURE);

  @ParameterizedTest
  @EnumSource(names = {"LECTURE", "EXPLORE"})
  @Sweep.Sample(every = 2)
  void everyClickDuringAnUpdateTogglesItsLinkAndNothingElse(DetailLevel level) {
    var seed = Long.getLong("seed", System.nanoTime());
    System.out.println("LinkClicksOnScreenTest: -Dseed=" + seed);
    var random = new Random(seed);
    lab.run(() -> lab.viewModel().appearance().levelProperty().set(level));
    lab.until(() -> lab.isShown("#inspectorPane") == (level == DetailLevel.EXPLORE));
    var places = places();
    var clock = lab.viewModel().cluster().clock();
    var time = lab.viewModel().cluster().time();
    var cut = new HashSet<Link>();

    for (var click = 0; click < CLICKS; click++) {
      var link = LINKS.get(random.nextInt(LINKS.size()));
      var point = lab.middle(link);
      lab.robot().moveTo(point);
      time.pause();
      lab.run(() -> lab.viewModel().operations().operate(link.from(), 1));
      var updates = click + 1;
      lab.untilSnapshot(now -> now.operations().value().intValue() == updates);
      // On a slow machine, only a message that is stopped halfway is sure to be under the mouse.
      var isStopped = click % 3 == 0;
      var hop = clock.hopClusterNanos();
      var moment = clock.nowNanos() + (isStopped ? hop / 2 : random.nextLong(hop));
      if (isStopped) {
        clock.at(moment, time::pause);
      }
      time.resume();
      lab.until(() -> isStopped ? clock.isStopped() : clock.nowNanos() >= moment);
      // A click on a paused message would inspect it, so the message crawls on instead.
      time.setHopNanos(Pace.MAX_HOP_NANOS);
      time.resume();
      lab.untilSnapshot(now -> !now.isPaused());

      lab.click(point);
      time.setHopNanos(HOP_NANOS);

      var directions = Set.of(link, link.reversed());
      if (!cut.removeAll(directions)) {
        cut.addAll(directions);
      }
      lab.until(() -> lab.severed().equals(cut));
      lab.until(() -> cut.stream().allMatch(it -> lab.sockets(it) == 0));
      lab.until(() -> cut.contains(link) || lab.sockets(link) > 0);
      assertThat(lab.viewModel().appearance().levelProperty().get()).isEqualTo(level);
      assertThat(lab.viewModel().selection().selectionProperty().get()).isEqualTo(Selection.NONE);
    }
    assertThat(places()).isEqualTo(places);
  }

  @Test
  void aClickThatSlipsAlongItsLinkStillTogglesIt() {
    var link = new Link("n3", "n4");
    var point = lab.middle(link).add(0, 3);

    lab.drag(point, point.add(12, 0));
    lab.until(() -> lab.severed().equals(Set.of(link, link.reversed())));

    lab.drag(point, point.add(12, 0));
    lab.until(() -> lab.severed().isEmpty());
  }

  private List<Point2D> places() {
    return LabOnScreen.NODES.stream().map(lab::center).toList();
  }
}
