package hearsay.ui.graph.flight;

import static hearsay.ui.graph.GraphWorld.HOP_NANOS;
import static org.assertj.core.api.Assertions.assertThat;

import hearsay.engine.crdt.ActorId;
import hearsay.engine.crdt.PnCounter;
import hearsay.engine.crdt.VersionedCounter;
import hearsay.engine.protocol.Message;
import hearsay.engine.protocol.StateDigest;
import hearsay.journal.Journal;
import hearsay.journal.description.Replicas;
import hearsay.journal.event.FrameKey;
import hearsay.ui.graph.DrawnLinks;
import hearsay.ui.graph.GraphWorld;
import hearsay.ui.graph.geometry.Point;
import hearsay.ui.graph.link.LinkFrames;
import hearsay.ui.model.pulse.MessageFilter;
import hearsay.ui.model.pulse.ShownMessages;
import hearsay.ui.model.pulse.ShownMoment;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.stream.IntStream;
import org.junit.jupiter.api.Test;

class NamedMessagesTest {
  private final GraphWorld world = GraphWorld.mesh(3);

  @Test
  void aNameHasTheTypeAndAShortContent() {
    var n1 = new ActorId("n1", 1);
    var one = PnCounter.empty().plus(n1, 3, 0);

    assertThat(name(new Message.Pull(new VersionedCounter(2, 2)))).isEqualTo("PULL v2");
    assertThat(name(new Message.Push(new VersionedCounter(3, 3)))).isEqualTo("PUSH v3: 3");
    assertThat(name(new Message.Delta(one))).isEqualTo("DELTA n1: 3");
    assertThat(name(new Message.State(one.plus(new ActorId("n2", 1), 1, 0)))).isEqualTo("STATE");
    assertThat(name(new Message.DigestAck(StateDigest.of(n1, one)))).isEqualTo("DIGEST ACK");
  }

  @Test
  void aMessageThatLandsOrIsPickedHasItsName() {
    var picked = world.send("n2", "n3", HOP_NANOS);
    world.send("n3", "n2", HOP_NANOS);
    var news = world.click("n1").send("n1", "n2", HOP_NANOS);

    var flights = named(picked);

    assertThat(flights.size()).isEqualTo(3);
    assertThat(IntStream.range(0, 3).mapToObj(flights::token).filter(Objects::nonNull))
        .allMatch(it -> it.title().equals(MessageContent.name(it.landing().message().kind())))
        .map(it -> it.landing().frame())
        .containsExactlyInAnyOrder(picked, news);
  }

  @Test
  void insideDrawsRoutineMessagesUnlessALessonHidesThem() {
    var frame = world.send("n2", "n3", HOP_NANOS);
    var now = world.snapshot();
    var journal = new Journal(() -> 0);
    world.entriesSince(0).forEach(entry -> journal.append(entry.event()));
    var flight = now.flights().get(frame);
    var filter = new MessageFilter(() -> journal);
    var moment = new ShownMoment(now, now, List.of(), true, true, 0, 0);
    filter.setInside(true);

    filter.onFrame(moment, MessageFilter.Mode.CATCHING_UP, null);
    assertThat(filter.shown().has(flight)).isTrue();

    filter.onFrame(moment, MessageFilter.Mode.NONE, null);
    assertThat(filter.shown().has(flight)).isFalse();
  }

  @Test
  void aClickPicksAMovingNameButNotTheRestOfItsLink() {
    var frame = world.click("n1").send("n1", "n2", HOP_NANOS);
    var hits = hits(named(frame), true);

    assertThat(hits.pickedAt(hits.painter().badges(hits.flights(), HOP_NANOS / 2).get(0).center()))
        .contains(frame);
    assertThat(hits.pickedAt(hits.flights().route(0).at(0.02))).isEmpty();
  }

  @Test
  void aClickOnTheArrowheadOfAPausedMessagePicksIt() {
    var frame = world.click("n1").send("n1", "n2", HOP_NANOS);
    var hits = hits(table(), false);
    var badge = hits.painter().badges(hits.flights(), HOP_NANOS / 2).get(0);
    Point tip = badge.grown(6).exitToward(hits.flights().route(0).end());

    assertThat(hits.pickedAt(tip)).contains(frame);
  }

  private String name(Message message) {
    return MessageContent.line(message, Replicas.of(world.snapshot()));
  }

  private FlightTable named(FrameKey picked) {
    var shown = new ShownMessages(true, Map.of(), picked, true, true);
    return Flights.of(world.snapshot(), world.plan(), shown);
  }

  private FlightTable table() {
    return Flights.of(world.snapshot(), world.plan(), ShownMessages.ALL);
  }

  private MessageHits hits(FlightTable flights, boolean isLive) {
    var now = world.snapshot();
    return new MessageHits(
        flights,
        DrawnLinks.of(now, world.plan(), LinkFrames.Emphasis.NONE),
        Flights.painter(world.plan()),
        new ShownMoment(now, now, List.of(), false, isLive, HOP_NANOS / 2, 0));
  }
}
