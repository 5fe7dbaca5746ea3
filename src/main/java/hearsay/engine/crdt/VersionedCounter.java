package hearsay.engine.crdt;

import hearsay.base.text.Detail;
import java.math.BigInteger;

/// A counter in which the state with the highest version wins. It exists for teaching and for
/// compatibility with external nodes. It is not a CRDT: concurrent operations produce the same
/// version, so an operation is lost or the replicas diverge. Both fields are unsigned.
public record VersionedCounter(int versionBits, long counter) implements CounterState {
  public static final VersionedCounter ZERO = new VersionedCounter(0, 0);

  private static final int MAX_VERSION_BITS = -1;

  private static final long MAX_COUNTER = -1L;

  /// Returns the next version, with the counter increased by one.
  ///
  /// @throws CounterLimitException if the version or the counter would overflow
  public VersionedCounter increment() {
    if (counter == MAX_COUNTER) {
      throw new CounterLimitException(
          Detail.of("operation.top", Long.toUnsignedString(MAX_COUNTER)));
    }
    return new VersionedCounter(nextVersionBits("increment"), counter + 1);
  }

  /// Returns the next version, with the counter decreased by one.
  ///
  /// @throws CounterLimitException if the counter is 0 or the version would overflow
  public VersionedCounter decrement() {
    if (counter == 0) {
      throw new CounterLimitException(Detail.of("operation.zero"));
    }
    return new VersionedCounter(nextVersionBits("decrement"), counter - 1);
  }

  /// Whether `other` has a higher version and therefore replaces this state.
  public boolean adopts(VersionedCounter other) {
    return Integer.compareUnsigned(other.versionBits, versionBits) > 0;
  }

  @Override
  public BigInteger value() {
    return new BigInteger(Long.toUnsignedString(counter));
  }

  @Override
  public BigInteger version() {
    return BigInteger.valueOf(Integer.toUnsignedLong(versionBits));
  }

  @Override
  public StateHash hash() {
    return StateHash.of(this);
  }

  @Override
  public PnCounter history() {
    return PnCounter.empty();
  }

  @Override
  public Rule rule() {
    return Rule.VERSIONED;
  }

  @Override
  public String toString() {
    return "v" + Integer.toUnsignedString(versionBits) + ":" + Long.toUnsignedString(counter);
  }

  private int nextVersionBits(String operation) {
    if (versionBits == MAX_VERSION_BITS) {
      throw new CounterLimitException(
          Detail.of("operation.version", operation, Integer.toUnsignedString(MAX_VERSION_BITS)));
    }
    return versionBits + 1;
  }
}
