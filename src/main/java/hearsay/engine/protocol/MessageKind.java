package hearsay.engine.protocol;

import hearsay.engine.crdt.Rule;
import org.jspecify.annotations.Nullable;

/// The message types, each with its wire code and counter type.
public enum MessageKind {
  PULL(0x01, Rule.VERSIONED),
  PUSH(0x02, Rule.VERSIONED),
  DIGEST(0x10, Rule.PN),
  DIGEST_ACK(0x11, Rule.PN),
  REQUEST(0x12, Rule.PN),
  DELTA(0x13, Rule.PN),
  STATE(0x14, Rule.PN),
  PRUNE(0x15, Rule.PN),
  GRAFT(0x16, Rule.PN),
  WRITE(0x30, Rule.PN),
  WRITE_ACK(0x31, Rule.PN),
  READ(0x32, Rule.PN),
  READ_REPLY(0x33, Rule.PN),
  READ_REPAIR(0x34, Rule.PN);

  private static final @Nullable MessageKind[] BY_CODE = new MessageKind[256];

  static {
    for (var kind : values()) {
      BY_CODE[kind.code] = kind;
    }
  }

  private final int code;
  private final Rule rule;

  MessageKind(int code, Rule rule) {
    this.code = code;
    this.rule = rule;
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

  public Rule rule() {
    return rule;
  }
}
