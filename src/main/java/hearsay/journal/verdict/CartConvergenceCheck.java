package hearsay.journal.verdict;

import hearsay.engine.crdt.CartState;
import hearsay.engine.crdt.CounterState;
import hearsay.journal.snapshot.ClusterSnapshot;
import hearsay.journal.snapshot.ExpectedCart;
import hearsay.journal.snapshot.NodeSnapshot;
import hearsay.journal.snapshot.PnOperations;
import java.util.List;

/// The convergence check for carts. Histories spread like PN-counters. Once they are equal, the
/// carts must be equal too, and should be the expected cart.
final class CartConvergenceCheck {
  private CartConvergenceCheck() {}

  static Verdict check(ClusterSnapshot snapshot, List<NodeSnapshot> running) {
    var ofHistories = new PnConvergenceCheck(snapshot, running).check();
    if (ofHistories instanceof Verdict.Spreading
        || ofHistories instanceof Verdict.Partitioned
        || ofHistories instanceof Verdict.Full) {
      return ofHistories;
    }
    if (!snapshot.isAgreed()) {
      return new Verdict.CartDiverged();
    }
    return switch (running.getFirst().state()) {
      case CartState cart -> judge(snapshot, cart, running.size());
      case CounterState _ -> new Verdict.NotChecked(); // an edited recording
    };
  }

  private static Verdict judge(ClusterSnapshot snapshot, CartState cart, int nodes) {
    var expected = ExpectedCart.compare(snapshot, cart);
    if (!expected.isMet()) {
      return new Verdict.CartAnomaly(cart.items(), expected.lost(), expected.cameBack());
    }
    var acknowledged = PnOperations.of(snapshot.operations().acknowledged());
    var lost = snapshot.cartLedger().between(cart.history(), acknowledged);
    return lost.isEmpty()
        ? new Verdict.CartConverged(nodes, cart.items())
        : new Verdict.CartLostWithCrash(cart.items(), lost);
  }
}
