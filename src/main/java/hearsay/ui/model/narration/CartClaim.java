package hearsay.ui.model.narration;

import hearsay.base.text.Texts;
import hearsay.engine.crdt.Item;
import hearsay.engine.crdt.Rule;
import hearsay.engine.crdt.Update;
import hearsay.journal.event.CartNames;
import hearsay.journal.event.JournalEvent.FrameDelivered;
import hearsay.journal.verdict.Verdict;
import hearsay.ui.model.setup.ClusterChoice;
import java.util.List;
import java.util.Set;

/// A claim about a cart. [CartNarrator] decides which ones hold.
public sealed interface CartClaim extends Claim {
  /// The headline that states a verdict.
  record Standing(Verdict verdict, VerdictText wording) implements CartClaim {}

  /// The details of a verdict, such as who has not seen what.
  record Explained(VerdictText wording) implements CartClaim {}

  record Invitation() implements CartClaim {}

  record Replicated() implements CartClaim {}

  record Setup(Rule rule) implements CartClaim {}

  record Expected(Set<Item> items) implements CartClaim {}

  /// Why the running nodes, which agree, show the cart that they do.
  record Outcome(List<CartReason> reasons, String wording) implements CartClaim {}

  /// What a delivery did to its receiver, which is still in the resulting state.
  record Merge(FrameDelivered delivery, List<CartReason> reasons, String wording)
      implements CartClaim {}

  /// The latest update changed nothing at its own node.
  record Ineffective(CartReason.Ignored reason, String wording) implements CartClaim {}

  /// Updates that no running node has seen and no message carries.
  record Lost(List<Update> updates, String wording) implements CartClaim {}

  @Override
  default String text() {
    var texts = Texts.of(CartClaim.class, "cart");
    return switch (this) {
      case Standing(_, var wording) -> wording.text();
      case Explained(var wording) -> wording.detail();
      case Invitation() -> texts.get("invite");
      case Replicated() -> texts.get("replicated");
      case Setup(var rule) -> ClusterChoice.name(rule);
      case Expected(var items) -> texts.get("expected", CartNames.items(items));
      case Outcome(_, var wording) -> wording;
      case Merge(_, _, var wording) -> wording;
      case Ineffective(_, var wording) -> wording;
      case Lost(_, var wording) -> wording;
    };
  }
}
