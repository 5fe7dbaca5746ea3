package hearsay.engine.protocol;

import static hearsay.base.contract.Contract.require;

import hearsay.engine.crdt.ActorId;
import hearsay.engine.crdt.CounterState;
import hearsay.engine.crdt.StateHash;
import java.math.BigInteger;

/// A summary of a replica's state, compared during anti-entropy. Equal hashes are taken to mean
/// equal states. `actor` is the sender's current replica ID.
public record StateDigest(ActorId actor, BigInteger value, BigInteger version, StateHash hash) {
  /// The maximum bit length of the value and of the version, excluding the sign. Both are signed
  /// 128-bit numbers, which can hold any sum of counter entries.
  static final int MAX_BIT_LENGTH = 127;

  public StateDigest {
    require(value.bitLength() <= MAX_BIT_LENGTH, "a value must fit in 128 bits");
    require(
        version.signum() >= 0 && version.bitLength() <= MAX_BIT_LENGTH,
        "a version must be in 0..2^127 - 1");
  }

  public static StateDigest of(ActorId actor, CounterState state) {
    return new StateDigest(actor, state.value(), state.version(), state.hash());
  }
}
