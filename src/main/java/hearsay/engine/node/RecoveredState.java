package hearsay.engine.node;

import hearsay.engine.crdt.CartState;
import hearsay.engine.crdt.CounterState;
import hearsay.engine.crdt.PnCounter;
import hearsay.engine.crdt.ReplicaState;
import hearsay.engine.crdt.Rule;
import hearsay.engine.crdt.VersionedCounter;
import hearsay.engine.protocol.CartCodec;

/// The initial state and persistence mode of a node.
///
/// @param state the state from the log or from a forked cluster, otherwise empty
/// @param isActorNew whether the replica ID was created for this start, so no peer has its entry
/// @param writtenNanos time of the last update, used only by [InjectedBug#CLOCK]
public record RecoveredState(ReplicaState state, Kind kind, boolean isActorNew, long writtenNanos) {
  public enum Kind {
    /// Operations are kept in memory only, and the node takes a new replica ID on each restart.
    NONE,
    /// Operations are applied and acknowledged once they are in the write-ahead log.
    LOG,
    /// The node restarts with an empty state and its old replica ID; see [InjectedBug#AMNESIA].
    AMNESIA
  }

  public RecoveredState(ReplicaState state, Kind kind, boolean isActorNew) {
    this(state, kind, isActorNew, 0);
  }

  /// Creates the initial state of a node that reuses an existing replica ID.
  public RecoveredState(ReplicaState state, Kind kind) {
    this(state, kind, false);
  }

  public static RecoveredState none(Rule rule) {
    return new RecoveredState(empty(rule), Kind.NONE, true);
  }

  public static ReplicaState empty(Rule rule) {
    return switch (rule.type()) {
      case PN -> PnCounter.empty();
      case VERSIONED -> VersionedCounter.ZERO;
      case CART, CUSTOM_COUNTER -> CartReplication.empty(rule);
    };
  }

  /// Whether a node can start with a state that comes from a recording.
  public static boolean isUsable(ReplicaState state) {
    return switch (state) {
      case CounterState _ -> true;
      case CartState cart -> CartReplication.isValid(cart) && CartCodec.fits(cart);
    };
  }
}
