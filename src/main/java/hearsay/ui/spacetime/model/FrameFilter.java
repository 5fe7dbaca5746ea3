package hearsay.ui.spacetime.model;

import hearsay.engine.node.peer.Reception;
import hearsay.engine.protocol.MessageKind;
import hearsay.journal.event.JournalEvent;

/// The filter that selects which messages the diagram shows.
public enum FrameFilter {
  /// Only messages that carry updates or change the receiver's state.
  UPDATES,
  ALL;

  public boolean isShown(Arrow arrow) {
    return this == ALL
        || arrow.carriesUpdate()
        || arrow.outcome() == Arrow.Outcome.CHANGED
        || arrow.outcome() == Arrow.Outcome.IN_FLIGHT;
  }

  /// Whether the event passes this filter. An event that passes takes up a step on the event-order
  /// axis.
  public boolean isShown(JournalEvent event) {
    return switch (event) {
      case JournalEvent.FrameSent sent -> this == ALL || carriesUpdate(sent.message().kind());
      case JournalEvent.FrameDelivered delivered ->
          this == ALL
              || carriesUpdate(delivered.kind())
              || delivered.reception() == Reception.TAUGHT;
      case JournalEvent.FrameLost _ -> this == ALL;
      case JournalEvent.Paused _, JournalEvent.Resumed _ -> true;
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
      case DELTA, STATE, PUSH -> true;
      case PULL, DIGEST, DIGEST_ACK, REQUEST, PRUNE, GRAFT -> false;
    };
  }
}
