package hearsay.journal.event;

import hearsay.engine.crdt.ActorId;
import hearsay.engine.crdt.ReplicaState;
import hearsay.engine.crdt.Tally;
import java.math.BigInteger;
import java.util.ArrayList;
import java.util.List;
import java.util.Optional;
import java.util.function.ToLongFunction;
import org.jspecify.annotations.Nullable;
import org.pcollections.HashTreePMap;
import org.pcollections.PMap;
import org.pcollections.PVector;
import org.pcollections.TreePVector;

/// An immutable record of acknowledged operations, against which replica states are checked.
///
/// @param lineages empty for data types with a history, whose states identify the operations they
///   include
/// @param recentRequests the last [#MAX_REQUESTS] user requests, oldest first
/// @param recent the last [#MAX_RECENT] acknowledgements, oldest first
/// @param isSettling whether a fork is still starting its nodes, so losses cannot be inferred yet
/// @param cart the adds and removes, and the epoch of timestamps, which a custom counter needs too;
///   null for a built-in counter
/// @param broadcasts the operations of an operation-based counter; null for other rules
public record OperationLedger(
    PMap<ActorId, Tally> acknowledged,
    Lineages lineages,
    PVector<OperationRequest> recentRequests,
    List<Acknowledgement> recent,
    boolean isSettling,
    @Nullable CartLedger cart,
    @Nullable BroadcastLedger broadcasts) {
  /// The number of user requests to retain, enough for a manually queued batch of updates.
  public static final int MAX_REQUESTS = 32;

  /// The number of acknowledgements to retain. A full list occupies about 300 kB of heap.
  public static final int MAX_RECENT = 4_096;

  public static final OperationLedger EMPTY =
      new OperationLedger(
          HashTreePMap.empty(), Lineages.EMPTY, TreePVector.empty(), List.of(), false, null, null);

  public OperationLedger {
    recent = List.copyOf(recent);
  }

  /// Returns a copy of this ledger for a forked cluster. The copy has no timestamps or pending
  /// requests. Operations that existed only in messages in flight count as lost.
  public OperationLedger forked() {
    var applied = recentRequests.stream().filter(request -> request.applied() != null).toList();
    return new OperationLedger(
        acknowledged,
        lineages.forked(),
        TreePVector.from(applied),
        List.of(),
        true,
        cart,
        broadcasts == null ? null : broadcasts.withUnsent(HashTreePMap.empty()));
  }

  /// Records that all nodes of a forked cluster have started.
  public OperationLedger settled() {
    return isSettling
        ? new OperationLedger(
            acknowledged, lineages, recentRequests, recent, false, cart, broadcasts)
        : this;
  }

  /// Returns a copy with the given recent requests and with the given acknowledgements appended.
  /// Only the last [#MAX_RECENT] acknowledgements are kept.
  public OperationLedger with(List<OperationRequest> requests, List<Acknowledgement> more) {
    return new OperationLedger(
        acknowledged,
        lineages,
        TreePVector.from(requests),
        lastOf(recent, more),
        isSettling,
        cart,
        broadcasts);
  }

  /// Concatenates the lists and keeps the newest items. Copying the list once per batch is faster
  /// than using a persistent list.
  private static List<Acknowledgement> lastOf(
      List<Acknowledgement> old, List<Acknowledgement> more) {
    if (more.isEmpty()) {
      return old;
    }
    var all = new ArrayList<>(old);
    all.addAll(more);
    return List.copyOf(all.subList(Math.max(0, all.size() - MAX_RECENT), all.size()));
  }

  public BigInteger increments() {
    return sum(Tally::increments);
  }

  public BigInteger decrements() {
    return sum(Tally::decrements);
  }

  /// Returns the value to which all replicas should converge.
  public BigInteger value() {
    return increments().subtract(decrements());
  }

  /// Returns the last recent request that `node` applied while its state was `before`.
  public Optional<OperationRequest> applied(String node, ReplicaState before) {
    return recentRequests.reversed().stream()
        .filter(request -> request.node().equals(node))
        .filter(request -> request.applied() != null && request.applied().before().equals(before))
        .findFirst();
  }

  /// Removes the pending requests that a node refused. Requests are removed oldest first, up to the
  /// given numbers of increments and decrements.
  public OperationLedger withRefused(String node, long increments, long decrements) {
    long incrementsLeft = increments;
    long decrementsLeft = decrements;
    var requests = recentRequests;
    for (var request : recentRequests) {
      if (request.isPendingAmong(node, incrementsLeft, decrementsLeft)) {
        requests = requests.minus(request);
        incrementsLeft -= request.operation().tally().increments();
        decrementsLeft -= request.operation().tally().decrements();
      }
    }
    return withRequests(requests);
  }

  /// Drops the pending requests of a node that has restarted.
  public OperationLedger withoutPending(String node) {
    var waiting =
        recentRequests.stream()
            .filter(request -> request.applied() == null && request.node().equals(node))
            .toList();
    return waiting.isEmpty() ? this : withRequests(recentRequests.minusAll(waiting));
  }

  public OperationLedger acknowledging(ActorId actor, Tally more) {
    var old = acknowledged.getOrDefault(actor, Tally.ZERO);
    return withAcknowledged(
        acknowledged.plus(
            actor,
            new Tally(old.increments() + more.increments(), old.decrements() + more.decrements())));
  }

  /// Reassigns the operations in `moved` from replica ID `before` to replica ID `after`. If `moved`
  /// is null, all operations of `before` are reassigned.
  public OperationLedger renamed(ActorId before, ActorId after, @Nullable Tally moved) {
    var own = acknowledged.getOrDefault(before, Tally.ZERO);
    var gone = moved == null || !own.covers(moved) ? own : moved;
    if (gone.equals(Tally.ZERO)) {
      return this;
    }
    var rest =
        new Tally(own.increments() - gone.increments(), own.decrements() - gone.decrements());
    return withAcknowledged(
            gone.equals(own) ? acknowledged.minus(before) : acknowledged.plus(before, rest))
        .acknowledging(after, gone);
  }

  public OperationLedger withCart(CartLedger changed) {
    return new OperationLedger(
        acknowledged, lineages, recentRequests, recent, isSettling, changed, broadcasts);
  }

  public OperationLedger withBroadcasts(BroadcastLedger changed) {
    return new OperationLedger(
        acknowledged, lineages, recentRequests, recent, isSettling, cart, changed);
  }

  public OperationLedger withLineages(Lineages changed) {
    return new OperationLedger(
        acknowledged, changed, recentRequests, recent, isSettling, cart, broadcasts);
  }

  private OperationLedger withAcknowledged(PMap<ActorId, Tally> changed) {
    return new OperationLedger(
        changed, lineages, recentRequests, recent, isSettling, cart, broadcasts);
  }

  private OperationLedger withRequests(PVector<OperationRequest> requests) {
    return new OperationLedger(
        acknowledged, lineages, requests, recent, isSettling, cart, broadcasts);
  }

  private BigInteger sum(ToLongFunction<Tally> part) {
    return acknowledged.values().stream()
        .map(tally -> BigInteger.valueOf(part.applyAsLong(tally)))
        .reduce(BigInteger.ZERO, BigInteger::add);
  }

  /// Whether the latest batch of user requests contains at least [#MAX_REQUESTS] requests.
  public boolean isLargeBatch() {
    return recentRequests.size() == MAX_REQUESTS
        && recentRequests.stream()
            .allMatch(request -> request.batch() == recentRequests.getFirst().batch());
  }
}
