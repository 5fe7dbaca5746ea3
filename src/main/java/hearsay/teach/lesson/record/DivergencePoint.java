package hearsay.teach.lesson.record;

import hearsay.engine.crdt.PnCounter;
import hearsay.engine.crdt.ReplicaState;
import hearsay.journal.Journal;
import hearsay.journal.event.JournalEntry;
import hearsay.journal.snapshot.ClusterSnapshot;
import hearsay.journal.snapshot.NodeSnapshot;
import java.math.BigInteger;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.function.Function;
import java.util.stream.Collectors;

/// The last user action before which a recording and its rerun had the same cluster state.
///
/// @param realPosition the position in the rerun's journal just before the action
public record DivergencePoint(JournalEntry action, long realPosition) {
  /// Finds the last user action before which the recording and its rerun had equal states. Actions
  /// removed by journal compaction are not considered.
  ///
  /// @param end the recording's snapshot at the point where the rerun stopped
  static Optional<DivergencePoint> find(
      List<DivergencePoint> actions, Journal recorded, ClusterSnapshot end, Journal real) {
    // Individual replicas depend on timing, but their merged state does not.
    Function<ClusterSnapshot, Object> summary =
        mergedState(end).equals(mergedState(real.latest()))
            ? DivergencePoint::eachNode
            : DivergencePoint::mergedState;
    return actions.reversed().stream()
        .filter(it -> it.action.position() >= recorded.begin() && it.realPosition >= real.begin())
        .filter(
            it ->
                summary
                    .apply(recorded.snapshotAt(it.action.position()))
                    .equals(summary.apply(real.snapshotAt(it.realPosition))))
        .findFirst();
  }

  /// Merges the PN-counters of all running nodes and returns the value and version of the result.
  /// Returns an empty list if the nodes use versioned counters.
  private static List<BigInteger> mergedState(ClusterSnapshot moment) {
    return moment.running().stream()
        .map(NodeSnapshot::state)
        .filter(PnCounter.class::isInstance)
        .map(PnCounter.class::cast)
        .reduce(PnCounter::merge)
        .map(DivergencePoint::valueAndVersion)
        .orElse(List.of());
  }

  private static Map<String, List<BigInteger>> eachNode(ClusterSnapshot moment) {
    return moment.running().stream()
        .collect(Collectors.toMap(NodeSnapshot::name, node -> valueAndVersion(node.state())));
  }

  /// Returns a state's value and version. Unlike replica IDs, these can be compared across runs.
  private static List<BigInteger> valueAndVersion(ReplicaState state) {
    return List.of(state.asCounterUnfinished().value(), state.version());
  }
}
