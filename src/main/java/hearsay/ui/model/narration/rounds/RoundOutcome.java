package hearsay.ui.model.narration.rounds;

import hearsay.base.text.Texts;
import hearsay.engine.node.gossip.GossipMode;
import hearsay.engine.node.gossip.GossipStyle;
import hearsay.journal.snapshot.ClusterSnapshot;
import hearsay.journal.snapshot.LinkSnapshot;
import hearsay.journal.snapshot.SpreadCurve;
import hearsay.journal.verdict.Settling;
import hearsay.journal.verdict.Verdict;
import hearsay.ui.model.narration.claim.Claim;
import java.util.ArrayList;
import java.util.List;
import java.util.Optional;

/// Finds out how the rounds have ended, for the message bar and for *Why?*.
public final class RoundOutcome {
  private RoundOutcome() {}

  /// Returns the lines for *Why?*: the outcome, if there is one, and the rules of the style. Only
  /// the bar offers a remedy.
  public static List<String> explain(Verdict verdict, ClusterSnapshot now) {
    var texts = Texts.of(RoundOutcome.class);
    var mode = now.rounds().mode();
    var lines = new ArrayList<String>();
    of(verdict, now, /* hidesRemedy= */ true).ifPresent(it -> lines.add(it.text() + "."));
    lines.add(texts.get("why", new RoundClaim.Teaching(Principle.of(mode), mode.fanout()).text()));
    if (mode.stops()) {
      lines.add(texts.get("why.stop", mode.stopAfter()));
    }
    return lines;
  }

  /// Returns the outcome; empty while there is none, or if the verdict's own details say it all.
  static Optional<Claim> of(Verdict verdict, ClusterSnapshot now, boolean hidesRemedy) {
    var rounds = now.rounds();
    if (rounds.isAtLimit() && !rounds.isOpen() && !Settling.isGossipOver(now)) {
      return Optional.of(new RoundClaim.AtLimit());
    }
    if (rounds.mode().stops() && now.running().stream().anyMatch(rounds::isSpreading)) {
      return Optional.empty();
    }
    return switch (verdict) {
      case Verdict.Stalled it when hidesRemedy -> Optional.of(new RoundClaim.Unreached(it));
      case Verdict.Stalled it -> Optional.of(new RoundClaim.LeftBehind(it, remedy(now)));
      case Verdict.Partitioned _ ->
          Claim.when(rounds.mode().stops(), new RoundClaim.StoppedApart());
      case Verdict.Converged it when now.groups().size() == 1 ->
          rounds.curve().flatMap(curve -> reached(curve, it.nodes()));
      case Verdict _ -> Optional.empty();
    };
  }

  /// A pull needs both directions of a link, whereas push–pull can use either.
  private static GossipMode remedy(ClusterSnapshot now) {
    boolean isTwoWay =
        now.links().values().stream()
            .filter(LinkSnapshot::isPassable)
            .allMatch(
                it -> now.link(it.link().reversed()).filter(LinkSnapshot::isPassable).isPresent());
    return now.rounds().mode().withStyle(isTwoWay ? GossipStyle.PULL : GossipStyle.PUSH_PULL);
  }

  /// Finds the round since which all nodes have been up to date, if they were as many as now.
  private static Optional<Claim> reached(SpreadCurve curve, int running) {
    var points = curve.points();
    int round = points.size();
    while (round > 0 && points.get(round - 1).informed() == points.get(round - 1).running()) {
      round--;
    }
    if (round == 0 || round == points.size() || points.get(round).running() != running) {
      return Optional.empty();
    }
    int messages = points.get(round).messages();
    return Claim.when(
        running > 1,
        new RoundClaim.Reached(running, round, messages, curve.last().messages() - messages));
  }
}
