package hearsay.engine.crdt;

import java.math.BigInteger;

/// The immutable state of a replica. Equal states have equal hashes and versions.
public sealed interface CounterState permits PnCounter, VersionedCounter {
  BigInteger value();

  /// Returns the number of operations that a PN-counter includes, or the unsigned version number of
  /// a versioned counter.
  BigInteger version();

  /// Returns a 128-bit fingerprint of the state. The result is the same on every node and platform.
  StateHash hash();

  Rule rule();
}
