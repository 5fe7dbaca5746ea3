package hearsay.journal.event;

import java.math.BigInteger;
import java.util.Map;
import org.jspecify.annotations.Nullable;

/// The description of an event in an imported trace.
///
/// @param value the node's value after the event, or null if the trace has none
/// @param isOutcomeUnknown whether the trace records neither delivery nor loss of a sent message
/// @param clock the event's vector clock, or null if the trace has none
public record TraceNote(
    String text,
    @Nullable BigInteger value,
    boolean isOutcomeUnknown,
    @Nullable Map<String, Long> clock) {
  public TraceNote {
    clock = clock == null ? null : Map.copyOf(clock);
  }

  public static TraceNote of(String text) {
    return new TraceNote(text, null, false, null);
  }

  /// Returns an event's note, or null if it has none.
  public static @Nullable TraceNote in(JournalEvent event) {
    if (event instanceof JournalEvent.OperationsApplied applied) {
      return applied.note();
    }
    if (event instanceof JournalEvent.FrameSent sent) {
      return sent.note();
    }
    return event instanceof JournalEvent.FrameDelivered delivered ? delivered.note() : null;
  }
}
