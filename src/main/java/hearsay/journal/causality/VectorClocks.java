package hearsay.journal.causality;

import hearsay.journal.event.EventOwner;
import hearsay.journal.event.FrameKey;
import hearsay.journal.event.JournalEntry;
import hearsay.journal.event.JournalEvent;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.SequencedMap;

/// The vector clocks that result if every supplied journal entry counts as one event. Entries must
/// be supplied in order, on one thread.
public final class VectorClocks {
  /// The number of sent frames whose vector clocks are retained. Discarding a clock when its frame
  /// is delivered would not work: a duplicate may arrive later, and deliveries to external nodes
  /// are never reported.
  private static final int MAX_FRAMES = 65_536;

  /// A journal entry with its node and immutable vector clock. The clock omits zero components.
  public record Stamped(JournalEntry entry, String host, Map<String, Long> clock) {}

  private final LogicalClocks clocks = new LogicalClocks();
  private final SequencedMap<FrameKey, Timestamp> frames = new LinkedHashMap<>();

  /// Assigns a vector clock to the next entry, or returns empty if the entry belongs to no node.
  public Optional<Stamped> take(JournalEntry entry) {
    return EventOwner.of(entry.event()).map(host -> stamped(entry, host));
  }

  private Stamped stamped(JournalEntry entry, String host) {
    var brought =
        entry.event() instanceof JournalEvent.FrameDelivered delivered
            ? frames.get(delivered.frame().original())
            : null;
    var time = clocks.tick(host, brought == null ? List.of() : List.of(brought)).time();
    if (entry.event() instanceof JournalEvent.FrameSent sent) {
      frames.put(sent.frame(), time);
      if (frames.size() > MAX_FRAMES) {
        frames.pollFirstEntry();
      }
    }
    return new Stamped(entry, host, time.entries());
  }
}
