package hearsay.teach.lesson.expression;

import hearsay.journal.causality.Timestamp;
import hearsay.journal.snapshot.ClusterSnapshot;
import hearsay.journal.spacetime.RunEvents;
import java.util.List;
import java.util.stream.IntStream;

/// The implementations of the [ClusterFunction]s on the logical time of a node's latest event, as
/// [RunEvents] counts it.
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
    var journal = snapshots.journal();
    return journal == null
        ? Timestamp.ZERO
        : RunEvents.of(journal, snapshots.now().position()).latest(node);
  }
}
