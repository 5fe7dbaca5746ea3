package hearsay.ui.graph.flight;

import hearsay.engine.crdt.StateHash;
import hearsay.journal.snapshot.ClusterSnapshot;
import hearsay.journal.snapshot.InFlightMessage;
import hearsay.journal.snapshot.PnOperations;
import hearsay.ui.graph.geometry.Route;
import hearsay.ui.graph.model.CardPlan;
import hearsay.ui.graph.model.Island;
import java.util.ArrayList;
import java.util.Collections;
import java.util.Comparator;
import java.util.HashSet;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Objects;

/// The messages that carry new state from one island to another, as after a heal. In each
/// direction, one of them leads and is drawn large.
///
/// @param leaders one message for each ordered pair of islands
/// @param followers the other messages between those islands that are first to bring their receiver
///   what they carry
/// @param copies those that bring a receiver the same as one of these
/// @param others the messages that cross no gap
record Crossings(
    List<InFlightMessage> leaders,
    List<InFlightMessage> followers,
    List<InFlightMessage> copies,
    List<InFlightMessage> others) {
  static final Crossings NONE = new Crossings(List.of(), List.of(), List.of(), List.of());

  /// How much longer than the shortest link that of a leader may be.
  private static final double LONGEST = 1.3;

  /// How much later than the first a leader may arrive, as a fraction of its time in flight.
  private static final double LATEST = 0.25;

  private static final Comparator<InFlightMessage> FIRST_DUE =
      Comparator.comparingLong(InFlightMessage::dueNanos)
          .thenComparingLong(InFlightMessage::position);

  /// What a message brings, and to whom.
  private record Delivery(String receiver, StateHash updates, List<?> operations) {
    static Delivery of(InFlightMessage flight) {
      var message = flight.message();
      return new Delivery(
          flight.link().to(), PnOperations.carried(message).hash(), message.operations());
    }
  }

  /// @param informative the moving messages that would change their receivers
  static Crossings of(List<InFlightMessage> informative, ClusterSnapshot now, CardPlan plan) {
    if (informative.isEmpty() || now.rounds().isOn() || plan.islands().isEmpty()) {
      return new Crossings(List.of(), List.of(), List.of(), informative);
    }
    var byIslands = new LinkedHashMap<List<Integer>, List<InFlightMessage>>();
    var others = new ArrayList<InFlightMessage>();
    for (var flight : informative) {
      int from = plan.islandOf(flight.link().from());
      int to = plan.islandOf(flight.link().to());
      if (Math.min(from, to) >= 0
          && from != to
          && !flight.message().kind().isQuorum()
          && now.canArrive(flight)) {
        byIslands.computeIfAbsent(List.of(from, to), _ -> new ArrayList<>()).add(flight);
      } else {
        others.add(flight);
      }
    }
    var leaders = new ArrayList<InFlightMessage>();
    var followers = new ArrayList<InFlightMessage>();
    var copies = new ArrayList<InFlightMessage>();
    byIslands.forEach(
        (ends, flights) -> {
          var leader = leader(flights, ends.getFirst() < ends.getLast(), plan);
          var brought = new HashSet<>(List.of(Delivery.of(leader)));
          leaders.add(leader);
          flights.stream()
              .filter(it -> !it.frame().equals(leader.frame()))
              .sorted(FIRST_DUE)
              .forEach(it -> (brought.add(Delivery.of(it)) ? followers : copies).add(it));
        });
    return new Crossings(leaders, followers, copies, others);
  }

  /// Of the early messages on short links, the two directions take those that lie furthest apart.
  private static InFlightMessage leader(
      List<InFlightMessage> flights, boolean isForward, CardPlan plan) {
    long first = flights.stream().mapToLong(InFlightMessage::dueNanos).min().orElseThrow();
    var early =
        flights.stream()
            .filter(it -> it.dueNanos() - first <= LATEST * (it.dueNanos() - it.sentAtNanos()))
            .toList();
    var shortest = early.stream().mapToDouble(it -> route(it, plan).length()).min().orElseThrow();
    var isStacked = isStacked(plan.islands());
    var across =
        Comparator.comparingDouble(
            (InFlightMessage it) -> {
              var middle = route(it, plan).at(0.5);
              return (isForward ? 1 : -1) * (isStacked ? middle.x() : middle.y());
            });
    return Collections.min(
        early.stream().filter(it -> route(it, plan).length() <= LONGEST * shortest).toList(),
        across.thenComparingLong(InFlightMessage::position));
  }

  private static boolean isStacked(List<Island> islands) {
    return islands.getLast().frame().y() > islands.getFirst().frame().center().y();
  }

  private static Route route(InFlightMessage flight, CardPlan plan) {
    return Objects.requireNonNull(plan.route(flight.link()));
  }
}
