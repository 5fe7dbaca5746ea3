package hearsay.teach.lesson.expression;

import hearsay.journal.analysis.LogicalClocks;
import hearsay.journal.analysis.Timestamp;
import hearsay.journal.event.JournalEvent;
import hearsay.journal.event.Step;
import hearsay.journal.snapshot.ClusterSnapshot;
import java.util.HashMap;
import java.util.List;
import java.util.stream.IntStream;

/// The implementations of the [ClusterFunction]s on the logical time of a node's latest event. The
/// events are the updates, sends and receives of manual delivery, as the space–time diagram draws
/// them. An update and the message that it pushes are one event.
final class ClockQueries {
  private ClockQueries() {}

  static Value lamport(Snapshots snapshots, List<String> node) {
    return ClusterQueries.count(time(snapshots, node.getFirst()).lamport());
  }

  static Value vector(Snapshots snapshots, List<String> node) {
    return new Value.Vector(time(snapshots, node.getFirst()).vector(entryNames(snapshots.now())));
  }

  /// Whether the first node's latest event happens before the second's. False if one has no event.
  static Value precedes(Snapshots snapshots, List<String> nodes) {
    var first = time(snapshots, nodes.getFirst());
    return new Value.Bool(first.lamport() > 0 && first.isBefore(time(snapshots, nodes.getLast())));
  }

  /// Returns the names from n1 to the node with the highest number.
  static List<String> entryNames(ClusterSnapshot cluster) {
    return IntStream.rangeClosed(1, Value.Vector.sizeIn(cluster)).mapToObj(n -> "n" + n).toList();
  }

  private static Timestamp time(Snapshots snapshots, String node) {
    var clocks = new LogicalClocks();
    var latest = new HashMap<String, Timestamp>();
    var messages = new HashMap<String, Timestamp>();
    String pushed = null;
    for (var event : snapshots.history()) {
      if (event instanceof JournalEvent.Moved(Step.Update update)) {
        pushed = update.message(); // the node may still refuse the update
      } else if (event instanceof JournalEvent.OperationsApplied update) {
        var time = clocks.tick(update.node()).time();
        latest.put(update.node(), time);
        if (pushed != null) {
          messages.put(pushed, time);
        }
        pushed = null;
      } else if (event instanceof JournalEvent.Moved(Step.Send(var from, var message, _))) {
        var time = clocks.tick(from).time();
        latest.put(from, time);
        messages.put(message, time);
      } else if (event instanceof JournalEvent.Moved(Step.Deliver(var message, var to))) {
        var sent = messages.getOrDefault(message, Timestamp.ZERO);
        latest.put(to, clocks.tick(to, List.of(sent)).time());
      }
    }
    return latest.getOrDefault(node, Timestamp.ZERO);
  }
}
