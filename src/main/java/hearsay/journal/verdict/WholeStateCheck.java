package hearsay.journal.verdict;

import hearsay.base.text.Detail;
import hearsay.engine.crdt.CartState;
import hearsay.engine.crdt.CustomCounterState;
import hearsay.engine.crdt.PnCounter;
import hearsay.engine.crdt.VersionedCounter;
import hearsay.engine.crdt.WholeState;
import hearsay.journal.snapshot.ClusterSnapshot;
import hearsay.journal.snapshot.ExpectedCart;
import hearsay.journal.snapshot.NodeSnapshot;
import hearsay.journal.snapshot.PnOperations;
import java.util.Collections;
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
    if (ofHistories instanceof Verdict.Spreading(int informed, int nodes)) {
      return mergeFailure(snapshot, running)
          .orElseGet(() -> new Verdict.Spreading(upToDate(snapshot, running, informed), nodes));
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

  /// Counts the nodes whose state is the one that all updates lead to. A node that lacks only the
  /// history of a write that changed nothing is among them, unless the rule is custom and so may be
  /// wrong.
  private static int upToDate(ClusterSnapshot snapshot, List<NodeSnapshot> running, int informed) {
    var all = PnOperations.join(running);
    if (snapshot.rule().isCustom() || !all.covers(PnOperations.inFlight(snapshot))) {
      return informed;
    }
    var payloads = running.stream().map(WholeStateCheck::payload).toList();
    return payloads.stream().distinct().count() == 1
        ? running.size()
        : running.stream()
            .filter(node -> node.state().history().covers(all))
            .findFirst()
            .map(node -> Math.max(informed, Collections.frequency(payloads, payload(node))))
            .orElse(0);
  }

  private static String payload(NodeSnapshot node) {
    return switch (node.state()) {
      case WholeState state -> state.payload();
      case PnCounter _, VersionedCounter _ -> ""; // an edited recording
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
