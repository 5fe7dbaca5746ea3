package hearsay.ui.model.narration.custom;

import hearsay.base.text.Detail;
import hearsay.base.text.ProcessNames;
import hearsay.base.text.Texts;
import hearsay.journal.event.JournalEvent.FrameDelivered;
import hearsay.journal.event.NodeNames;
import hearsay.ui.model.narration.claim.Claim;
import hearsay.ui.model.narration.claim.Kind;
import hearsay.ui.model.narration.claim.Mentions;
import hearsay.ui.model.narration.claim.RuleValue;
import hearsay.ui.model.narration.claim.UpdateSummary;
import java.util.List;

/// A claim about a custom rule. It compares what nodes show with the updates that they have seen,
/// and never says how the rule works. [CustomNarrator] decides which ones hold.
public sealed interface CustomClaim extends Claim {
  /// A headline that proves the rule wrong. [RuleAudit] finds it.
  sealed interface Defect extends CustomClaim {
    @Override
    default Kind kind() {
      return switch (this) {
        case Fault _ -> Kind.ANOMALY;
        case AllWrong _, SomeWrong _ -> Kind.WRONG_RESULT;
        case Diverged _ -> Kind.DIVERGED;
      };
    }
  }

  /// The rule failed for this `reason` at these nodes, whose states have not changed since.
  record Fault(List<String> nodes, Detail reason) implements Defect {}

  /// Every running node shows one value, but all acknowledged updates give another.
  record AllWrong(RuleValue shown, RuleValue expected) implements Defect {}

  /// These nodes have seen the same updates, which give a value other than the one shown.
  record SomeWrong(List<String> nodes, RuleValue shown, RuleValue expected) implements Defect {}

  /// Two nodes have seen the same updates but have different states. Their values may be equal.
  record Diverged(String one, RuleValue oneShows, String other, RuleValue otherShows)
      implements Defect {}

  /// The line under a defect.
  record Evidence(Defect defect, UpdateSummary wording) implements CustomClaim {}

  /// What a delivery did to its receiver, which is still in the resulting state.
  ///
  /// @param expected the correct result of the updates that the receiver has then seen
  record Merge(FrameDelivered delivery, RuleValue received, RuleValue expected)
      implements CustomClaim {}

  /// All running nodes show the result of all acknowledged updates.
  record AllRight(int count, RuleValue value) implements CustomClaim {}

  record Replicated(String ruleName) implements CustomClaim {}

  @Override
  default String text() {
    var texts = Texts.of(CustomClaim.class, "rule");
    return switch (this) {
      case Fault(var nodes, _) -> texts.get("fault", Mentions.text(nodes));
      case AllWrong(var shown, var expected) ->
          texts.get(
              shown instanceof RuleValue.Count ? "all.counter" : "all.cart",
              shown.text(),
              expected.text());
      case SomeWrong(var nodes, var shown, var expected) ->
          texts.get("wrong", Mentions.text(nodes), shown.text(), expected.text());
      case Diverged(var one, var oneShows, var other, var otherShows) ->
          oneShows.equals(otherShows)
              ? texts.get("differ.states", one, other)
              : texts.get("differ.values", one, oneShows.text(), other, otherShows.text());
      case Evidence(_, var wording) -> wording.text();
      case Merge(var delivery, var received, var expected) -> {
        var result = RuleValue.shown(delivery.after());
        yield texts.get(
            result.equals(expected) ? "merged" : "merged.wrong",
            delivery.link().to(),
            RuleValue.shown(delivery.before()).text(),
            delivery.link().from(),
            received.text(),
            result.text(),
            expected.text());
      }
      case AllRight(var nodes, var value) ->
          texts.get(value instanceof RuleValue.Count ? "right.counter" : "right.cart", nodes);
      case Replicated(var ruleName) ->
          texts.get("runs", ProcessNames.verbatim(NodeNames.printable(ruleName)));
    };
  }

  @Override
  default List<String> nodes() {
    return switch (this) {
      case Fault(var nodes, _) -> nodes;
      case SomeWrong(var nodes, _, _) -> nodes;
      case Diverged it -> List.of(it.one(), it.other());
      case Evidence it -> it.wording().nodes();
      case Merge it -> List.of(it.delivery().link().to(), it.delivery().link().from());
      case AllWrong _, AllRight _, Replicated _ -> List.of();
    };
  }
}
