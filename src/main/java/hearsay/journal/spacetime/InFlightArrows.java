package hearsay.journal.spacetime;

import hearsay.journal.event.FrameKey;
import hearsay.journal.event.JournalEntry;
import java.util.HashMap;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.SequencedMap;
import java.util.function.Predicate;
import org.jspecify.annotations.Nullable;

/// The messages in flight, plus recently completed messages whose duplicates may still arrive.
final class InFlightArrows {
  /// The number of completed messages to keep. Older messages are not needed, because a duplicate
  /// arrives soon after its original.
  private static final int MAX_RECENT = 512;

  /// How long a message may be overdue before it is no longer considered to be in flight.
  private static final long LINGER_NANOS = 60_000_000_000L;

  /// The minimum interval between scans for overdue messages.
  private static final long SWEEP_NANOS = 100_000_000L;

  private final Map<FrameKey, Arrow> inFlight = new HashMap<>();
  private final SequencedMap<FrameKey, Arrow> recent = new LinkedHashMap<>();
  private long sweptNanos;

  void add(Arrow arrow) {
    inFlight.put(arrow.key(), arrow);
  }

  @Nullable Arrow inFlight(FrameKey key) {
    return inFlight.get(key);
  }

  /// Returns the original of a duplicated message. Returns null if `key` does not identify a
  /// duplicate or the original is unknown.
  @Nullable Arrow original(FrameKey key) {
    if (key.copy() == 0) {
      return null;
    }
    var original = inFlight.get(key.original());
    return original != null ? original : recent.get(key.original());
  }

  void ended(Arrow arrow) {
    inFlight.remove(arrow.key());
    recent.put(arrow.key(), arrow);
    if (recent.size() > MAX_RECENT) {
      recent.pollFirstEntry();
    }
  }

  /// Returns the messages whose outcome will never be recorded: those that are long overdue, and
  /// those that should already have reached an external node. Returns an empty list if less than
  /// `SWEEP_NANOS` has passed since the last scan.
  List<Arrow> overdue(JournalEntry entry) {
    if (entry.atNanos() - sweptNanos < SWEEP_NANOS || inFlight.isEmpty()) {
      return List.of();
    }
    sweptNanos = entry.atNanos();
    return matching(arrow ->
        !arrow.isManual()
            && arrow.dueNanos() + (arrow.isExternal() ? 0 : LINGER_NANOS) <= entry.atNanos());
  }

  List<Arrow> involving(String node) {
    return matching(arrow -> arrow.link().from().equals(node) || arrow.link().to().equals(node));
  }

  private List<Arrow> matching(Predicate<Arrow> isWanted) {
    return inFlight.values().stream().filter(isWanted).toList();
  }
}
