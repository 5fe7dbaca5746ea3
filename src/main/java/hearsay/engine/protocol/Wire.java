package hearsay.engine.protocol;

/// Constants shared by the encoder and the decoder; see `docs/protocol.md`.
final class Wire {
  /// The wire code of an [Introduction], distinct from all [MessageKind] codes.
  static final int INTRODUCTION = 0x20;

  /// The flag bit that is set if a request's replica ID range has a lower bound.
  static final int HAS_AFTER = 1;

  /// The flag bit that is set if a request's replica ID range has an upper bound.
  static final int HAS_UP_TO = 2;

  /// Body size of a versioned-counter message: u32 version and u64 counter.
  static final int VERSIONED_BODY_BYTES = 12;

  static final int BODY_LENGTH_BYTES = 4;

  static final int I128_BYTES = 16;

  /// The maximum encoded size of a varint: 63 bits at seven bits per byte.
  static final int MAX_VARINT_BYTES = 9;

  /// The minimum encoded size of a replica ID: a length byte, a one-byte name and an incarnation.
  static final int MIN_ACTOR_BYTES = 1 + 1 + 8;

  /// The minimum encoded size of a counter entry: a replica ID and two one-byte varints.
  static final int MIN_ENTRY_BYTES = MIN_ACTOR_BYTES + 1 + 1;

  private Wire() {}
}
