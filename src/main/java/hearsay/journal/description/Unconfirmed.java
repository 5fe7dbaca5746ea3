package hearsay.journal.description;

import hearsay.engine.crdt.ActorId;
import hearsay.engine.crdt.ReplicaState;
import hearsay.engine.crdt.Tally;
import hearsay.journal.snapshot.ClusterSnapshot;
import hearsay.journal.snapshot.NodeSnapshot;
import hearsay.journal.snapshot.PnOperations;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.function.ToLongFunction;
import java.util.stream.Stream;

/// The updates that are on fewer than W replicas and that no client was promised. A crashed replica
/// counts if it has a log. A write stays confirmed when W rises or its replicas crash.
///
/// @param settled for each entry that may hold unconfirmed updates, the totals above which they
///   begin
public record Unconfirmed(Map<ActorId, Tally> settled) {
  public static final Unconfirmed NONE = new Unconfirmed(Map.of());

  public static Unconfirmed of(ClusterSnapshot snapshot) {
    int required = snapshot.consistency().writeQuorum(snapshot.replicaCount());
    if (required <= 1) {
      return NONE;
    }
    var promised = snapshot.confirmedState().history();
    var replicas =
        Stream.concat(snapshot.running().stream(), snapshot.recoverable().stream())
            .map(node -> node.state().history())
            .toList();
    var settled = new HashMap<ActorId, Tally>();
    for (var actor :
        PnOperations.missing(promised, snapshot.operations().acknowledged()).keySet()) {
      var held = replicas.stream().map(state -> state.tally(actor)).toList();
      var onQuorum =
          new Tally(
              reachedBy(required, held, Tally::increments),
              reachedBy(required, held, Tally::decrements));
      settled.put(actor, onQuorum.max(promised.tally(actor)));
    }
    return new Unconfirmed(settled);
  }

  /// The highest total that at least `count` of the tallies have reached.
  private static long reachedBy(int count, List<Tally> tallies, ToLongFunction<Tally> total) {
    var ascending = tallies.stream().mapToLong(total).sorted().toArray();
    return count > ascending.length ? 0 : ascending[ascending.length - count];
  }

  /// Counts the unconfirmed updates in a state.
  public Tally in(ReplicaState state) {
    var sum = Tally.ZERO;
    for (var actor : settled.keySet()) {
      sum = PnOperations.plus(sum, in(state, actor));
    }
    return sum;
  }

  /// Counts the unconfirmed updates in one entry of a state.
  public Tally in(ReplicaState state, ActorId actor) {
    var held = state.history().tally(actor);
    return PnOperations.minus(held, settled.getOrDefault(actor, held));
  }

  /// Counts a node's lost updates without the unconfirmed ones, whose loss breaks no promise.
  public static Tally confirmedLoss(ClusterSnapshot snapshot, NodeSnapshot node) {
    var requests = snapshot.requests();
    if (node.lost().equals(Tally.ZERO) || requests.unknown() + requests.pending() == 0) {
      return node.lost();
    }
    var kept = PnOperations.stored(snapshot).merge(PnOperations.inFlight(snapshot));
    return PnOperations.byNode(PnOperations.missing(kept, snapshot.confirmedState().history()))
        .getOrDefault(node.actor().name(), Tally.ZERO);
  }
}
