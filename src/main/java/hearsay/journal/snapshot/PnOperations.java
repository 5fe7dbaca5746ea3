package hearsay.journal.snapshot;

import hearsay.engine.crdt.ActorId;
import hearsay.engine.crdt.PnCounter;
import hearsay.engine.crdt.Tally;
import hearsay.engine.protocol.Message;
import hearsay.journal.event.JournalEvent;
import hearsay.journal.event.NodeNames;
import java.util.Collection;
import java.util.Map;
import java.util.TreeMap;

/// Helpers that add, subtract and compare the operation counts in PN-counters and in the histories
/// of other states.
public final class PnOperations {
  private PnOperations() {}

  public static PnCounter of(Map<ActorId, Tally> operations) {
    return PnCounter.of(new TreeMap<>(operations));
  }

  /// Returns the PN-counter entry that the operation changed; empty for a versioned counter.
  public static PnCounter totals(JournalEvent.OperationsApplied operation) {
    return operation.after().history().deltaSince(operation.before().history());
  }

  /// Returns the totals in a message. An operation holds no totals; see [Message#operations].
  public static PnCounter carried(Message message) {
    return switch (message) {
      case Message.Delta delta -> delta.entries();
      case Message.State state -> state.entries();
      case Message.Request request -> request.entries();
      case Message.Quorum quorum -> quorum.entries();
      case Message.Whole whole -> whole.state().history();
      case Message.Pull _,
          Message.Push _,
          Message.Digest _,
          Message.DigestAck _,
          Message.Prune _,
          Message.Graft _,
          Message.OfRounds _,
          Message.OfOperations _ ->
          PnCounter.empty();
    };
  }

  @SuppressWarnings("ReferenceEquality") // fast path that avoids hashing
  public static boolean isSame(PnCounter one, PnCounter other) {
    return one == other || one.hash().equals(other.hash());
  }

  public static PnCounter join(Collection<NodeSnapshot> nodes) {
    var joined = PnCounter.empty();
    for (var node : nodes) {
      var state = node.state().history();
      // Most states are equal, so most merges can be skipped.
      joined = isSame(joined, state) ? joined : joined.merge(state);
    }
    return joined;
  }

  /// Merges the states in all deliverable messages in flight, even if their senders have crashed.
  /// Operations have no totals, so for them this is all that the running nodes can still deliver.
  public static PnCounter inFlight(ClusterSnapshot snapshot) {
    var broadcasts = snapshot.broadcasts();
    if (broadcasts.isPresent()) {
      return Broadcasts.totals(broadcasts.get().obtainable());
    }
    var joined = PnCounter.empty();
    var hasMergeBug = snapshot.environment().bug().affectsMerge();
    for (var flight : snapshot.flights().values()) {
      if ((snapshot.canArrive(flight) && (!hasMergeBug || snapshot.wouldChangeReceiver(flight)))
          || flight.awaitsRestartOf(snapshot.nodes().get(flight.link().to()))) {
        joined = joined.merge(carried(flight.message()));
      }
    }
    return joined;
  }

  /// Merges the states held by running nodes, by external nodes and in the logs of stopped nodes.
  public static PnCounter stored(ClusterSnapshot snapshot) {
    return join(snapshot.running())
        .merge(join(snapshot.recoverable()))
        .merge(snapshot.external().mergedState());
  }

  /// Returns the acknowledged operations that are not in any replica, log or deliverable message.
  public static Map<ActorId, Tally> lost(ClusterSnapshot snapshot) {
    var acknowledged = snapshot.operations().acknowledged();
    if (acknowledged.isEmpty()) {
      return Map.of();
    }
    // In arrival order, an operation that was counted twice would hide a lost one.
    var kept = snapshot.rule().hasAntiEntropy() ? stored(snapshot) : PnCounter.empty();
    var missing = missing(kept, acknowledged);
    return missing.isEmpty() ? missing : missing(kept.merge(inFlight(snapshot)), acknowledged);
  }

  /// Returns the operations in `wanted` that are not in `known`.
  public static Map<ActorId, Tally> missing(PnCounter known, Map<ActorId, Tally> wanted) {
    var missing = new TreeMap<ActorId, Tally>();
    wanted.forEach((actor, tally) -> {
      var lack = minus(tally, known.tally(actor));
      if (!lack.equals(Tally.ZERO)) {
        missing.put(actor, lack);
      }
    });
    return missing;
  }

  public static Map<ActorId, Tally> missing(PnCounter known, PnCounter wanted) {
    var entries = new TreeMap<ActorId, Tally>();
    wanted.forEach(entries::put);
    return missing(known, entries);
  }

  /// Sums the operation counts by node name, combining all replica IDs that a node has used.
  public static Map<String, Tally> byNode(Map<ActorId, Tally> operations) {
    var byNode = new TreeMap<String, Tally>(NodeNames.ORDER);
    operations.forEach((actor, tally) -> byNode.merge(actor.name(), tally, PnOperations::plus));
    return byNode;
  }

  /// Counts the operations in `other` that are not in `one`, saturating at [Long#MAX_VALUE].
  public static long countMissing(PnCounter one, PnCounter other) {
    var lacking = one.merge(other).version().subtract(one.version());
    return lacking.bitLength() < Long.SIZE ? lacking.longValue() : Long.MAX_VALUE;
  }

  /// Adds two tallies, saturating at [Tally#MAX].
  public static Tally plus(Tally one, Tally other) {
    return new Tally(
        one.increments() + Math.min(other.increments(), Tally.MAX - one.increments()),
        one.decrements() + Math.min(other.decrements(), Tally.MAX - one.decrements()));
  }

  /// Returns the sum of all tallies, saturating in the same way as [#plus].
  public static Tally sum(Map<?, Tally> operations) {
    return operations.values().stream().reduce(Tally.ZERO, PnOperations::plus);
  }

  /// Subtracts one tally from another, saturating at zero.
  public static Tally minus(Tally one, Tally other) {
    return new Tally(
        Math.max(0, one.increments() - other.increments()),
        Math.max(0, one.decrements() - other.decrements()));
  }
}
