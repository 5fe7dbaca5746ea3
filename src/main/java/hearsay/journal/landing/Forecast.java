package hearsay.journal.landing;

import hearsay.engine.crdt.PnCounter;
import hearsay.engine.crdt.ReplicaState;
import hearsay.engine.crdt.StampedOperation;
import hearsay.engine.crdt.Tally;
import hearsay.engine.crdt.VersionedCounter;
import hearsay.journal.description.StateChange;
import hearsay.journal.event.OperationSet;
import hearsay.journal.landing.Landing.Outcome;
import hearsay.journal.snapshot.ClusterSnapshot;
import hearsay.journal.snapshot.InFlightMessage;
import hearsay.journal.snapshot.LostUpdates;
import hearsay.journal.snapshot.NodeSnapshot;
import hearsay.journal.snapshot.PnOperations;
import java.util.ArrayList;
import java.util.Comparator;
import java.util.HashMap;
import java.util.List;
import java.util.Optional;

/// Predicts what the messages in flight to one node will do there, in the order of their arrival.
public final class Forecast {
  private static final Comparator<InFlightMessage> BY_ARRIVAL =
      Comparator.comparingLong(InFlightMessage::dueNanos)
          .thenComparingLong(InFlightMessage::position);

  private final ClusterSnapshot now;
  private final NodeSnapshot receiver;
  private final List<StampedOperation> operations = new ArrayList<>();
  private ReplicaState held;
  private PnCounter history;

  private Forecast(ClusterSnapshot now, NodeSnapshot receiver) {
    this.now = now;
    this.receiver = receiver;
    held = receiver.state();
    history = held.history();
  }

  /// Returns what a message would do if it arrived now, unless its receiver has been removed.
  public static Optional<Landing> of(InFlightMessage flight, ClusterSnapshot now) {
    return now.node(flight.link().to()).map(it -> new Forecast(now, it).next(flight));
  }

  /// Returns the moving messages that are first to bring their receivers something, and those of
  /// quorum requests.
  static List<Landing> moving(ClusterSnapshot now) {
    var forecasts = new HashMap<String, Forecast>();
    var landings = new ArrayList<Landing>();
    // During manual delivery, a message without a name is about to get one.
    var flights =
        now.flights().values().stream()
            .filter(it -> !it.waits() && !now.isManual())
            .filter(it -> it.message().kind().isQuorum() || StateChange.isPossible(it, now))
            .sorted(BY_ARRIVAL)
            .toList();
    for (var flight : flights) {
      now.node(flight.link().to())
          .map(node -> forecasts.computeIfAbsent(node.name(), _ -> new Forecast(now, node)))
          .map(it -> it.next(flight))
          .filter(it -> it.outcome() == Outcome.TAKEN || it.message().kind().isQuorum())
          .ifPresent(landings::add);
    }
    return landings;
  }

  private Landing next(InFlightMessage flight) {
    var message = flight.message();
    var carried = PnOperations.carried(message);
    var pair = LostUpdates.carried(message);
    var met = held;
    if (!StateChange.isPossible(flight, now) || isForestalled(flight)) {
      var hasContent = pair != null || !carried.isEmpty() || !message.operations().isEmpty();
      return new Landing(
          flight, hasContent ? Outcome.BOUNCED : Outcome.HANDLED, met, Tally.ZERO, null);
    }
    history = history.merge(carried);
    operations.addAll(message.operations());
    held = pair != null ? pair : held instanceof PnCounter ? history : held;
    return new Landing(
        flight, Outcome.TAKEN, met, pair == null ? Tally.ZERO : replaced(flight), null);
  }

  /// Whether the messages ahead of this one bring all that it has.
  private boolean isForestalled(InFlightMessage flight) {
    var message = flight.message();
    if (receiver.isTraced() || now.environment().bug().affectsMerge()) {
      return false;
    } else if (held instanceof VersionedCounter own) {
      return !LostUpdates.isAbove(message, own);
    } else if (!message.operations().isEmpty()) {
      return message.operations().stream()
          .allMatch(it -> operations.stream().anyMatch(it::isSameAs));
    }
    return history.covers(PnOperations.carried(message));
  }

  private Tally replaced(InFlightMessage flight) {
    var lineages = now.operations().lineages();
    var brought = lineages.resolve(flight.lineage());
    return lineages.tally(
        brought.origin() == null
            ? lineages.heldBy(receiver.name()).minus(brought.operations())
            : OperationSet.EMPTY);
  }
}
