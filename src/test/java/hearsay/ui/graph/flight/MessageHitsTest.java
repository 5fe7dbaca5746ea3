package hearsay.ui.graph.flight;

import static hearsay.ui.graph.GraphWorld.HOP_NANOS;
import static org.assertj.core.api.Assertions.assertThat;

import hearsay.ui.draw.Palette;
import hearsay.ui.graph.DrawnLinks;
import hearsay.ui.graph.GraphWorld;
import hearsay.ui.graph.geometry.Point;
import hearsay.ui.graph.geometry.Segment;
import hearsay.ui.graph.link.LinkFrames;
import hearsay.ui.graph.link.LinkHits;
import hearsay.ui.model.pulse.ShownMessages;
import hearsay.ui.model.pulse.ShownMoment;
import java.util.List;
import org.junit.jupiter.api.Test;

class MessageHitsTest {
  private final GraphWorld world = GraphWorld.mesh(3);
  private final Segment link = Segment.between(world.plan().box("n1"), world.plan().box("n2"));

  @Test
  void aMenuFindsAMovingMessageAlongItsLinkButNotBesideIt() {
    var frame = world.click("n1").send("n1", "n2", HOP_NANOS);
    var hits = hitsAt(HOP_NANOS - 1);
    var behind = link.at(1 - 140 / link.length());

    assertThat(hits.near(behind)).contains(frame);
    assertThat(hits.near(new Point(behind.x() - 30, behind.y() + 30))).isEmpty();
  }

  @Test
  void theWholeBadgeBelongsToItsLink() {
    world.click("n1").send("n1", "n2", HOP_NANOS);
    var hits = hitsAt(HOP_NANOS / 2);
    var badge = hits.painter().badges(hits.flights(), HOP_NANOS / 2).get(0);
    var corner = new Point(badge.right() - 1, badge.y() + 1);

    assertThat(LinkHits.at(hits.links(), corner)).isEmpty();
    assertThat(hits.linkOfBadge(corner))
        .contains(LinkHits.at(hits.links(), link.at(0.5)).orElseThrow());
    assertThat(hits.linkOfBadge(new Point(corner.x() + 3, corner.y()))).isEmpty();
  }

  private MessageHits hitsAt(long clusterNanos) {
    var snapshot = world.snapshot();
    return new MessageHits(
        FlightTable.of(snapshot, world.plan(), ShownMessages.ALL),
        DrawnLinks.of(snapshot, world.plan(), LinkFrames.Emphasis.NONE),
        new GraphPainter(Palette.of(false), world.plan(), false),
        new ShownMoment(snapshot, snapshot, List.of(), false, true, clusterNanos, 0));
  }
}
