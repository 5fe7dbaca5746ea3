package hearsay.journal.spacetime;

import hearsay.engine.node.peer.Reception;
import hearsay.engine.protocol.MessageKind;
import hearsay.journal.event.JournalEvent;

/// The filter that selects which messages the diagram shows.
public enum FrameFilter {
  /// Messages that changed the receiver's state or may still do so, updates that failed, quorum
  /// messages, those of gossip in rounds, and those that the user delivers.
  UPDATES,
  ALL;

  public boolean isShown(Arrow arrow) {
    return this == ALL
        || arrow.isManual()
        || arrow.isInRound()
        || switch (arrow.outcome()) {
          case CHANGED, BUFFERED, IN_FLIGHT -> true;
          case LOST, REFUSED, UNKNOWN -> arrow.carriesUpdate();
          case REDUNDANT, STALE -> arrow.isQuorum();
        };
  }

  /// Whether the event takes up a step on the event-order axis. Under [#UPDATES], a send does so
  /// only in an imported trace. [DiagramIndex] adds the steps of manual delivery, and the arrivals
  /// in rounds.
  public boolean isShown(JournalEvent event) {
    return switch (event) {
      case JournalEvent.FrameSent sent -> this == ALL || sent.note() != null;
      case JournalEvent.FrameDelivered delivered ->
          this == ALL
              || delivered.kind().isQuorum()
              || (carriesUpdate(delivered.kind()) && delivered.reception() != Reception.KNEW)
              || delivered.reception() == Reception.CHANGED;
      case JournalEvent.FrameLost _ -> this == ALL;
      case JournalEvent.Paused _, JournalEvent.Resumed _, JournalEvent.GossipRoundBegan _ -> true;
      case JournalEvent.ClusterEvent _,
          JournalEvent.NodeEvent _,
          JournalEvent.OperationEvent _,
          JournalEvent.FrameEvent _,
          JournalEvent.LinkEvent _,
          JournalEvent.GossipEvent _,
          JournalEvent.DiscoveryEvent _ ->
          NodeMark.isMark(event);
    };
  }

  static boolean carriesUpdate(MessageKind kind) {
    return switch (kind) {
      case DELTA,
          STATE,
          PUSH,
          CART_PUSH,
          COUNTER_PUSH,
          WRITE,
          WRITE_ACK,
          READ,
          READ_REPLY,
          READ_REPAIR,
          OPERATION,
          RESEND ->
          true;
      case PULL,
          CART_PULL,
          COUNTER_PULL,
          DIGEST,
          DIGEST_ACK,
          REQUEST,
          PRUNE,
          GRAFT,
          QUERY,
          FEEDBACK,
          VECTOR ->
          false;
    };
  }
}
