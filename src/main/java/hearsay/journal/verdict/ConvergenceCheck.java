package hearsay.journal.verdict;

import hearsay.engine.crdt.Tally;
import hearsay.journal.snapshot.Broadcasts;
import hearsay.journal.snapshot.ClusterSnapshot;
import hearsay.journal.snapshot.GossipRounds;
import hearsay.journal.snapshot.NodeSnapshot;
import hearsay.journal.snapshot.PnOperations;
import java.util.Collections;
import java.util.HashMap;
import java.util.HashSet;
import java.util.List;
import java.util.Map;
import java.util.Optional;

/// The check that all replicas agree and include every acknowledged operation. The result also
/// takes injected bugs and failed nodes into account.
final class ConvergenceCheck {
  private ConvergenceCheck() {}

  static Verdict check(ClusterSnapshot snapshot) {
    if (snapshot.isTraced()) {
      return new Verdict.NotChecked();
    }
    var verdict = checkRunning(snapshot);
    boolean isCatchingUp = verdict instanceof Verdict.Spreading && !snapshot.isDiscoveryDown();
    if (!isCatchingUp && differsOnlyInNewcomers(snapshot)) {
      return new Verdict.AwaitingPeers(snapshot.awaitingPeers());
    }
    if (verdict instanceof Verdict.Spreading(_, int nodes)
        && snapshot.rounds().isOn()
        && Settling.isGossipOver(snapshot)) {
      int behind = nodes - GossipRounds.upToDate(snapshot.running()).size();
      return new Verdict.Stalled(behind, nodes, snapshot.rounds().mode().stops());
    }
    var failed = snapshot.failed().stream().map(NodeSnapshot::name).toList();
    return failed.isEmpty() ? verdict : withFailedNodes(verdict, failed);
  }

  /// Versioned counters with equal states may still hold different updates.
  private static boolean differsOnlyInNewcomers(ClusterSnapshot snapshot) {
    if (snapshot.awaitingPeers().isEmpty()) {
      return false;
    }
    var all = new HashSet<List<Object>>();
    var linked = new HashSet<List<Object>>();
    for (var node : snapshot.running()) {
      var held = List.<Object>of(node.state().hash(), snapshot.lineageOf(List.of(node)));
      all.add(held);
      if (!snapshot.awaitsPeers(node.name())) {
        linked.add(held);
      }
    }
    return linked.size() <= 1 && all.size() > 1;
  }

  private static Verdict checkRunning(ClusterSnapshot snapshot) {
    var running = snapshot.running();
    if (running.isEmpty()) {
      return new Verdict.NoneRunning();
    }
    return switch (snapshot.rule().type()) {
      case PN ->
          snapshot
              .broadcasts()
              .flatMap(it -> miscounted(it, running))
              .orElseGet(() -> checkPn(snapshot, running));
      case VERSIONED -> new VersionedConvergenceCheck(snapshot, running).check();
      case CART, CUSTOM_COUNTER -> WholeStateCheck.check(snapshot, running);
    };
  }

  private static Optional<Verdict> miscounted(Broadcasts broadcasts, List<NodeSnapshot> running) {
    var repeated = new HashMap<String, Tally>();
    var missed = new HashMap<String, Tally>();
    for (var node : running) {
      broadcasts
          .repeated(node)
          .forEach(it -> repeated.merge(node.name(), it.tally(), PnOperations::plus));
      broadcasts
          .missed(node)
          .forEach(it -> missed.merge(node.name(), it.tally(), PnOperations::plus));
    }
    return repeated.isEmpty() && missed.isEmpty()
        ? Optional.empty()
        : Optional.of(new Verdict.Miscounted(repeated, missed));
  }

  private static Verdict checkPn(ClusterSnapshot snapshot, List<NodeSnapshot> running) {
    var withoutBug = new PnConvergenceCheck(snapshot, running).check();
    return switch (snapshot.environment().bug()) {
      case NONE, AMNESIA -> withoutBug;
      case ADDITION, SUMS, CLOCK, SILENCE, EARLY_ACK ->
          new InjectedBugConvergenceCheck(snapshot, running, withoutBug).check();
    };
  }

  private static Verdict withFailedNodes(Verdict verdict, List<String> failed) {
    return switch (verdict) {
      case Verdict.Converged _, Verdict.CartConverged _, Verdict.CartLostWithCrash _ ->
          new Verdict.StoppedByError(failed, Map.of(), Map.of());
      case Verdict.HeldOnlyByCrashed(var held, var lost)
          when !Collections.disjoint(held.keySet(), failed) ->
          new Verdict.StoppedByError(failed, held, lost);
      case Verdict.LostWithCrash(var lost) when !Collections.disjoint(lost.keySet(), failed) ->
          new Verdict.StoppedByError(failed, Map.of(), lost);
      case Verdict.AgreeWithExternal(var value, var acknowledged, _) ->
          new Verdict.AgreeWithExternal(value, acknowledged, failed);
      case Verdict.NoneRunning _ -> new Verdict.NoneRunning(failed);
      case Verdict worse -> worse;
    };
  }
}
