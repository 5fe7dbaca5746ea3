package hearsay.ui.model.narration.rounds;

import hearsay.base.text.Texts;
import hearsay.engine.node.gossip.GossipMode;
import hearsay.journal.snapshot.GossipRounds;
import hearsay.journal.text.GossipText;
import hearsay.journal.verdict.Verdict;
import hearsay.ui.model.narration.claim.Claim;
import hearsay.ui.model.narration.claim.Kind;
import java.util.Locale;

/// A claim about gossip in rounds. [RoundNarrator] decides which ones hold.
public sealed interface RoundClaim extends Claim {
  /// The headline while an update spreads. Before its first round, `round` is 0.
  ///
  /// @param isWaiting whether nothing moves until the user acts
  record Progress(int round, int upToDate, int running, boolean isWaiting) implements RoundClaim {
    @Override
    public Kind kind() {
      return isWaiting ? Kind.AWAITING_USER : Kind.IN_PROGRESS;
    }
  }

  /// The round, for when the headline says something else.
  record Round(int number) implements RoundClaim {}

  /// The reminder that rounds wait for *Next*.
  record PressNext() implements RoundClaim {}

  record Teaching(Principle principle, int fanout) implements RoundClaim {}

  /// The nodes that hold an update, under rumour mongering.
  record Mongering(int stopAfter, int pushing, int stopped) implements RoundClaim {}

  /// All running nodes are up to date, but some have not stopped.
  record StillPushing(int pushing) implements RoundClaim {}

  /// How the rounds have ended.
  sealed interface Outcome extends RoundClaim {}

  /// What it took until all running nodes were up to date.
  ///
  /// @param later the messages of the rounds since then
  record Reached(int running, int rounds, int messages, int later) implements Outcome {}

  /// Why nodes stay behind, and the mode that would bring them all up to date.
  record LeftBehind(Verdict.Stalled verdict, GossipMode remedy) implements Outcome {}

  /// Why nodes stay behind, for a student who must find the remedy.
  record Unreached(Verdict.Stalled verdict) implements Outcome {}

  /// The rumour has died out during a partition.
  record StoppedApart() implements Outcome {}

  /// The gossip is not over after [GossipRounds#MAX_PER_STEP] rounds.
  record AtLimit() implements Outcome {}

  @Override
  default String text() {
    var texts = Texts.of(RoundClaim.class);
    return switch (this) {
      case Progress(int round, int upToDate, int running, _) ->
          texts.get(round == 0 ? "progress.before" : "progress", round, upToDate, running);
      case Round(int number) -> GossipText.round(number);
      case PressNext() -> texts.get("next");
      case Teaching(var principle, int fanout) ->
          texts.get("principle." + principle.name().toLowerCase(Locale.ROOT), fanout, fanout + 1);
      case Mongering(int stopAfter, int pushing, int stopped) ->
          texts.get("mongering", stopAfter, pushing, stopped);
      case StillPushing(int pushing) -> texts.get("pushing", pushing);
      case Reached(int running, int rounds, int messages, int later) -> {
        var text = texts.get("reached", running, rounds, messages);
        yield later == 0 ? text : texts.get("reached.later", text, later);
      }
      case LeftBehind(Verdict.Stalled(int behind, int nodes, boolean hasDiedOut), var remedy) ->
          texts.get(
              hasDiedOut ? "residue" : "one_way",
              GossipText.of(remedy.style()),
              100.0 * behind / nodes);
      case Unreached(Verdict.Stalled(int behind, int nodes, boolean hasDiedOut)) ->
          texts.get(hasDiedOut ? "residue.only" : "one_way.only", 100.0 * behind / nodes);
      case StoppedApart() -> texts.get("apart");
      case AtLimit() -> texts.get("limit", GossipRounds.MAX_PER_STEP);
    };
  }
}
