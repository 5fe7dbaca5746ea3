package hearsay.journal.verdict;

import hearsay.engine.crdt.Tally;
import hearsay.journal.event.Lineages;
import hearsay.journal.event.OperationSet;
import hearsay.journal.sides.Group;
import hearsay.journal.snapshot.ClusterSnapshot;
import hearsay.journal.snapshot.LinkSnapshot;
import hearsay.journal.snapshot.NodeSnapshot;
import java.util.Comparator;
import java.util.HashMap;
import java.util.HashSet;
import java.util.List;
import java.util.Map;

/// The updates of a versioned counter whose states have the same version, and are about to meet.
///
/// The outcome of a tie is certain as soon as its nodes can reach each other, and lessons and
/// checks judge it then. A view waits until a message with each state has reached a node with the
/// other. In manual mode and in rounds, no such message need ever be sent, so no tie is pending.
public record PendingTie(OperationSet updates) {
  private static final PendingTie NONE = new PendingTie(OperationSet.EMPTY);

  public static PendingTie of(ClusterSnapshot now) {
    if (now.rule().type().hasHistory() || !now.runsAntiEntropy()) {
      return NONE;
    }
    return new PendingTie(
        now.groups().stream()
            .map(side -> pendingOn(side, now))
            .reduce(OperationSet.EMPTY, OperationSet::union));
  }

  /// Whether messages have begun or ended a pending tie, which they can without changing any node.
  @SuppressWarnings("ReferenceEquality") // snapshots share unchanged parts; equals is too slow
  public static boolean differs(ClusterSnapshot before, ClusterSnapshot after) {
    return before.operations().lineages() != after.operations().lineages()
        && !of(before).equals(of(after));
  }

  public boolean exists() {
    return !updates.isEmpty();
  }

  /// Returns the lost updates that do not depend on this tie.
  public OperationSet lostApart(Lineages lineages) {
    return lineages.lost().minus(updates);
  }

  /// Counts those of a node's lost updates that do not depend on this tie.
  public Tally lostApart(Lineages lineages, String node) {
    return lineages.countByOrigin(lostApart(lineages)).getOrDefault(node, Tally.ZERO);
  }

  private static OperationSet pendingOn(Group side, ClusterSnapshot now) {
    var lineages = now.operations().lineages();
    var nodes = now.members(side).toList();
    var held = highest(nodes, lineages);
    var tied = new HashSet<>(held.values());
    if (tied.size() < 2) {
      return OperationSet.EMPTY;
    }
    // For each state, the updates of which its nodes have heard.
    var heard = new HashMap<OperationSet, OperationSet>();
    held.forEach((node, own) -> heard.merge(own, lineages.heardOf(node), OperationSet::union));
    var isOnItsWay = held.size() < nodes.size() && !haveAnyMet(heard);
    if (!isOnItsWay && now.links().values().stream().noneMatch(it -> joins(it, held, heard, now))) {
      return OperationSet.EMPTY;
    }
    var shared = tied.stream().reduce(OperationSet::intersection).orElseThrow();
    return tied.stream().reduce(OperationSet.EMPTY, OperationSet::union).minus(shared);
  }

  /// Returns the updates with which each node at the highest version has reached it.
  private static Map<String, OperationSet> highest(List<NodeSnapshot> nodes, Lineages lineages) {
    var top = nodes.stream().map(it -> it.state().version()).max(Comparator.naturalOrder());
    var held = new HashMap<String, OperationSet>();
    for (var node : nodes) {
      var updates = lineages.firstHeldBy(node.name());
      if (top.orElseThrow().equals(node.state().version()) && !updates.isEmpty()) {
        held.put(node.name(), updates);
      }
    }
    return held;
  }

  private static boolean haveAnyMet(Map<OperationSet, OperationSet> heard) {
    var lasts = heard.keySet().stream().map(OperationSet::last).toList();
    return heard.entrySet().stream()
        .anyMatch(it ->
            lasts.stream()
                .anyMatch(last -> last != it.getKey().last() && it.getValue().contains(last)));
  }

  /// Whether the next message on a link makes two states meet for the first time.
  private static boolean joins(
      LinkSnapshot way,
      Map<String, OperationSet> held,
      Map<OperationSet, OperationSet> heard,
      ClusterSnapshot now) {
    var sent = held.get(way.link().from());
    var own = held.get(way.link().to());
    return sent != null
        && own != null
        && way.isPassable()
        && sent.last() != own.last()
        && !heard.getOrDefault(own, own).contains(sent.last())
        && now.operations().lineages().causalPastOf(way.link().from()).contains(sent.last());
  }
}
