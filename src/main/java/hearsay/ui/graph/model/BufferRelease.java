package hearsay.ui.graph.model;

import hearsay.engine.crdt.Handling;
import hearsay.engine.crdt.StampedOperation;
import hearsay.journal.event.JournalEntry;
import hearsay.journal.event.JournalEvent;
import java.util.HashMap;
import java.util.List;
import java.util.Map;

/// The operations that have just left a node's buffer, which its card lets go one after the other.
///
/// @param operations those that are still shown, in the order of their delivery
/// @param slide how far the first one has moved out, from 0 to 1
public record BufferRelease(List<StampedOperation> operations, double slide) {
  static final BufferRelease NONE = new BufferRelease(List.of(), 0);

  private static final long STEP_NANOS = 900_000_000;
  private static final long MAX_NANOS = 3 * STEP_NANOS;

  /// The part of its step for which an operation stands still.
  private static final double REST = 0.6;

  /// Returns the releases that are in progress at `wallNanos`, by node. They are timed by the
  /// journal, so that a replay and an export look like the live view.
  static Map<String, BufferRelease> of(List<JournalEntry> recent, long wallNanos, boolean isStill) {
    var releases = new HashMap<String, BufferRelease>();
    for (var entry : recent) {
      if (entry.event() instanceof JournalEvent.NodeStarted start) {
        releases.remove(start.node());
      } else if (entry.event() instanceof JournalEvent.FrameDelivered frame) {
        var released =
            frame.handlings().stream()
                .filter(it -> it.outcome() == Handling.Outcome.RELEASED)
                .map(Handling::operation)
                .toList();
        double elapsed = Math.max(0, wallNanos - entry.wallMillis() * 1_000_000);
        var steps = Math.max(elapsed / STEP_NANOS, released.size() * elapsed / MAX_NANOS);
        if (steps < released.size()) {
          var slide = isStill ? 0 : Math.max(0, (steps % 1 - REST) / (1 - REST));
          var rest = released.subList((int) steps, released.size());
          releases.put(frame.link().to(), new BufferRelease(rest, slide));
        }
      }
    }
    return releases;
  }
}
