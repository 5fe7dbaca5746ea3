package hearsay.journal.merge;

import hearsay.journal.sides.Group;
import hearsay.journal.snapshot.ClusterSnapshot;
import hearsay.journal.snapshot.NodeSnapshot;
import hearsay.journal.verdict.PendingTie;
import hearsay.journal.verdict.Settling;
import hearsay.journal.verdict.Verdict;
import java.util.Collections;
import java.util.HashMap;
import java.util.HashSet;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.Optional;
import java.util.Set;
import java.util.stream.Collectors;
import java.util.stream.Stream;

/// The sides that a picture keeps apart: those of a partition, or those that a heal has just
/// joined.
///
/// @param origin the snapshot that gives the sides their members, names and places. It is `now`, or
///   the one before the heal.
/// @param joinedIn the present side that holds each joined side, by the latter's index
public record ShownSides(
    ClusterSnapshot origin, ClusterSnapshot now, Map<Integer, Group> joinedIn) {
  /// Returns the present sides.
  public static ShownSides of(ClusterSnapshot now) {
    return new ShownSides(now, now, Map.of());
  }

  /// Returns the sides of an earlier snapshot, if some of them have been joined since, none has
  /// been divided, and the cluster has the same nodes and shape.
  public static Optional<ShownSides> joined(ClusterSnapshot before, ClusterSnapshot now) {
    if (!before.topology().equals(now.topology())
        || !before.nodes().keySet().equals(now.nodes().keySet())) {
      return Optional.empty();
    }
    var sideOf = new HashMap<String, Integer>();
    before.groups().forEach(it -> it.members().forEach(node -> sideOf.put(node, it.index())));
    var seen = new HashSet<Integer>();
    var joinedIn = new HashMap<Integer, Group>();
    for (var present : now.groups()) {
      var parts =
          present.members().stream().map(sideOf::get).filter(Objects::nonNull).distinct().toList();
      if (parts.isEmpty() || !parts.stream().allMatch(seen::add)) {
        return Optional.empty();
      } else if (parts.size() > 1) {
        parts.forEach(part -> joinedIn.put(part, present));
      }
    }
    return Optional.of(new ShownSides(before, now, joinedIn)).filter(_ -> !joinedIn.isEmpty());
  }

  /// The sides with all their members, including any that have crashed since the heal.
  public List<Group> list() {
    return origin.groups();
  }

  /// The sides with their running members. A side that has none is left out.
  public List<Group> running() {
    return joinedIn.isEmpty()
        ? list()
        : list().stream().map(this::running).filter(it -> !it.members().isEmpty()).toList();
  }

  /// Returns a side with only its running members, which may be none.
  public Group running(Group side) {
    var members = runningNodes(side).map(NodeSnapshot::name).collect(Collectors.toSet());
    return new Group(side.index(), members, Set.of());
  }

  /// Returns the present side that is this one, unless it has been joined or its nodes have
  /// crashed.
  public Optional<Group> stillApart(Group side) {
    return joinedIn.isEmpty()
        ? Optional.of(side)
        : now.groups().stream()
            .filter(it -> !Collections.disjoint(it.members(), side.members()))
            .filter(_ -> !joinedIn.containsKey(side.index()))
            .findAny();
  }

  /// Whether the nodes of two sides, given by their indices, can reach each other again.
  public boolean areJoined(int one, int other) {
    return joinedIn.containsKey(one) && joinedIn.get(one).equals(joinedIn.get(other));
  }

  /// Whether a node still lacks what a joined side had before the heal and can get it, or their
  /// tied states have yet to meet.
  boolean areExchanging() {
    return (joinedIn.values().stream().distinct().anyMatch(this::isExchanging) && !hasGossipEnded())
        || hasPendingTie();
  }

  /// Whether the nodes of joined sides hold different states.
  boolean differ() {
    return joinedIn.values().stream()
        .distinct()
        .anyMatch(it -> runningNodes(it).map(node -> node.state().hash()).distinct().count() > 1);
  }

  /// Whether a tie is pending between updates from before the heal.
  private boolean hasPendingTie() {
    var brought = origin.operations().lineages().acknowledged();
    return !PendingTie.of(now).updates().intersection(brought).isEmpty();
  }

  private boolean isExchanging(Group joined) {
    var held = runningNodes(joined).map(NodeSnapshot::state).toList();
    return list().stream()
        .filter(side -> joined.equals(joinedIn.get(side.index())))
        .flatMap(origin::members)
        .map(NodeSnapshot::state)
        .distinct()
        .anyMatch(brought ->
            held.stream().anyMatch(it -> it.lacks(brought))
                && !held.stream().allMatch(it -> it.lacks(brought)));
  }

  /// Messages and rounds that wait for the user still count as gossip.
  boolean hasGossipEnded() {
    var verdict = Verdict.of(now);
    if (!(verdict instanceof Verdict.Spreading || verdict instanceof Verdict.Partitioned)) {
      return true;
    }
    return now.rounds().isOn()
        ? Settling.isGossipOver(now)
        : !now.isManual() && Settling.isSettled(now);
  }

  private Stream<NodeSnapshot> runningNodes(Group side) {
    return now.members(side).filter(NodeSnapshot::isRunning);
  }
}
