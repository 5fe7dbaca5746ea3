package hearsay.journal.spacetime;

import hearsay.journal.Journal;
import hearsay.journal.causality.Timestamp;
import java.util.List;

/// The events of a run with their logical times, exactly as the space–time diagram shows them. An
/// update is one event, with or without its send. So is any other send, a receive, a local event
/// and each delivery from a buffer. A crash, a restart and gossip that changes nothing are none.
///
/// @param index gives the nodes' titles, and each event's state on request
/// @param events in the diagram's order; none with more than [DiagramClocks#MAX_NODES] nodes
public record RunEvents(DiagramIndex index, List<DiagramClocks.Stamped> events) {
  /// Reads the entries before the position `end`.
  public static RunEvents of(Journal journal, long end) {
    var index = DiagramReader.readAll(journal, end);
    index.classifyInFlight(journal.snapshotAt(end));
    return new RunEvents(
        index, index.clocks(FrameFilter.UPDATES).map(DiagramClocks::events).orElse(List.of()));
  }

  /// Returns the nodes in the order of a vector's entries.
  public List<String> nodes() {
    return index.lifetimes().nodes();
  }

  /// Returns the time of the node's last event, which is zero if it has none.
  public Timestamp latest(String node) {
    return events.reversed().stream()
        .filter(it -> it.event().node().equals(node))
        .map(DiagramClocks.Stamped::time)
        .findFirst()
        .orElse(Timestamp.ZERO);
  }
}
