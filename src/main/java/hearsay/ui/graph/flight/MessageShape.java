package hearsay.ui.graph.flight;

import hearsay.engine.protocol.MessageKind;

/// The shape used to draw a message, chosen by its purpose.
public enum MessageShape {
  /// A pushed update, drawn as a disc.
  DELTA,
  /// An anti-entropy message that transfers state, drawn as a square.
  STATE,
  /// A digest or pull request, drawn as a diamond.
  DIGEST,
  /// A message without counter state, drawn as a tiny disc.
  CONTROL;

  /// Whether the purpose of such a message is to deliver state.
  boolean transfersState() {
    return this == DELTA || this == STATE;
  }

  public static MessageShape of(MessageKind kind) {
    return switch (kind) {
      case DELTA, PUSH, WRITE -> DELTA;
      case STATE, REQUEST, READ_REPLY, READ_REPAIR -> STATE;
      case DIGEST, PULL, READ, WRITE_ACK -> DIGEST;
      case DIGEST_ACK, PRUNE, GRAFT -> CONTROL;
    };
  }
}
