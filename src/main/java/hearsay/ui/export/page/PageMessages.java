package hearsay.ui.export.page;

import hearsay.engine.node.peer.Reception;
import hearsay.engine.protocol.Message;
import hearsay.journal.event.FrameKey;
import hearsay.journal.event.JournalEvent;
import hearsay.journal.event.Link;
import hearsay.journal.snapshot.ClusterSnapshot;
import hearsay.ui.graph.flight.MessageShape;
import hearsay.ui.graph.model.Bends;
import hearsay.ui.graph.model.CardPlan;
import java.util.ArrayList;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import tools.jackson.databind.node.ObjectNode;

/// The messages that move by themselves on a page: their ends, shape, timing and fate, and the
/// periods in which they were redundant.
final class PageMessages {
  /// If there are more messages than this, redundant ones are omitted so that the page opens
  /// quickly.
  private static final int MAX_MESSAGES = 30_000;

  /// A message moves by ticks of the cluster clock, and appears by the page's clock, which keeps
  /// running during a pause.
  private final class Flight {
    final Link link;
    final MessageShape shape;
    final int body;
    final long sentTicks;
    final long sentMillis = time.millis();

    /// The ages at which it becomes prominent and redundant, in turn. A message can stop being
    /// redundant if its receiver loses state.
    final List<Long> turns = new ArrayList<>();

    long endTicks;
    long lostMillis = -1;
    boolean isSampled;
    boolean isRedundant;

    Flight(Link link, Message message, ClusterSnapshot now, boolean isNamed) {
      this.link = link;
      shape = MessageShape.of(message);
      body = bodies.indexOf(message, now, isNamed);
      sentTicks = time.ticks(now.atNanos());
      endTicks = sentTicks;
    }

    @SuppressWarnings("EnumOrdinal") // the script indexes shapes in declaration order
    ObjectNode json() {
      return PageJson.object()
          .put("left", sentMillis)
          .put("sent", sentTicks)
          .put("took", endTicks - sentTicks)
          .put("lostAt", lostMillis)
          .put("from", nodes.indexOf(link.from()))
          .put("to", nodes.indexOf(link.to()))
          .put("shape", shape.ordinal())
          .put("body", body)
          .putPOJO("turns", isSampled || isRedundant ? turns : List.of(0));
    }
  }

  private final Pool<String> nodes;
  private final PageClock time;
  private final MessageBodies bodies = new MessageBodies();
  private final Map<FrameKey, Flight> flights = new LinkedHashMap<>();

  PageMessages(Pool<String> nodes, PageClock time) {
    this.nodes = nodes;
    this.time = time;
  }

  /// @param isNamed whether a new message shows its type
  void add(JournalEvent.FrameEvent event, ClusterSnapshot after, boolean isNamed) {
    long ticks = time.ticks(after.atNanos());
    switch (event) {
      case JournalEvent.FrameSent sent ->
          flights.put(sent.frame(), new Flight(sent.link(), sent.message(), after, isNamed));
      case JournalEvent.FrameDelivered it ->
          end(it.frame(), ticks)
              .ifPresent(
                  flight ->
                      flight.isRedundant =
                          it.reception() == Reception.KNEW && !it.kind().isQuorum());
      case JournalEvent.FrameLost lost ->
          end(lost.frame(), ticks).ifPresent(flight -> flight.lostMillis = time.millis());
      case JournalEvent.FrameHeld held when held.name() != null -> flights.remove(held.frame());
      case JournalEvent.FrameHeld held -> {
        var moving = after.flights().get(held.frame());
        if (moving != null) { // it may be a copy, or have waited until now
          flights.computeIfAbsent(
                      held.frame(),
                      _ -> new Flight(moving.link(), moving.message(), after, isNamed))
                  .endTicks =
              time.ticks(held.dueNanos());
        }
      }
      case JournalEvent.FrameUnsent _ -> {}
    }
  }

  private Optional<Flight> end(FrameKey frame, long ticks) {
    var flight = Optional.ofNullable(flights.get(frame));
    flight.ifPresent(it -> it.endTicks = ticks);
    return flight;
  }

  void sample(ClusterSnapshot shown) {
    for (var moving : shown.flights().values()) {
      var flight = flights.get(moving.frame());
      if (flight == null) {
        continue;
      }
      if (MessageShape.isProminent(moving, shown) != (flight.turns.size() % 2 == 1)) {
        flight.turns.add(flight.isSampled ? time.ticks(shown.atNanos()) - flight.sentTicks : 0);
      }
      flight.isSampled = true;
      if (moving.isExternal()) {
        flight.endTicks = time.ticks(moving.dueNanos());
      }
    }
  }

  /// Adds the paths of a plan's bent links, which messages follow, in one direction each.
  static void writeBends(ObjectNode json, CardPlan plan, List<String> nodes) {
    var bends = json.putArray("bends");
    for (var from = 0; from < nodes.size() && !plan.bends().equals(Bends.NONE); from++) {
      for (var to = from + 1; to < nodes.size(); to++) {
        var route = plan.route(new Link(nodes.get(from), nodes.get(to)));
        if (route != null && !route.isStraight()) {
          var points = bends.addObject().put("from", from).put("to", to).putArray("points");
          for (var point : route.points()) {
            points.addObject().put("x", Math.round(point.x())).put("y", Math.round(point.y()));
          }
        }
      }
    }
  }

  void writeTo(ObjectNode scene, PagePictures pictures) {
    scene.putPOJO("bodies", bodies.json(pictures));
    scene.set(
        "messages",
        PageJson.table(
            flights.values().stream()
                .filter(it -> flights.size() <= MAX_MESSAGES || !it.isRedundant)
                .map(Flight::json)));
  }
}
