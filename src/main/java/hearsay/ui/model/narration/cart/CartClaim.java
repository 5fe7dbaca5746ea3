package hearsay.ui.model.narration.cart;

import hearsay.base.text.Texts;
import hearsay.engine.crdt.Item;
import hearsay.engine.crdt.Rule;
import hearsay.engine.crdt.Update;
import hearsay.journal.event.CartNames;
import hearsay.journal.event.JournalEvent.FrameDelivered;
import hearsay.journal.verdict.Verdict;
import hearsay.ui.model.narration.claim.Claim;
import hearsay.ui.model.narration.claim.Kind;
import hearsay.ui.model.narration.claim.Mentions;
import hearsay.ui.model.narration.claim.VerdictText;
import hearsay.ui.model.setup.ClusterChoice;
import java.util.List;
import java.util.Set;
import java.util.stream.Stream;

/// A claim about a cart. [CartNarrator] decides which ones hold.
public sealed interface CartClaim extends Claim {
  /// The headline that states a verdict.
  record Standing(Verdict verdict, VerdictText wording, List<String> nodes) implements CartClaim {
    @Override
    public Kind kind() {
      return wording.kind();
    }
  }

  /// The details of a verdict, such as who has not seen what.
  record Explained(VerdictText wording, List<String> nodes) implements CartClaim {}

  record Invitation() implements CartClaim {
    @Override
    public Kind kind() {
      return Kind.INVITATION;
    }
  }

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
      case Standing(_, var wording, _) -> wording.text();
      case Explained(var wording, _) -> wording.detail();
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

  @Override
  default List<String> nodes() {
    return switch (this) {
      case Standing(_, _, var nodes) -> nodes;
      case Explained(_, var nodes) -> nodes;
      case Outcome(var reasons, _) -> Mentions.all(reasons.stream().map(CartReason::nodes));
      case Merge(var delivery, var reasons, _) ->
          Mentions.all(
              Stream.concat(
                  Stream.of(List.of(delivery.link().to())),
                  reasons.stream().map(CartReason::nodes)));
      case Ineffective(var reason, _) -> reason.nodes();
      case Lost(var updates, _) -> Mentions.origins(updates);
      case Invitation _, Replicated _, Setup _, Expected _ -> List.of();
    };
  }
}
