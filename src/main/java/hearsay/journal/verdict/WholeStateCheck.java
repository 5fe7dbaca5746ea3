package hearsay.journal.verdict;

import hearsay.base.text.Detail;
import hearsay.engine.crdt.CartState;
import hearsay.engine.crdt.CustomCounterState;
import hearsay.engine.crdt.PnCounter;
import hearsay.engine.crdt.VersionedCounter;
import hearsay.journal.snapshot.ClusterSnapshot;
import hearsay.journal.snapshot.ExpectedCart;
import hearsay.journal.snapshot.NodeSnapshot;
import hearsay.journal.snapshot.PnOperations;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;

/// The convergence check for carts and custom counters. Histories spread like PN-counters. Once
/// they are equal, the states must be equal too, and should show the expected cart or the true
/// total.
final class WholeStateCheck {
  private WholeStateCheck() {}

  static Verdict check(ClusterSnapshot snapshot, List<NodeSnapshot> running) {
    var ofHistories = new PnConvergenceCheck(snapshot, running).check();
    if (ofHistories instanceof Verdict.Spreading) {
      return mergeFailure(snapshot, running).orElse(ofHistories);
    }
    if (ofHistories instanceof Verdict.Partitioned || ofHistories instanceof Verdict.Full) {
      return ofHistories;
    }
    return switch (running.getFirst().state()) {
      case CartState cart ->
          snapshot.isAgreed() ? judge(snapshot, cart, running.size()) : new Verdict.CartDiverged();
      case CustomCounterState counter ->
          snapshot.isAgreed()
              ? judge(counter, ofHistories)
              : new Verdict.CounterDiverged(counter.history().value());
      case PnCounter _, VersionedCounter _ -> new Verdict.NotChecked(); // an edited recording
    };
  }

  /// Finds the nodes that still lack updates which they failed to merge, and which other nodes
  /// have.
  private static Optional<Verdict> mergeFailure(
      ClusterSnapshot snapshot, List<NodeSnapshot> running) {
    var faults = snapshot.environment().ruleFaults();
    if (faults == null) {
      return Optional.empty();
    }
    var available = PnOperations.join(running);
    var reasons = new LinkedHashMap<String, Detail>();
    for (var node : running) {
      var refusal = faults.refusals().get(node.name());
      if (refusal != null
          && available.covers(refusal.history())
          && !node.state().history().covers(refusal.history())) {
        reasons.put(node.name(), refusal.reason());
      }
    }
    return reasons.values().stream()
        .findFirst()
        .map(reason -> new Verdict.MergeFailed(List.copyOf(reasons.keySet()), reason));
  }

  /// If the value is the true total, the verdict on the histories holds for the counter as well.
  private static Verdict judge(CustomCounterState counter, Verdict ofHistories) {
    var total = counter.history().value();
    return counter.value().equals(total)
        ? ofHistories
        : new Verdict.AgreeButWrong(counter.value(), total, Map.of());
  }

  private static Verdict judge(ClusterSnapshot snapshot, CartState cart, int nodes) {
    var expected = ExpectedCart.compare(snapshot, cart);
    if (!expected.isMet()) {
      return new Verdict.CartAnomaly(
          cart.items(), expected.lost(), expected.cameBack(), expected.neverAdded());
    }
    var acknowledged = PnOperations.of(snapshot.operations().acknowledged());
    var lost = snapshot.cartLedger().between(cart.history(), acknowledged);
    return lost.isEmpty()
        ? new Verdict.CartConverged(nodes, cart.items())
        : new Verdict.CartLostWithCrash(cart.items(), lost);
  }
}
