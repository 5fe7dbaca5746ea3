package hearsay.journal.verdict;

import static hearsay.journal.snapshot.PnOperations.isSame;

import hearsay.engine.crdt.ActorId;
import hearsay.engine.crdt.PnCounter;
import hearsay.engine.crdt.Tally;
import hearsay.engine.node.ActorLimit;
import hearsay.journal.sides.Group;
import hearsay.journal.snapshot.ClusterSnapshot;
import hearsay.journal.snapshot.NodeSnapshot;
import hearsay.journal.snapshot.PnOperations;
import java.util.BitSet;
import java.util.HashMap;
import java.util.List;
import java.util.Map;

/// The convergence check for PN-counters. Each replica must equal the merge of all replicas, and
/// that merge must include every acknowledged operation.
final class PnConvergenceCheck {

  private final ClusterSnapshot snapshot;
  private final List<NodeSnapshot> running;
  private final Lag lag;

  /// The merged state of all running nodes.
  private final PnCounter total;

  PnConvergenceCheck(ClusterSnapshot snapshot, List<NodeSnapshot> running) {
    this.snapshot = snapshot;
    this.running = running;
    this.lag = Lag.of(snapshot, running);
    this.total = lag.merged();
  }

  Verdict check() {
    return running.stream().allMatch(node -> isSame(node.state().history(), total))
        ? checkAgreement()
        : checkDifference();
  }

  private Verdict checkAgreement() {
    var acknowledged = snapshot.operations().acknowledged();
    var missing = PnOperations.missing(total, acknowledged);
    if (missing.isEmpty()) {
      return new Verdict.Converged(running.size(), total.value());
    }
    if (!PnOperations.missing(total, PnOperations.inFlight(snapshot)).isEmpty()) {
      return lag.spreading();
    }
    var keepers =
        snapshot.external().holders().stream()
            .filter(MissingOperations.aheadOf(total, missing.keySet()))
            .toList();
    if (!keepers.isEmpty()) {
      return PartitionAnalysis.heldByExternal(keepers, snapshot);
    }
    var held = heldByCrashed(missing);
    var lost = PnOperations.lost(snapshot);
    return held.isEmpty()
        ? classifyLosses(lost)
        : new Verdict.HeldOnlyByCrashed(held, PnOperations.byNode(lost));
  }

  /// Attributes lost operations to amnesia if their replica ID is still in use, or else to a crash.
  private Verdict classifyLosses(Map<ActorId, Tally> lost) {
    var forgotten = new HashMap<>(lost);
    forgotten.keySet().retainAll(running.stream().map(NodeSnapshot::actor).toList());
    var others = new HashMap<>(lost);
    others.keySet().removeAll(forgotten.keySet());
    return forgotten.isEmpty()
        ? new Verdict.LostWithCrash(PnOperations.byNode(others))
        : new Verdict.LostToAmnesia(PnOperations.byNode(forgotten), PnOperations.byNode(others));
  }

  private Verdict checkDifference() {
    if (snapshot.groups().size() > 1) {
      var held =
          snapshot.groups().stream().map(group -> PnOperations.join(members(group))).toList();
      var cut = new PartitionAnalysis(snapshot, groups -> isSame(joined(held, groups), total));
      if (cut.isCut()) {
        return cut.verdict(
            (one, others) -> PnOperations.countMissing(held.get(one), joined(held, others)));
      }
    }
    var full =
        running.stream()
            .filter(node -> node.state().history().size() >= ActorLimit.MAX_ACTORS)
            .map(NodeSnapshot::name)
            .toList();
    return full.isEmpty() ? lag.spreading() : new Verdict.Full(full);
  }

  private List<NodeSnapshot> members(Group group) {
    return running.stream().filter(node -> group.members().contains(node.name())).toList();
  }

  private static PnCounter joined(List<PnCounter> held, BitSet groups) {
    return groups.stream().mapToObj(held::get).reduce(PnCounter.empty(), PnCounter::merge);
  }

  /// Attributes each replica's missing operations to the crashed node whose log contains more of
  /// those operations than any other. In a tie, the node that acknowledged them is chosen.
  private Map<String, Tally> heldByCrashed(Map<ActorId, Tally> missing) {
    var held = new HashMap<String, Tally>();
    var crashed = snapshot.recoverable();
    for (var actor : missing.keySet()) {
      var best = Tally.ZERO;
      var holder = "";
      for (var node : crashed) {
        var more = PnOperations.minus(node.state().history().tally(actor), total.tally(actor));
        boolean isOwn = node.name().equals(actor.name()) && size(more) == size(best);
        if (size(more) > size(best) || (isOwn && size(more) > 0)) {
          best = more;
          holder = node.name();
        }
      }
      if (!holder.isEmpty()) {
        held.merge(holder, best, PnOperations::plus);
      }
    }
    return held;
  }

  private static long size(Tally tally) {
    return tally.increments() + tally.decrements();
  }
}
