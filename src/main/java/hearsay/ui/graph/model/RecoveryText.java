package hearsay.ui.graph.model;

import hearsay.base.text.Texts;
import hearsay.engine.crdt.CartState;
import hearsay.engine.crdt.CustomCounterState;
import hearsay.engine.crdt.PnCounter;
import hearsay.engine.crdt.Tally;
import hearsay.engine.crdt.VersionedCounter;
import hearsay.engine.node.InjectedBug;
import hearsay.journal.event.NodeNames;
import hearsay.journal.event.StoredText;
import hearsay.journal.snapshot.Environment;
import hearsay.journal.snapshot.NodeSnapshot;
import hearsay.journal.snapshot.PnOperations;

/// The text that describes what a crashed node will recover from its write-ahead log.
final class RecoveryText {
  private static final Texts TEXTS = Texts.of(RecoveryText.class);
  private static final Texts CART = Texts.of(RecoveryText.class, "cart");

  private RecoveryText() {}

  /// Describes what a crashed node will recover; empty for a running node. Only the node's own
  /// acknowledged updates are guaranteed to be in its log. If the early-acknowledgement bug is
  /// injected, even those updates may be missing.
  static String of(NodeSnapshot node, Environment environment) {
    if (!node.isDown() || node.isTraced()) {
      return "";
    }
    if (!environment.isLogged()) {
      return switch (node.state().rule().type()) {
        case PN, VERSIONED -> TEXTS.get("disk.none");
        case CART -> CART.get("disk.none");
        // Its empty state need not have the value 0.
        case CUSTOM_COUNTER -> Texts.of(RecoveryText.class, "rule").get("disk.none");
      };
    }
    if (node.isErased()) {
      return TEXTS.get("disk.erased");
    }
    if (node.isLogDamaged()) {
      return StoredText.translate(node.activity());
    }
    return switch (node.state()) {
      case PnCounter counter -> {
        // Include earlier incarnations, because a fork in an older recording started new ones.
        var own =
            PnOperations.byNode(PnOperations.missing(PnCounter.empty(), counter))
                .getOrDefault(node.actor().name(), Tally.ZERO);
        yield own.equals(Tally.ZERO)
            ? TEXTS.get(node.lost().equals(Tally.ZERO) ? "disk.heard" : "disk.late")
            : environment.bug() == InjectedBug.EARLY_ACK && !node.isDurable()
                ? TEXTS.get("disk.late")
                : TEXTS.get("disk.own", NodeNames.signed(own));
      }
      // The memory may have had a later version, which the node had heard but not yet logged.
      case VersionedCounter _ ->
          node.logTail().isEmpty()
              ? TEXTS.get("disk.heard")
              : TEXTS.get("disk.version", node.logTail().getLast().changed().version().toString());
      case CartState _, CustomCounterState _ -> CART.get("disk.none");
    };
  }
}
