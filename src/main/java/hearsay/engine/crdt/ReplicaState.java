package hearsay.engine.crdt;

import java.math.BigInteger;

/// The immutable state of a replica. Equal states have equal hashes and versions.
public sealed interface ReplicaState permits CounterState, WholeState {
  /// Returns the number of operations that a PN-counter includes or a cart has seen, or the
  /// unsigned version number of a versioned counter.
  BigInteger version();

  /// Returns a 128-bit fingerprint of the state. The result is the same on every node and platform.
  StateHash hash();

  /// Returns the rule that merges such states. The operation-based counter has [Rule#PN]'s state.
  Rule rule();

  /// Returns how many updates of each replica this state has seen. A PN-counter is its own history.
  /// The result is empty unless the data type [has a history][DataType#hasHistory].
  PnCounter history();

  /// Whether the state includes any update.
  default boolean hasUpdate() {
    return this instanceof VersionedCounter it ? it.versionBits() != 0 : !history().isEmpty();
  }

  /// Whether a replica in this state would change on receiving `other`.
  default boolean lacks(ReplicaState other) {
    return switch (other) {
      case PnCounter _, WholeState _ -> !history().covers(other.history());
      case VersionedCounter theirs -> this instanceof VersionedCounter own && own.adopts(theirs);
    };
  }

  /// Returns this state as a counter, in a feature that refuses other data types before it starts,
  /// such as the write-ahead log or the simulator. All other code must switch on the state.
  CounterState asCounter();
}
