package hearsay.ui.export.page;

import hearsay.journal.event.FrameKey;
import hearsay.journal.event.JournalEvent;
import hearsay.journal.event.Link;
import hearsay.journal.landing.Landings;
import hearsay.journal.snapshot.ClusterSnapshot;
import hearsay.ui.graph.flight.FlightTable;
import hearsay.ui.graph.model.Bends;
import hearsay.ui.graph.model.CardPlan;
import java.util.ArrayList;
import java.util.HashSet;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.stream.Stream;
import org.jspecify.annotations.Nullable;
import tools.jackson.databind.node.ObjectNode;

/// The messages that move by themselves on a page: their ends, timing and fate, and the periods in
/// which they land. Each is a dot, unless [PageLandings] gives it a token.
final class PageMessages {
  /// If there are more messages than this, those that never land are omitted so that the page opens
  /// quickly.
  private static final int MAX_MESSAGES = 30_000;

  /// A message moves by ticks of the cluster clock, and appears by the page's clock, which keeps
  /// running during a pause.
  private final class Flight {
    final Link link;
    final int id = count++;
    final long sentTicks;
    final long sentMillis = time.millis();
    long endTicks;
    long lostMillis = -1;

    /// If a pause has held it, the fraction of its way from which it goes on.
    @Nullable Double lead;

    /// The times at which it joins and leaves the [Landings], in turn, counted from `sentMillis`.
    final List<Long> lands = new ArrayList<>();

    Flight(Link link, ClusterSnapshot now) {
      this.link = link;
      sentTicks = time.ticks(now.atNanos());
      endTicks = sentTicks;
    }

    ObjectNode json() {
      return PageJson.object()
          .put("id", id)
          .put("left", sentMillis)
          .put("sent", sentTicks)
          .put("took", endTicks - sentTicks)
          .put("lostAt", lostMillis)
          .put("lead", lead)
          .put("from", nodes.indexOf(link.from()))
          .put("to", nodes.indexOf(link.to()))
          .putPOJO("lands", lands);
    }
  }

  private final Pool<String> nodes;
  private final PageClock time;
  private final Map<FrameKey, Flight> flights = new LinkedHashMap<>();
  private final Track paused = new Track();
  private Set<FrameKey> landing = Set.of();
  private int count;

  PageMessages(Pool<String> nodes, PageClock time) {
    this.nodes = nodes;
    this.time = time;
  }

  void add(JournalEvent.FrameEvent event, ClusterSnapshot after) {
    long ticks = time.ticks(after.atNanos());
    switch (event) {
      case JournalEvent.FrameSent sent -> flights.put(sent.frame(), new Flight(sent.link(), after));
      case JournalEvent.FrameDelivered it -> end(it.frame(), ticks);
      case JournalEvent.FrameLost lost ->
          end(lost.frame(), ticks).ifPresent(flight -> flight.lostMillis = time.millis());
      case JournalEvent.FrameHeld held when held.name() != null -> flights.remove(held.frame());
      case JournalEvent.FrameHeld held -> {
        var moving = after.flights().get(held.frame());
        if (moving != null) { // it may be a copy, or have waited until now
          flights.computeIfAbsent(held.frame(), _ -> new Flight(moving.link(), after)).endTicks =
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

  void sample(ClusterSnapshot shown, Landings landings) {
    var before = landing;
    landing = new HashSet<>();
    landings.moving().forEach(it -> landing.add(it.frame()));
    for (var frame : Stream.concat(before.stream(), landing.stream()).toList()) {
      var flight = flights.get(frame);
      if (flight != null && before.contains(frame) != landing.contains(frame)) {
        flight.lands.add(time.millis() - flight.sentMillis);
      }
    }
    paused.set(time.millis(), shown.isPaused());
    if (shown.isPaused()) {
      var leads = FlightTable.leads(landings);
      for (var frame : landing) {
        Optional.ofNullable(flights.get(frame))
            .ifPresent(it -> it.lead = leads.getOrDefault(frame, 0.0));
      }
    }
    for (var moving : shown.flights().values()) {
      var flight = moving.isExternal() ? flights.get(moving.frame()) : null;
      if (flight != null) {
        flight.endTicks = time.ticks(moving.dueNanos());
      }
    }
  }

  /// Returns the number by which the page knows a message, unless that has come to wait.
  Optional<Integer> idOf(FrameKey frame) {
    return Optional.ofNullable(flights.get(frame)).map(it -> it.id);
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

  void writeTo(ObjectNode scene) {
    scene
        .putPOJO("paused", paused.json())
        .set(
            "messages",
            PageJson.table(
                flights.values().stream()
                    .filter(it -> flights.size() <= MAX_MESSAGES || !it.lands.isEmpty())
                    .map(Flight::json)));
  }
}
