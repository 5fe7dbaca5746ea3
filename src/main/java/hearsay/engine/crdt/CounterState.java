package hearsay.engine.crdt;

import java.math.BigInteger;

/// A state whose value is a number.
public sealed interface CounterState extends ReplicaState
    permits PnCounter, VersionedCounter, CustomCounterState {
  BigInteger value();

  @Override
  default CounterState asCounter() {
    return this;
  }
}
