package hearsay.ui.graph.flight;

import static hearsay.ui.graph.GraphWorld.HOP_NANOS;
import static org.assertj.core.api.Assertions.assertThat;

import hearsay.engine.node.peer.Reception;
import hearsay.ui.draw.Palette;
import hearsay.ui.graph.DrawnLinks;
import hearsay.ui.graph.GraphWorld;
import hearsay.ui.graph.geometry.Point;
import hearsay.ui.graph.geometry.Segment;
import hearsay.ui.graph.link.LinkFrames;
import hearsay.ui.model.pulse.ShownMessages;
import hearsay.ui.model.pulse.ShownMoment;
import java.util.List;
import java.util.Optional;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Test;

class RecentFlightsTest {
  /// Of cluster time: 30 ms as it is seen.
  private static final long MOMENT_NANOS = 1_000_000;

  private final GraphWorld world = GraphWorld.mesh(3);
  private final MessageHits recent = new MessageHits();
  private final GraphPainter painter = new GraphPainter(Palette.of(false), world.plan(), false);
  private final Segment way = Segment.between(world.plan().box("n1"), world.plan().box("n2"));
  private Point mouse = way.at(0.95);

  @BeforeEach
  void newsLands() {
    var frame = world.click("n1").send("n1", "n2", HOP_NANOS);
    clickAt(HOP_NANOS - MOMENT_NANOS, false);
    world.deliver(frame, "n1", "n2", Reception.CHANGED);
  }

  @Test
  void aDotThatHasJustLandedIsStillMeant() {
    assertThat(clickAt(HOP_NANOS + MOMENT_NANOS, false)).isPresent();
  }

  @Test
  void aMissAlongTheLinkMeansItsNewsAndAMissBesideItNothing() {
    var along = way.at(1 - 140 / way.length());
    mouse = along;
    assertThat(clickAt(HOP_NANOS + MOMENT_NANOS, false)).isPresent();

    mouse = new Point(along.x() - 30, along.y() + 30);
    assertThat(clickAt(HOP_NANOS + MOMENT_NANOS, false)).isEmpty();
  }

  @Test
  void laterTheLinkIsMeant() {
    assertThat(clickAt(HOP_NANOS + 1_000_000_000L, false)).isEmpty();
  }

  @Test
  void nobodySawItFlyWhoHasJumpedThere() {
    assertThat(clickAt(HOP_NANOS + MOMENT_NANOS, true)).isEmpty();
  }

  private Optional<MessageHit> clickAt(long clusterNanos, boolean isJump) {
    var snapshot = world.snapshot();
    var now = new ShownMoment(snapshot, snapshot, List.of(), isJump, true, clusterNanos, 0);
    recent.show(FlightTable.of(snapshot, world.plan(), ShownMessages.ALL), now);
    var links = DrawnLinks.of(snapshot, world.plan(), List.of(), LinkFrames.Emphasis.NONE);
    return recent.near(mouse, links, painter, now, true);
  }
}
