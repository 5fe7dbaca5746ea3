package hearsay.journal.merge;

import hearsay.engine.crdt.PnCounter;
import hearsay.engine.crdt.ReplicaState;
import hearsay.engine.crdt.Tally;
import hearsay.journal.snapshot.ClusterSnapshot;
import hearsay.journal.snapshot.Group;
import hearsay.journal.snapshot.NodeSnapshot;
import java.util.ArrayList;
import java.util.Comparator;
import java.util.List;
import java.util.Optional;

/// Sides that have rejoined, and how far their nodes have merged. Every state here is one that a
/// node has held; nothing is merged on the nodes' behalf.
///
/// @param before the snapshot before the heal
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
  record Side(Group group, ReplicaState state) {}

  /// Returns the merge of the first sides that have rejoined, unless rows would mislead about it.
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
      var state = stateOf(members(group, before), before).orElse(null);
      if (state == null) {
        return Optional.empty();
      }
      sides.add(new Side(group, state));
      var held = members(group, now).stream().map(NodeSnapshot::state).distinct().toList();
      states.addAll(held);
      held.stream().filter(state::lacks).forEach(received::add);
    }
    return Optional.of(new Merge(before, now, sides, states.stream().distinct().toList(), received))
        .filter(Merge::isExplainedBySides);
  }

  private static List<NodeSnapshot> members(Group side, ClusterSnapshot snapshot) {
    return side.members().stream().flatMap(name -> snapshot.node(name).stream()).toList();
  }

  /// One state stands for a side if every member either holds it or is only behind it.
  private static Optional<ReplicaState> stateOf(
      List<NodeSnapshot> members, ClusterSnapshot before) {
    var knowledge = before.knowledge();
    return members.stream()
        .max(Comparator.comparing(node -> node.state().version()))
        .filter(
            newest ->
                members.stream()
                    .filter(it -> !it.state().equals(newest.state()))
                    .allMatch(
                        it ->
                            it.state().lacks(newest.state())
                                && knowledge.applied(newest).containsAll(knowledge.applied(it))))
        .map(NodeSnapshot::state);
  }

  /// Whether the sides have something to merge, reach one result, and get no update from elsewhere.
  private boolean isExplainedBySides() {
    var all = updates();
    var hasHistory = now.rule().type().hasHistory();
    return sides.stream().anyMatch(side -> !hasAll(side.state()))
        && states.stream().filter(this::hasAll).count() <= 1
        && states.stream().allMatch(it -> hasHistory ? all.covers(it.history()) : !isAboveAll(it));
  }

  /// Returns the updates that any side had; empty for a state without a history.
  PnCounter updates() {
    return sides.stream()
        .map(it -> it.state().history())
        .reduce(PnCounter.empty(), PnCounter::merge);
  }

  private boolean hasAll(ReplicaState state) {
    return sides.stream().noneMatch(side -> state.lacks(side.state()));
  }

  private boolean isAboveAll(ReplicaState state) {
    return sides.stream().allMatch(side -> side.state().lacks(state));
  }

  /// Returns the merged state, once a node has reached it by receiving what it lacked.
  Optional<ReplicaState> result() {
    return received.stream().filter(this::hasAll).findFirst();
  }

  boolean isComplete() {
    return states.size() == 1;
  }

  /// Sums the updates of a versioned counter that a side held and no node holds any more. An update
  /// that several sides held counts for the first.
  Tally lost(Side side) {
    var lineages = now.operations().lineages();
    var lost = lineages.lost().intersection(before.lineageOf(members(side.group(), before)));
    for (var earlier : sides.subList(0, sides.indexOf(side))) {
      lost = lost.minus(before.lineageOf(members(earlier.group(), before)));
    }
    return lineages.tally(lost);
  }
}
