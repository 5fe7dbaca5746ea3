package hearsay.ui.graph.flight;

import hearsay.engine.protocol.Message;
import hearsay.engine.protocol.MessageKind;
import hearsay.journal.description.StateChange;
import hearsay.journal.event.JournalEvent;
import hearsay.journal.snapshot.ClusterSnapshot;
import hearsay.journal.snapshot.InFlightMessage;

/// The shape used to draw a message, chosen by its purpose.
public enum MessageShape {
  /// A pushed update, drawn as a disc.
  DELTA,
  /// An anti-entropy message that transfers state, drawn as a square.
  STATE,
  /// A digest or pull request, drawn as a diamond.
  DIGEST,
  /// A message without state, drawn as a tiny disc.
  CONTROL,
  /// A quorum write, read or read repair.
  REQUEST,
  /// The reply to a quorum request or to a useful push, drawn in green.
  REPLY;

  /// Whether a message is drawn at full size. A quorum message matters even if it changes no state.
  public static boolean isProminent(InFlightMessage flight, ClusterSnapshot snapshot) {
    return flight.message().kind().isQuorum() || StateChange.isPossible(flight, snapshot);
  }

  boolean isQuorum() {
    return this == REQUEST || this == REPLY;
  }

  /// Whether the purpose of such a message is to deliver state.
  public boolean transfersState() {
    return this == DELTA || this == STATE;
  }

  public static MessageShape of(Message message) {
    return of(message.kind(), message.operations().isEmpty());
  }

  public static MessageShape of(JournalEvent.FrameDelivered delivery) {
    return of(delivery.kind(), delivery.handlings().isEmpty());
  }

  /// A resend without operations only answers a digest.
  private static MessageShape of(MessageKind kind, boolean hasNoOperations) {
    return kind == MessageKind.RESEND && hasNoOperations ? CONTROL : of(kind);
  }

  public static MessageShape of(MessageKind kind) {
    return switch (kind) {
      case DELTA, PUSH, CART_PUSH, COUNTER_PUSH, OPERATION -> DELTA;
      case STATE, REQUEST, RESEND -> STATE;
      case DIGEST, PULL, CART_PULL, COUNTER_PULL, VECTOR, QUERY -> DIGEST;
      case WRITE, READ, READ_REPAIR -> REQUEST;
      case WRITE_ACK, READ_REPLY, FEEDBACK -> REPLY;
      case DIGEST_ACK, PRUNE, GRAFT -> CONTROL;
    };
  }
}
