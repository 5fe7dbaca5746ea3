package hearsay.journal.causality;

import hearsay.journal.Journal;
import hearsay.journal.JournalPages;
import hearsay.journal.event.EventOwner;
import hearsay.journal.event.JournalEntry;
import java.util.OptionalInt;

/// The causal distance from an earlier event to a later one. `fromNode` or `toNode` is empty if the
/// corresponding event belongs to no node.
///
/// @param hops the length of the first message chain between the events. It is 0 if both events
///   occur at the same node, and empty if no chain connects them.
public record EventDistance(long from, long to, String fromNode, String toNode, OptionalInt hops) {
  /// Measures the causal distance between two events. Takes a few milliseconds per 100,000 entries.
  public static EventDistance of(Journal journal, long one, long other) {
    var from = Math.min(one, other);
    var to = Math.max(one, other);
    var fromNode = node(journal, from);
    var toNode = node(journal, to);
    if (fromNode.isEmpty() || toNode.isEmpty()) {
      return new EventDistance(from, to, fromNode, toNode, OptionalInt.empty());
    }
    var future = new CausalCone(fromNode, from);
    JournalPages.forward(journal, from, to + 1).forEach(future::extendFuture);
    return new EventDistance(from, to, fromNode, toNode, future.hops(toNode));
  }

  private static String node(Journal journal, long position) {
    return journal.find(position).map(JournalEntry::event).flatMap(EventOwner::of).orElse("");
  }
}
