package hearsay.journal.verdict;

import hearsay.engine.crdt.Tally;
import hearsay.engine.crdt.VersionedCounter;
import hearsay.journal.event.Lineages;
import hearsay.journal.event.OperationSet;
import hearsay.journal.sides.Group;
import hearsay.journal.snapshot.ClusterSnapshot;
import hearsay.journal.snapshot.LostUpdates;
import hearsay.journal.snapshot.NodeSnapshot;
import java.math.BigInteger;
import java.util.BitSet;
import java.util.Collections;
import java.util.Comparator;
import java.util.HashMap;
import java.util.HashSet;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.stream.Collectors;

/// The convergence check for the versioned counter, where the highest version wins. [LostUpdates]
/// determines which operations are lost.
final class VersionedConvergenceCheck {
  private final ClusterSnapshot snapshot;
  private final List<NodeSnapshot> running;
  private final Lineages lineages;

  /// The distinct states with the highest version. There can be several after concurrent
  /// operations.
  private final Set<VersionedCounter> top;

  VersionedConvergenceCheck(ClusterSnapshot snapshot, List<NodeSnapshot> running) {
    this.snapshot = snapshot;
    this.running = running;
    this.lineages = snapshot.operations().lineages();
    this.top = top(running);
  }

  Verdict check() {
    int heard = (int) running.stream().filter(this::isAtTop).count();
    if (isHigherInFlight()) {
      return spreading();
    }
    return top.size() == 1 && heard == running.size() ? checkAgreement() : checkDifference();
  }

  private Verdict checkAgreement() {
    if (!lineages.onlyInFlight().isEmpty()) {
      return spreading();
    }
    var groups = snapshot.groups();
    if (LostUpdates.haveDifferentOperations(groups, lineages)) {
      return cutOff(new PartitionAnalysis(snapshot, heard -> heard.cardinality() == groups.size()));
    }
    var missing = lineages.acknowledged().minus(lineages.heldBy(running.getFirst().name()));
    var keepers =
        snapshot.external().holders().stream()
            .filter(node -> LostUpdates.isAhead(node, running))
            .filter(node -> !missing.intersection(lineages.heldBy(node.name())).isEmpty())
            .toList();
    if (!keepers.isEmpty()) {
      return PartitionAnalysis.heldByExternal(keepers, snapshot);
    }
    var value = top.iterator().next().value();
    var acknowledged = snapshot.operations().value();
    var held = heldByCrashed(missing);
    if (!held.isEmpty()) {
      return new Verdict.HeldOnlyByCrashed(held, lineages.lostByNode());
    }
    // Check both: the sum can be right by chance, and external lineages are only estimates.
    if (lineages.lost().isEmpty() && value.equals(acknowledged)) {
      return new Verdict.Converged(running.size(), value);
    }
    return hasExternalOperations()
        ? new Verdict.AgreeWithExternal(value, acknowledged)
        : new Verdict.AgreeButWrong(value, acknowledged, lineages.lostByNode());
  }

  /// Whether the agreed state includes operations of external nodes. Each operation adds one to the
  /// version, so without external operations the version equals the number of known operations.
  private boolean hasExternalOperations() {
    var held = lineages.heldBy(running.getFirst().name());
    var version = top.iterator().next().version();
    return lineages.hasExternal() && !version.equals(BigInteger.valueOf(held.size()));
  }

  private Verdict checkDifference() {
    var groups = snapshot.groups();
    var topGroups = new BitSet();
    for (int place = 0; place < groups.size(); place++) {
      topGroups.set(place, snapshot.members(groups.get(place)).anyMatch(this::isAtTop));
    }
    if (top.size() > 1 && isColliding(groups)) {
      return stuck();
    }
    if (groups.size() > 1) {
      var cut = new PartitionAnalysis(snapshot, sources -> isReachableFromTop(sources, topGroups));
      if (cut.isCut()) {
        return cutOff(cut);
      }
    }
    return top.size() > 1 ? stuck() : spreading();
  }

  private Verdict spreading() {
    return Lag.of(snapshot, running).spreading();
  }

  private boolean isReachableFromTop(BitSet sources, BitSet topGroups) {
    if (top.size() == 1) {
      return sources.intersects(topGroups);
    }
    var unreachable = (BitSet) topGroups.clone();
    unreachable.andNot(sources);
    return unreachable.isEmpty();
  }

  private Verdict.Stuck stuck() {
    var counters = top.stream().map(VersionedCounter::value).sorted().toList();
    return new Verdict.Stuck(top.iterator().next().version(), counters);
  }

  /// Whether two nodes have the highest version but different values, and one can reach the other.
  private boolean isColliding(List<Group> groups) {
    var statesOf = new HashMap<Integer, Set<VersionedCounter>>();
    for (var group : groups) {
      var states = snapshot.members(group).map(VersionedConvergenceCheck::stateOf);
      statesOf.put(group.index(), states.filter(top::contains).collect(Collectors.toSet()));
    }
    for (var group : groups) {
      var met = new HashSet<>(statesOf.getOrDefault(group.index(), Set.of()));
      boolean isAtTop = !met.isEmpty();
      group.reachableFrom().forEach(index -> met.addAll(statesOf.getOrDefault(index, Set.of())));
      if (isAtTop && met.size() > 1) {
        return true;
      }
    }
    return false;
  }

  private boolean isAtTop(NodeSnapshot node) {
    return top.contains(stateOf(node));
  }

  private Verdict cutOff(PartitionAnalysis cut) {
    var held =
        snapshot.groups().stream().map(group -> LostUpdates.heldBy(group, lineages)).toList();
    return cut.verdict((one, others) ->
        others.stream()
            .mapToObj(held::get)
            .reduce(OperationSet.EMPTY, OperationSet::union)
            .minus(held.get(one))
            .size());
  }

  private boolean isHigherInFlight() {
    var highest = top.iterator().next();
    return snapshot.flights().values().stream()
        .anyMatch(
            flight -> LostUpdates.isAbove(flight.message(), highest) && snapshot.canArrive(flight));
  }

  private Map<String, Tally> heldByCrashed(OperationSet missing) {
    var rest = missing;
    var held = new HashMap<String, Tally>();
    for (var node : snapshot.recoverable()) {
      var its = rest.intersection(lineages.heldBy(node.name()));
      if (!its.isEmpty()) {
        held.put(node.name(), lineages.tally(its));
        rest = rest.minus(its);
      }
    }
    return held;
  }

  private static VersionedCounter stateOf(NodeSnapshot node) {
    return node.state() instanceof VersionedCounter state ? state : VersionedCounter.ZERO;
  }

  private static Set<VersionedCounter> top(List<NodeSnapshot> running) {
    var states = running.stream().map(VersionedConvergenceCheck::stateOf).toList();
    var highest = Collections.max(states, Comparator.comparing(VersionedCounter::version));
    return states.stream().filter(state -> !state.adopts(highest)).collect(Collectors.toSet());
  }
}
