package hearsay.journal.landing;

import hearsay.engine.crdt.PnCounter;
import hearsay.engine.crdt.ReplicaState;
import hearsay.engine.crdt.StampedOperation;
import hearsay.engine.crdt.Tally;
import hearsay.engine.crdt.VersionedCounter;
import hearsay.engine.crdt.WholeState;
import hearsay.engine.protocol.Message;
import hearsay.journal.description.Replicas;
import hearsay.journal.description.StateChange;
import hearsay.journal.event.OperationSet;
import hearsay.journal.landing.Landing.Outcome;
import hearsay.journal.snapshot.ClusterSnapshot;
import hearsay.journal.snapshot.InFlightMessage;
import hearsay.journal.snapshot.LostUpdates;
import hearsay.journal.snapshot.NodeSnapshot;
import hearsay.journal.snapshot.PnOperations;
import java.util.ArrayList;
import java.util.List;
import java.util.Optional;

/// Predicts what the messages in flight to one node will do there, in the order of their arrival.
public final class Forecast {
  private final ClusterSnapshot now;
  private final NodeSnapshot receiver;
  private final List<StampedOperation> operations = new ArrayList<>();
  private ReplicaState held;
  private PnCounter history;

  Forecast(ClusterSnapshot now, NodeSnapshot receiver) {
    this.now = now;
    this.receiver = receiver;
    held = receiver.state();
    history = held.history();
  }

  /// Returns what a message would do if it arrived now, unless its receiver has been removed.
  public static Optional<Landing> of(InFlightMessage flight, ClusterSnapshot now) {
    return now.node(flight.link().to())
        .map(it -> new Forecast(now, it).next(flight, hasOtherUpdates(flight, it, now)));
  }

  private static boolean hasOtherUpdates(
      InFlightMessage flight, NodeSnapshot receiver, ClusterSnapshot now) {
    var pair = LostUpdates.carried(flight.message());
    return pair != null
        && (!pair.equals(receiver.state()) || !replaced(flight, now).equals(Tally.ZERO));
  }

  /// Predicts the next message to arrive.
  ///
  /// @param isRival whether the message is tied if it meets its own version
  Landing next(InFlightMessage flight, boolean isRival) {
    var message = flight.message();
    var pair = LostUpdates.carried(message);
    var met = held;
    if (!StateChange.isPossible(flight, now) || isForestalled(flight)) {
      var isTied = isRival && pair != null && pair.version().equals(met.version());
      return new Landing(flight, isTied ? Outcome.TIED : untaken(message), met, Tally.ZERO, null);
    }
    // A crowd shows no entries, and merging them for each message would cost too much.
    if (now.nodes().size() <= Replicas.MAX_BAR_NODES) {
      history = history.merge(PnOperations.carried(message));
    }
    operations.addAll(message.operations());
    held =
        switch (held) {
          case PnCounter _ -> history;
          case VersionedCounter _ -> pair == null ? held : pair;
          case WholeState _ -> held;
        };
    var replaced = pair == null ? Tally.ZERO : replaced(flight, now);
    return new Landing(flight, Outcome.TAKEN, met, replaced, null);
  }

  /// The outcome of a message from which its receiver takes nothing.
  static Outcome untaken(Message message) {
    var hasContent =
        LostUpdates.carried(message) != null
            || !PnOperations.carried(message).isEmpty()
            || !message.operations().isEmpty();
    return hasContent ? Outcome.BOUNCED : Outcome.HANDLED;
  }

  /// Whether the messages ahead of this one bring all that it has.
  private boolean isForestalled(InFlightMessage flight) {
    var message = flight.message();
    if (receiver.isTraced() || now.environment().bug().affectsMerge()) {
      return false;
    }
    return switch (held) {
      case VersionedCounter own -> !LostUpdates.isAbove(message, own);
      case PnCounter _, WholeState _ ->
          message.operations().isEmpty()
              ? history.covers(PnOperations.carried(message))
              : message.operations().stream()
                  .allMatch(it -> operations.stream().anyMatch(it::isSameAs));
    };
  }

  /// The updates that the receiver's versioned counter has, and the message's lacks.
  static Tally replaced(InFlightMessage flight, ClusterSnapshot now) {
    var lineages = now.operations().lineages();
    var brought = lineages.resolve(flight.lineage());
    return lineages.tally(
        brought.origin() == null
            ? lineages.heldBy(flight.link().to()).minus(brought.operations())
            : OperationSet.EMPTY);
  }
}
