package hearsay.verify.rule;

import java.math.BigInteger;

/// An immutable set of [PastUpdate] IDs. Unlike a version vector, it may have gaps.
record UpdateIds(BigInteger bits) {
  static final UpdateIds NONE = new UpdateIds(BigInteger.ZERO);

  boolean contains(int id) {
    return bits.testBit(id);
  }

  UpdateIds with(int id) {
    return new UpdateIds(bits.setBit(id));
  }

  UpdateIds union(UpdateIds other) {
    return new UpdateIds(bits.or(other.bits));
  }
}
