package hearsay.ui.graph.flight;

import static hearsay.ui.graph.GraphWorld.HOP_NANOS;
import static org.assertj.core.api.Assertions.assertThat;

import hearsay.ui.graph.DrawnLinks;
import hearsay.ui.graph.GraphWorld;
import hearsay.ui.graph.geometry.Box;
import hearsay.ui.graph.geometry.Point;
import hearsay.ui.graph.geometry.Segment;
import hearsay.ui.graph.link.LinkFrames;
import hearsay.ui.graph.link.LinkHits;
import hearsay.ui.graph.link.LinkRouter;
import hearsay.ui.graph.model.CardPlan;
import hearsay.ui.model.pulse.ShownMessages;
import hearsay.ui.model.pulse.ShownMoment;
import java.util.List;
import java.util.Map;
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

  @Test
  void aClickFindsAMessageOnlyWhereItStandsStill() {
    var frame = world.click("n1").send("n1", "n2", HOP_NANOS);
    var moving = hitsAt(HOP_NANOS / 2);
    var snapshot = world.snapshot();
    var past = new ShownMoment(snapshot, snapshot, List.of(), true, false, HOP_NANOS / 2, 0);
    var token = moving.painter().badges(moving.flights(), HOP_NANOS / 2).get(0).center();
    var still = new MessageHits(moving.flights(), moving.links(), moving.painter(), past);

    assertThat(still.pickedAt(token)).contains(frame);
    assertThat(still.pickedAt(link.at(0.05))).isEmpty();
    assertThat(moving.pickedAt(token)).isEmpty();
  }

  @Test
  void aMessageAndItsBadgeFollowABentLink() {
    var stage = new Box(0, 0, 1000, 600);
    var cards =
        Map.of(
            "n1",
            new Box(0, 250, 150, 100),
            "n2",
            new Box(850, 250, 150, 100),
            "n3",
            new Box(425, 200, 150, 400));
    world.click("n1").send("n1", "n2", HOP_NANOS);
    var plan =
        new LinkRouter()
            .route(new CardPlan(world.plan().metrics(), cards), world.snapshot(), stage);

    var flights = Flights.of(world.snapshot(), plan, ShownMessages.ALL);
    var badges = Flights.painter(plan).badges(flights, HOP_NANOS / 3);

    var place = badges.get(0).center();
    assertThat(place.y()).isLessThan(200);
    assertThat(flights.route(0).distance(place)).isLessThan(1);
  }

  private MessageHits hitsAt(long clusterNanos) {
    var snapshot = world.snapshot();
    return new MessageHits(
        Flights.of(snapshot, world.plan(), ShownMessages.ALL),
        DrawnLinks.of(snapshot, world.plan(), LinkFrames.Emphasis.NONE),
        Flights.painter(world.plan()),
        new ShownMoment(snapshot, snapshot, List.of(), false, true, clusterNanos, 0));
  }
}
