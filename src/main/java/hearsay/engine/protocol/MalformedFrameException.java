package hearsay.engine.protocol;

/// Thrown when received bytes violate the wire protocol. The exception message is safe to log. The
/// only received text that it may quote is the sender address, with unprintable characters masked.
public final class MalformedFrameException extends RuntimeException {
  private static final long serialVersionUID = 1L;

  /// The validation rules of the wire protocol; see `docs/protocol.md`.
  public enum Rule {
    /// The sender address has 1 to 255 bytes, and may be omitted after a connection's first frame.
    ADDRESS_LENGTH,
    /// The address is an ASCII `host:port` accepted by [PeerAddress#parse].
    ADDRESS,
    /// The message's first byte is one of [MessageKind]'s codes.
    MESSAGE_KIND,
    /// A body takes at most [Codec#MAX_BODY_BYTES], and a cart [CartCodec#MAX_BODY_BYTES].
    BODY_LENGTH,
    /// A message body ends exactly at the end of its last field.
    BODY,
    /// A varint has 1 to 9 bytes and is minimally encoded.
    VARINT,
    /// A list declares no more elements than the rest of the body can hold.
    ENTRY_COUNT,
    /// Counter entries and replica IDs are in strictly ascending order.
    ENTRY_ORDER,
    /// An entry's increment and decrement totals lie in 0..2^62 and are not both 0.
    ENTRY_RANGE,
    /// The node name in a replica ID takes 1 to 255 bytes of well-formed UTF-8.
    ACTOR_NAME,
    /// A request's replica ID range has ascending bounds and contains all the request's entries.
    PAGE_RANGE,
    /// The version in a digest is not negative.
    SUMMARY_RANGE,
    /// A cart has a known rule, items and basis, a UTF-8 payload, and vectors without decrements.
    CART,
    /// An operation has an amount other than 0, and a vector without decrements that counts it and
    /// is within the limit on operations.
    OPERATION,
    /// An [Introduction] may only be the first frame, and must contain a valid cluster name.
    INTRODUCTION,
    /// A frame must be complete before its connection closes or times out.
    INCOMPLETE
  }

  private final Rule rule;

  public MalformedFrameException(Rule rule, String message) {
    super(message);
    this.rule = rule;
  }

  public Rule rule() {
    return rule;
  }
}
