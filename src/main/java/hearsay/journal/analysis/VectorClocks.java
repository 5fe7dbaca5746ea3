package hearsay.journal.analysis;

import hearsay.journal.event.FrameKey;
import hearsay.journal.event.JournalEntry;
import hearsay.journal.event.JournalEvent;
import java.util.Arrays;
import java.util.Collections;
import java.util.HashMap;
import java.util.LinkedHashMap;
import java.util.Map;
import java.util.Optional;

/// Vector clocks for journal entries (Fidge 1988; Mattern, "Virtual time and global states of
/// distributed systems", 1989). Entries must be supplied in order, on one thread.
public final class VectorClocks {
  /// The number of sent frames whose vector clocks are retained. Discarding a clock when its frame
  /// is delivered would not work: a duplicate may arrive later, and deliveries to external nodes
  /// are never reported.
  private static final int MAX_FRAMES = 65_536;

  /// A journal entry with its node and immutable vector clock. The clock omits zero components.
  public record Stamped(JournalEntry entry, String host, Map<String, Long> clock) {}

  /// Each host's index in a vector clock. Vector clocks are stored as arrays to save memory.
  private final Map<String, Integer> indexes = new LinkedHashMap<>();

  private final Map<String, long[]> clocks = new HashMap<>();
  private final Map<FrameKey, long[]> frames =
      new LinkedHashMap<>() {
        @Override
        protected boolean removeEldestEntry(Map.Entry<FrameKey, long[]> eldest) {
          return size() > MAX_FRAMES;
        }
      };

  /// Assigns a vector clock to the next entry, or returns empty if the entry belongs to no node.
  public Optional<Stamped> take(JournalEntry entry) {
    return EventOwner.of(entry.event()).map(host -> stamped(entry, host));
  }

  private Stamped stamped(JournalEntry entry, String host) {
    var brought =
        entry.event() instanceof JournalEvent.FrameDelivered delivered
            ? frames.get(delivered.frame().original())
            : null;
    int own = indexes.computeIfAbsent(host, _ -> indexes.size());
    var clock = Arrays.copyOf(clocks.getOrDefault(host, new long[0]), indexes.size());
    if (brought != null) {
      for (int i = 0; i < brought.length; i++) {
        clock[i] = Math.max(clock[i], brought[i]);
      }
    }
    clock[own]++;
    clocks.put(host, clock);
    if (entry.event() instanceof JournalEvent.FrameSent sent) {
      frames.put(sent.frame(), clock);
    }
    var byName = new LinkedHashMap<String, Long>();
    indexes.forEach(
        (name, index) -> {
          if (clock[index] > 0) {
            byName.put(name, clock[index]);
          }
        });
    return new Stamped(entry, host, Collections.unmodifiableMap(byName));
  }
}
