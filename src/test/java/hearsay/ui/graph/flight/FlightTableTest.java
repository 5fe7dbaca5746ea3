package hearsay.ui.graph.flight;

import static org.assertj.core.api.Assertions.assertThat;

import hearsay.engine.crdt.Rule;
import hearsay.journal.Story;
import hearsay.journal.event.Link;
import hearsay.ui.graph.GraphWorld;
import hearsay.ui.graph.geometry.Segment;
import hearsay.ui.model.pulse.ShownMessages;
import java.util.List;
import org.assertj.core.data.Offset;
import org.junit.jupiter.api.Test;

class FlightTableTest {
  private final GraphWorld world = GraphWorld.mesh(5);

  @Test
  void dotIsWhereItsFrameIsByClusterTime() {
    world.send("n1", "n2", GraphWorld.HOP_NANOS);

    var flights = Flights.of(world.snapshot(), world.plan(), ShownMessages.ALL);

    var way = Segment.between(world.plan().boxes().get("n1"), world.plan().boxes().get("n2"));
    var half = flights.fraction(0, GraphWorld.HOP_NANOS / 2);
    assertThat(half).isCloseTo(0.5, Offset.offset(1e-6));
    assertThat(flights.route(0).at(half).x()).isCloseTo(way.at(0.5).x(), Offset.offset(1e-6));
    assertThat(flights.route(0).at(half).y()).isCloseTo(way.at(0.5).y(), Offset.offset(1e-6));
    assertThat(flights.fraction(0, 9 * GraphWorld.HOP_NANOS)).isEqualTo(1);
  }

  @Test
  void flightTooShortToSeeIsADotInSlowMotionOnly() {
    var rate = world.snapshot().clockRate();
    world.send("n1", "n2", (long) (FlightTable.SHORTEST_SHOWN_NANOS * rate) - 1);

    assertThat(Flights.of(world.snapshot(), world.plan(), ShownMessages.ALL).size()).isZero();
    assertThat(
            Flights.inSlowMotion(world.snapshot(), world.plan(), ShownMessages.ALL, List.of())
                .size())
        .isOne();
  }

  @Test
  void upToThreeHundredFramesAreDotsOfTheirOwn() {
    sendMany(FlightTable.MAX_UNMERGED);

    assertThat(Flights.of(world.snapshot(), world.plan(), ShownMessages.ALL).size())
        .isEqualTo(FlightTable.MAX_UNMERGED);
  }

  @Test
  void moreFramesMergeByLinkAndNoneIsForgotten() {
    sendMany(FlightTable.MAX_UNMERGED + 1);

    var flights = Flights.of(world.snapshot(), world.plan(), ShownMessages.ALL);

    assertThat(flights.size()).isEqualTo(2);
    assertThat(flights.count(0) + flights.count(1)).isEqualTo(FlightTable.MAX_UNMERGED + 1);
    assertThat(new Link[] {flights.link(0), flights.link(1)})
        .containsExactlyInAnyOrder(new Link("n1", "n2"), new Link("n2", "n1"));
  }

  @Test
  void mergedDotIsWhereTheForemostFrameIs() {
    world.send("n1", "n2", GraphWorld.HOP_NANOS);
    world.nowNanos = GraphWorld.HOP_NANOS / 2;
    sendMany(FlightTable.MAX_UNMERGED);

    var flights = Flights.of(world.snapshot(), world.plan(), ShownMessages.ALL);

    var forward = flights.link(0).from().equals("n1") ? 0 : 1;
    assertThat(flights.fraction(forward, world.nowNanos)).isCloseTo(0.5, Offset.offset(1e-6));
  }

  @Test
  void dotIsHitNearWhereItIsAndWhereItJustWas() {
    var frame = world.send("n1", "n2", GraphWorld.HOP_NANOS);
    var flights = Flights.of(world.snapshot(), world.plan(), ShownMessages.ALL);
    var way = Segment.between(world.plan().boxes().get("n1"), world.plan().boxes().get("n2"));

    var half = GraphWorld.HOP_NANOS / 2;
    var end = GraphWorld.HOP_NANOS;

    assertThat(flights.near(way.at(0.5), false, any -> 7, half, half)).hasValue(0);
    assertThat(flights.frame(0)).isEqualTo(frame);
    assertThat(flights.near(way.at(0.5), false, any -> 7, end, end)).isEmpty();
    assertThat(flights.near(way.at(0.75), false, any -> 7, half, end)).hasValue(0);
  }

  @Test
  void dotThatTeachesNothingDoesNotHideTheNewsThatPassesIt() {
    var news = world.click("n1").send("n1", "n2", GraphWorld.HOP_NANOS);
    var stale = world.send("n2", "n1", GraphWorld.HOP_NANOS);
    var flights = Flights.of(world.snapshot(), world.plan(), ShownMessages.ALL);
    var passing = GraphWorld.HOP_NANOS * 52 / 100;
    var onStale = flights.pointAt(1, passing);

    assertThat(
            flights.near(onStale, false, any -> 40, passing, passing).stream()
                .mapToObj(flights::frame))
        .containsExactly(stale);
    assertThat(
            flights.near(onStale, true, any -> 40, passing, passing).stream()
                .mapToObj(flights::frame))
        .containsExactly(news);
  }

  private void sendMany(int count) {
    for (var i = 0; i < count; i++) {
      world.send(i % 2 == 0 ? "n1" : "n2", i % 2 == 0 ? "n2" : "n1", GraphWorld.HOP_NANOS);
    }
  }

  @Test
  void inSlowMotionAFrameThatWasDueAtOnceFliesUntilItReallyArrived() {
    var story = Story.of(Rule.PN, "n1", "n2").click("n1", 1);
    var frame = story.send("n1", "n2");
    var then = story.snapshot();
    var arrival = story.deliver(frame).entries().getLast();

    var flights = Flights.inSlowMotion(then, world.plan(), ShownMessages.ALL, List.of(arrival));

    assertThat(flights.fraction(0, (then.atNanos() + arrival.atNanos()) / 2)).isEqualTo(0.5);
  }
}
