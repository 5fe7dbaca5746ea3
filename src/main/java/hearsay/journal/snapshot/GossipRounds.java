package hearsay.journal.snapshot;

import hearsay.engine.crdt.ReplicaState;
import hearsay.engine.node.gossip.GossipMode;
import hearsay.journal.event.Link;
import java.util.Collection;
import java.util.Comparator;
import java.util.List;
import java.util.Optional;
import org.pcollections.HashTreePMap;
import org.pcollections.PMap;
import org.pcollections.PVector;
import org.pcollections.TreePVector;

/// The state of gossip in rounds. The round number, the counts and the curves outlast a change of
/// style.
///
/// @param isManual whether each round waits for the user. No message waits, so
///   [ClusterSnapshot#isManual] is false.
/// @param seed the seed from which the nodes draw their peers
/// @param round the number of the latest round of the scene, or 0 before the first
/// @param isOpen whether that round has not ended
/// @param sinceStep how many rounds have begun since the latest step
/// @param uselessRounds for how many rounds in a row each node has pushed in vain; absent if for
///   none
/// @param calls the calls of the latest round, by the link from the caller. The next step clears
///   them.
/// @param curves those of the latest updates, oldest first
public record GossipRounds(
    GossipMode mode,
    boolean isManual,
    long seed,
    int round,
    boolean isOpen,
    int sinceStep,
    PMap<String, Integer> uselessRounds,
    PMap<Link, GossipCall> calls,
    PVector<SpreadCurve> curves) {
  /// The most rounds that follow one step by themselves.
  public static final int MAX_PER_STEP = 1_000;

  /// The state of a run that has only ever used the tree.
  public static final GossipRounds NONE =
      new GossipRounds(
          GossipMode.TREE,
          false,
          0,
          0,
          false,
          0,
          HashTreePMap.empty(),
          HashTreePMap.empty(),
          TreePVector.empty());

  /// Whether the nodes gossip in rounds now.
  public boolean isOn() {
    return mode.hasRounds();
  }

  /// Whether no further round follows by itself because of [#MAX_PER_STEP].
  public boolean isAtLimit() {
    return sinceStep >= MAX_PER_STEP;
  }

  public int uselessRounds(String node) {
    return uselessRounds.getOrDefault(node, 0);
  }

  public boolean hasStopped(String node) {
    return mode.hasStopped(uselessRounds(node));
  }

  /// Whether a running node holds an update and has not stopped. It may still lack another update.
  public boolean isSpreading(NodeSnapshot node) {
    return node.isRunning() && node.state().hasUpdate() && !hasStopped(node.name());
  }

  /// Returns the curve of the latest update; empty under the tree and before any update.
  public Optional<SpreadCurve> curve() {
    return isOn() && !curves.isEmpty() ? Optional.of(curves.getLast()) : Optional.empty();
  }

  /// Returns the number that the user sees for the latest round, even if it is still open. It
  /// counts from the latest update or, before the first, from the start of the scene.
  public int shownRound() {
    return curve().map(it -> it.rounds() + (isOpen ? 1 : 0)).orElse(round);
  }

  /// Returns the running nodes whose state no running node's state would change.
  public static List<NodeSnapshot> upToDate(Collection<NodeSnapshot> nodes) {
    var running = nodes.stream().filter(NodeSnapshot::isRunning).toList();
    // A state that lacks nothing has the highest version, so one such state is the only candidate.
    return running.stream()
        .map(NodeSnapshot::state)
        .max(Comparator.comparing(ReplicaState::version))
        .filter(newest -> running.stream().noneMatch(it -> newest.lacks(it.state())))
        .map(newest -> running.stream().filter(it -> !it.state().lacks(newest)).toList())
        .orElse(List.of());
  }
}
