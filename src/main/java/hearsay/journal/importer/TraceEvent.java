package hearsay.journal.importer;

import hearsay.engine.crdt.ActorId;
import java.math.BigInteger;
import java.nio.charset.StandardCharsets;
import java.util.List;
import java.util.Map;
import org.jspecify.annotations.Nullable;

/// An imported event, independent of the trace format.
///
/// @param atNanos time since the epoch or since the traced program started
/// @param messageId the ID that pairs a send with its receive or loss; if empty, pairing is FIFO
/// @param peer the other node, or empty if there is none or it is unknown
/// @param value the node's value after the event, or null if the trace has none
/// @param carried the rumours that the node or message has after the event
/// @param clock the vector clock, or null if the trace has none
record TraceEvent(
    long atNanos,
    String node,
    Kind kind,
    String text,
    String messageId,
    String peer,
    @Nullable BigInteger value,
    List<String> carried,
    @Nullable Map<String, Long> clock) {
  enum Kind {
    /// A local event.
    OWN,
    SEND,
    RECEIVE,
    LOSE,
    CRASH,
    START,
    /// The link from the node to its peer starts to drop all messages.
    CUT,
    HEAL
  }

  TraceEvent {
    carried = List.copyOf(carried);
  }

  /// Returns `name` if it is a valid node name. Otherwise, throws an exception whose message
  /// mentions `field` and `example`.
  static String checkName(String name, String field, String example) throws BadLineException {
    if (name.isBlank() || !StandardCharsets.UTF_8.newEncoder().canEncode(name)) {
      throw new BadLineException("trace.field", field, example);
    }
    if (name.getBytes(StandardCharsets.UTF_8).length > ActorId.MAX_NAME_BYTES) {
      throw new BadLineException("trace.long_name", field, ActorId.MAX_NAME_BYTES);
    }
    return name;
  }

  boolean endsMessage() {
    return kind == Kind.RECEIVE || kind == Kind.LOSE;
  }

  static TraceEvent of(String node, Kind kind, String text, String messageId, String peer) {
    return new TraceEvent(0, node, kind, text, messageId, peer, null, List.of(), null);
  }

  TraceEvent at(long nanos) {
    return new TraceEvent(nanos, node, kind, text, messageId, peer, value, carried, clock);
  }

  TraceEvent stamped(Map<String, Long> vector) {
    return new TraceEvent(atNanos, node, kind, text, messageId, peer, value, carried, vector);
  }
}
