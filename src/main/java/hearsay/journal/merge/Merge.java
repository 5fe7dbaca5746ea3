package hearsay.journal.merge;

import hearsay.engine.crdt.PnCounter;
import hearsay.engine.crdt.ReplicaState;
import hearsay.journal.event.OperationSet;
import hearsay.journal.sides.Group;
import hearsay.journal.snapshot.ClusterSnapshot;
import hearsay.journal.snapshot.NodeSnapshot;
import java.util.ArrayList;
import java.util.Comparator;
import java.util.List;
import java.util.Optional;

/// Sides that have rejoined, and how far their nodes have merged. Every state here is one that a
/// node has held; nothing is merged on the nodes' behalf.
///
/// @param before the snapshot before the heal
/// @param sides in the order in which their islands stood
/// @param states the distinct states that the nodes of the sides hold `now`
/// @param received those of `states` that a node reached through an update from another side
record Merge(
    ClusterSnapshot before,
    ClusterSnapshot now,
    List<Side> sides,
    List<ReplicaState> states,
    List<ReplicaState> received) {
  private static final int MAX_SIDES = 4;

  /// The most entries on all nodes together, which are compared whenever a state changes.
  private static final int MAX_ENTRIES = 25_000;

  /// A side with its state before the heal.
  ///
  /// @param updates the updates in the state of a versioned counter; empty for any other state
  record Side(Group group, ReplicaState state, OperationSet updates) {
    boolean has(String node) {
      return group.members().contains(node);
    }
  }

  /// Returns the merge of the first sides that have rejoined, once it has a result, unless rows
  /// would mislead about it.
  static Optional<Merge> between(ClusterSnapshot before, ClusterSnapshot now) {
    var bug = now.environment().bug();
    long entries = now.nodes().values().stream().mapToLong(it -> it.state().history().size()).sum();
    if (now.rule().isOperationBased() || bug.affectsReplication() || entries > MAX_ENTRIES) {
      return Optional.empty();
    }
    for (var joined : now.groups()) {
      var groups =
          before.groups().stream()
              .filter(it -> joined.members().containsAll(it.members()))
              .toList();
      if (groups.size() > 1) {
        return groups.size() > MAX_SIDES ? Optional.empty() : of(groups, before, now);
      }
    }
    return Optional.empty();
  }

  private static Optional<Merge> of(
      List<Group> groups, ClusterSnapshot before, ClusterSnapshot now) {
    var sides = new ArrayList<Side>();
    var states = new ArrayList<ReplicaState>();
    var received = new ArrayList<ReplicaState>();
    for (var group : groups) {
      var state = stateOf(before.members(group).toList(), before).orElse(null);
      if (state == null) {
        return Optional.empty();
      }
      sides.add(new Side(group, state, before.lineageOf(before.members(group).toList())));
      var held = now.members(group).map(NodeSnapshot::state).distinct().toList();
      states.addAll(held);
      held.stream().filter(state::lacks).forEach(received::add);
    }
    return Optional.of(new Merge(before, now, sides, states.stream().distinct().toList(), received))
        .filter(it ->
            it.isExplainedBySides() && (it.isTie() || received.stream().anyMatch(it::hasAll)));
  }

  /// One state stands for a side if every member either holds it or is only behind it.
  private static Optional<ReplicaState> stateOf(
      List<NodeSnapshot> members, ClusterSnapshot before) {
    var knowledge = before.knowledge();
    return members.stream()
        .max(Comparator.comparing(node -> node.state().version()))
        .filter(newest ->
            members.stream()
                .filter(it -> !it.state().equals(newest.state()))
                .allMatch(it ->
                    it.state().lacks(newest.state())
                        && knowledge.applied(newest).containsAll(knowledge.applied(it))))
        .map(NodeSnapshot::state);
  }

  /// Whether the sides tie or reach one result from different states, and get no update from
  /// elsewhere.
  private boolean isExplainedBySides() {
    var all = updates();
    var hasHistory = now.rule().type().hasHistory();
    var hasOneResult =
        leaders().size() < sides.size() && states.stream().filter(this::hasAll).count() <= 1;
    return (hasOneResult || isTie())
        && states.stream().allMatch(it -> hasHistory ? all.covers(it.history()) : !isAboveAll(it));
  }

  /// Returns the updates that any side had; empty for a state without a history.
  PnCounter updates() {
    return sides.stream()
        .map(it -> it.state().history())
        .reduce(PnCounter.empty(), PnCounter::merge);
  }

  /// Returns the sides that had nothing to learn from any other.
  List<Side> leaders() {
    return sides.stream().filter(side -> hasAll(side.state())).toList();
  }

  /// Whether sides of a versioned counter have reached the highest version by different updates.
  boolean isTie() {
    return leaders().stream().map(Side::updates).distinct().count() > 1;
  }

  private boolean hasAll(ReplicaState state) {
    return sides.stream().noneMatch(side -> state.lacks(side.state()));
  }

  private boolean isAboveAll(ReplicaState state) {
    return sides.stream().allMatch(side -> side.state().lacks(state));
  }

  /// Returns the merged state, which a node has reached by receiving what it lacked. A tie has
  /// none.
  ReplicaState result() {
    return received.stream().filter(this::hasAll).findFirst().orElseThrow();
  }

  /// Whether no node has anything left to learn. After a tie, their values may still differ.
  boolean isComplete() {
    return states.size() == 1 || states.stream().allMatch(this::hasAll);
  }
}
