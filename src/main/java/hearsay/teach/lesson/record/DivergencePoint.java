package hearsay.teach.lesson.record;

import hearsay.engine.crdt.CartState;
import hearsay.engine.crdt.CounterState;
import hearsay.engine.crdt.PnCounter;
import hearsay.engine.crdt.ReplicaState;
import hearsay.journal.Journal;
import hearsay.journal.snapshot.ClusterSnapshot;
import hearsay.journal.snapshot.NodeSnapshot;
import hearsay.journal.steps.TakenStep;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.function.Function;
import java.util.stream.Collectors;

/// The last user action before which a recording and its rerun had the same cluster state.
///
/// @param realPosition the position in the rerun's journal just before the action
public record DivergencePoint(TakenStep action, long realPosition) {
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
        .filter(it -> it.realPosition >= real.begin())
        .filter(it ->
            summary
                .apply(recorded.snapshotAt(it.action.begin()))
                .equals(summary.apply(real.snapshotAt(it.realPosition))))
        .findFirst();
  }

  /// Merges the histories of all running nodes. The result is empty for versioned counters.
  private static List<Object> mergedState(ClusterSnapshot moment) {
    return summary(
        moment.running().stream()
            .map(node -> node.state().history())
            .reduce(PnCounter.empty(), PnCounter::merge));
  }

  private static Map<String, List<Object>> eachNode(ClusterSnapshot moment) {
    return moment.running().stream()
        .collect(Collectors.toMap(NodeSnapshot::name, node -> summary(node.state())));
  }

  /// Returns a state's value and version. Unlike replica IDs, these can be compared across runs.
  private static List<Object> summary(ReplicaState state) {
    return switch (state) {
      case CounterState counter -> List.of(counter.value(), state.version());
      case CartState cart -> List.of(cart.items(), state.version());
    };
  }
}
