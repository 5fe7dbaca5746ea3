package hearsay.journal.causality;

import java.util.Map;

/// The causal past and future of one event (Lamport, "Time, clocks, and the ordering of events in a
/// distributed system", 1978).
///
/// A node counts as the same process across restarts. Causal chains through external nodes are not
/// visible. `pastUpTo` and `futureFrom` are empty if the event belongs to no node.
///
/// @param pastUpTo each node's last journal position in the causal past, including the event itself
/// @param futureFrom each node's first journal position in the causal future, including the event
public record Causality(long position, Map<String, Long> pastUpTo, Map<String, Long> futureFrom) {
  public Causality {
    pastUpTo = Map.copyOf(pastUpTo);
    futureFrom = Map.copyOf(futureFrom);
  }

  /// The happens-before relation between an event and the selected event.
  public enum Relation {
    PICKED,
    PAST,
    FUTURE,
    CONCURRENT,
    /// No relation applies, because the selected event (a pause, for example) belongs to no node.
    NONE
  }

  public Relation relation(String node, long position) {
    if (pastUpTo.isEmpty()) {
      return Relation.NONE;
    }
    if (position == this.position) {
      return Relation.PICKED;
    }
    if (position <= pastUpTo.getOrDefault(node, -1L)) {
      return Relation.PAST;
    }
    return position >= futureFrom.getOrDefault(node, Long.MAX_VALUE)
        ? Relation.FUTURE
        : Relation.CONCURRENT;
  }
}
