package hearsay.ui.model.narration.counter;

import hearsay.base.text.Texts;
import hearsay.engine.crdt.Tally;
import hearsay.engine.node.InjectedBug;
import hearsay.journal.event.JournalEvent.FrameDelivered;
import hearsay.journal.event.NodeNames;
import hearsay.journal.merge.MergeTable.Column;
import hearsay.journal.verdict.VersionTie;
import hearsay.ui.model.narration.claim.Claim;
import hearsay.ui.model.narration.claim.Kind;
import hearsay.ui.model.narration.claim.Mentions;
import hearsay.ui.model.narration.claim.UpdateSummary;
import hearsay.ui.model.narration.claim.VerdictText;
import java.math.BigInteger;
import java.util.List;
import java.util.Map;

/// A claim about the counter. [CounterNarrator] decides which ones hold.
public sealed interface CounterClaim extends Claim
    permits Convergence,
        CounterClaim.Invitation,
        CounterClaim.Replicated,
        CounterClaim.TcpServers,
        CounterClaim.Setup,
        CounterClaim.Explained,
        CounterClaim.Total,
        CounterClaim.UnconfirmedLost,
        CounterClaim.Merged,
        CounterClaim.Maxima,
        CounterClaim.Tied,
        CounterClaim.Arrival {
  /// The headline before the first update.
  ///
  /// @param isCrowded whether the nodes are too small to show buttons until pointed at
  record Invitation(boolean isCrowded) implements CounterClaim {
    @Override
    public Kind kind() {
      return Kind.INVITATION;
    }
  }

  record Replicated() implements CounterClaim {}

  /// Like [Replicated], and all `count` nodes are listening on their TCP ports.
  record TcpServers(int count) implements CounterClaim {}

  /// The cluster has an injected bug or, if `bug` is none, uses the versioned counter.
  record Setup(InjectedBug bug) implements CounterClaim {}

  /// The details of the convergence status.
  record Explained(Convergence convergence) implements CounterClaim {}

  /// The updates that should be counted, and those of them that are lost, by node.
  ///
  /// @param isAlone whether no external node can have made updates
  record Total(
      BigInteger increments, BigInteger decrements, Map<String, Tally> lost, boolean isAlone)
      implements CounterClaim {}

  record UnconfirmedLost(Map<String, Tally> updates) implements CounterClaim {}

  /// The sides of a healed partition agree on `value`.
  record Merged(BigInteger value, String wording) implements CounterClaim {
    @Override
    public Kind kind() {
      return Kind.CONVERGED;
    }
  }

  /// The columns of a heal's table in which the sides differed.
  record Maxima(List<Column> terms) implements CounterClaim {}

  /// Several nodes have written the highest version, so no state has won.
  record Tied(VersionTie tie) implements CounterClaim {}

  /// What a delivery did to its receiver, which is still in the resulting state.
  record Arrival(FrameDelivered delivery, UpdateSummary wording) implements CounterClaim {}

  @Override
  default String text() {
    var texts = Texts.of(CounterClaim.class);
    return switch (this) {
      case Convergence convergence -> convergence.wording().text();
      case Invitation(var isCrowded) -> texts.get(isCrowded ? "invite.crowd" : "invite");
      case Replicated() -> texts.get("status.replicated");
      case TcpServers(var count) -> texts.get("status.servers", count);
      case Setup(var bug) ->
          bug == InjectedBug.NONE ? texts.get("rule.versioned") : VerdictText.bugLabel(bug);
      case Explained(var convergence) -> convergence.wording().detail();
      case Total(var up, var down, var lost, var isAlone) ->
          VerdictText.total(up, down, lost, isAlone);
      case UnconfirmedLost(var updates) ->
          texts.get("status.unconfirmed", VerdictText.byNodeText(updates));
      case Merged(_, var wording) -> wording;
      case Maxima(var terms) ->
          texts.get("merge.rule", MergeText.listed(terms.stream().map(Column::formula).toList()));
      case Tied(var tie) ->
          texts.get(
              "merge.tied",
              NodeNames.namesOrCount(tie.writers().keySet(), texts.get("merge.writers")),
              tie.version().toString());
      case Arrival(_, var wording) -> wording.text();
    };
  }

  @Override
  default List<String> nodes() {
    return switch (this) {
      case Convergence convergence -> convergence.concerned();
      case Explained(var convergence) -> convergence.concerned();
      case Total total -> Mentions.listed(total.lost().keySet());
      case UnconfirmedLost(var updates) -> Mentions.listed(updates.keySet());
      case Maxima(var terms) -> MergeText.named(terms.stream().map(Column::owner));
      case Tied(var tie) -> Mentions.named(tie.writers().keySet());
      case Arrival(_, var wording) -> wording.nodes();
      case Invitation _, Replicated _, TcpServers _, Setup _, Merged _ -> List.of();
    };
  }
}
