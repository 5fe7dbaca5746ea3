package hearsay.engine.protocol;

import hearsay.engine.crdt.CounterRule;
import org.jspecify.annotations.Nullable;

/// The message types, each with its wire code and counter type.
public enum MessageKind {
  PULL(0x01, CounterRule.PART0),
  PUSH(0x02, CounterRule.PART0),
  DIGEST(0x10, CounterRule.PN),
  DIGEST_ACK(0x11, CounterRule.PN),
  REQUEST(0x12, CounterRule.PN),
  DELTA(0x13, CounterRule.PN),
  STATE(0x14, CounterRule.PN),
  PRUNE(0x15, CounterRule.PN),
  GRAFT(0x16, CounterRule.PN),
  WRITE(0x30, CounterRule.PN),
  WRITE_ACK(0x31, CounterRule.PN),
  READ(0x32, CounterRule.PN),
  READ_REPLY(0x33, CounterRule.PN),
  READ_REPAIR(0x34, CounterRule.PN);

  private static final @Nullable MessageKind[] BY_CODE = new MessageKind[256];

  static {
    for (var kind : values()) {
      BY_CODE[kind.code] = kind;
    }
  }

  private final int code;
  private final CounterRule rule;

  MessageKind(int code, CounterRule rule) {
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

  public CounterRule rule() {
    return rule;
  }
}
