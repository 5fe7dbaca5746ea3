package hearsay.journal.spread;

import hearsay.journal.Journal;
import hearsay.journal.JournalPages;
import hearsay.journal.event.FrameKey;
import hearsay.journal.event.JournalEntry;
import hearsay.journal.event.JournalEvent;
import java.util.List;
import java.util.Optional;

/// The journal entries about one frame.
///
/// @param later the delays, deliveries and losses of the frame and of its duplicates, in order
public record FrameHistory(JournalEntry sent, List<JournalEntry> later) {
  public FrameHistory {
    later = List.copyOf(later);
  }

  /// Collects the journal entries about a frame by scanning the journal up to `end`. Returns empty
  /// if the entry at `sentPosition` does not record the sending of a frame.
  public static Optional<FrameHistory> of(Journal journal, long sentPosition, long end) {
    return journal
        .find(sentPosition)
        .filter(entry -> entry.event() instanceof JournalEvent.FrameSent)
        .map(sent -> new FrameHistory(sent, later(journal, sent, end)));
  }

  private static List<JournalEntry> later(Journal journal, JournalEntry sent, long end) {
    var frame = ((JournalEvent.FrameSent) sent.event()).frame().original();
    return JournalPages.forward(journal, sent.position() + 1, end)
        .filter(entry -> isAbout(entry.event(), frame))
        .toList();
  }

  private static boolean isAbout(JournalEvent event, FrameKey frame) {
    return switch (event) {
      case JournalEvent.FrameHeld held -> held.frame().original().equals(frame);
      case JournalEvent.FrameDelivered delivered -> delivered.frame().original().equals(frame);
      case JournalEvent.FrameLost lost -> lost.frame().original().equals(frame);
      case JournalEvent.ClusterEvent _,
          JournalEvent.NodeEvent _,
          JournalEvent.OperationEvent _,
          JournalEvent.FrameEvent _,
          JournalEvent.LinkEvent _,
          JournalEvent.GossipEvent _,
          JournalEvent.DiscoveryEvent _ ->
          false;
    };
  }
}
