package hearsay.engine.protocol;

import hearsay.engine.crdt.DataType;
import org.jspecify.annotations.Nullable;

/// The message types, each with its wire code and data type.
public enum MessageKind {
  PULL(0x01, DataType.VERSIONED),
  PUSH(0x02, DataType.VERSIONED),
  DIGEST(0x10, DataType.PN),
  DIGEST_ACK(0x11, DataType.PN),
  REQUEST(0x12, DataType.PN),
  DELTA(0x13, DataType.PN),
  STATE(0x14, DataType.PN),
  PRUNE(0x15, DataType.PN),
  GRAFT(0x16, DataType.PN),
  WRITE(0x30, DataType.PN),
  WRITE_ACK(0x31, DataType.PN),
  READ(0x32, DataType.PN),
  READ_REPLY(0x33, DataType.PN),
  READ_REPAIR(0x34, DataType.PN),
  CART_PULL(0x40, DataType.CART),
  CART_PUSH(0x41, DataType.CART),
  COUNTER_PULL(0x42, DataType.CUSTOM_COUNTER),
  COUNTER_PUSH(0x43, DataType.CUSTOM_COUNTER),
  OPERATION(0x50, DataType.PN),
  VECTOR(0x51, DataType.PN),
  RESEND(0x52, DataType.PN),
  QUERY(0x60, DataType.PN),
  FEEDBACK(0x61, DataType.PN);

  private static final @Nullable MessageKind[] BY_CODE = new MessageKind[256];

  static {
    for (var kind : values()) {
      BY_CODE[kind.code] = kind;
    }
  }

  private final int code;
  private final DataType type;

  MessageKind(int code, DataType type) {
    this.code = code;
    this.type = type;
  }

  /// Returns the byte that identifies this kind. In a frame, the byte follows the sender's address.
  public int code() {
    return code;
  }

  static @Nullable MessageKind ofCode(int code) {
    return BY_CODE[code];
  }

  /// Whether messages of this kind are [Message.Quorum] messages.
  public boolean isQuorum() {
    return code >= WRITE.code && code <= READ_REPAIR.code;
  }

  /// Whether an anti-entropy round begins with a message of this kind.
  public boolean opensExchange() {
    return this == PULL
        || this == DIGEST
        || this == CART_PULL
        || this == COUNTER_PULL
        || this == VECTOR;
  }

  public DataType type() {
    return type;
  }
}
