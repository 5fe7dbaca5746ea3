package hearsay.ui.model.narration.rounds;

import hearsay.journal.snapshot.ClusterSnapshot;
import hearsay.journal.snapshot.GossipRounds;
import hearsay.journal.verdict.Settling;
import hearsay.journal.verdict.Verdict;
import hearsay.ui.model.narration.claim.Claim;
import hearsay.ui.model.narration.claim.ClaimKind;
import hearsay.ui.model.narration.claim.DataNarrator;
import hearsay.ui.model.narration.claim.Kind;
import hearsay.ui.model.narration.claim.StatusInput;
import hearsay.ui.model.presentation.Concealed;
import java.util.ArrayList;
import java.util.List;
import java.util.Optional;

/// Finds the [RoundClaim]s that hold at one moment. They replace what the counter's narrator says
/// of single messages and of repair, and leave the rest to it.
public final class RoundNarrator implements DataNarrator {
  private final StatusInput situation;
  private final DataNarrator counter;
  private final ClusterSnapshot now;
  private final GossipRounds rounds;
  private final boolean isOver;
  private final Optional<Claim> line;

  public RoundNarrator(StatusInput situation, DataNarrator counter) {
    this.situation = situation;
    this.counter = counter;
    now = situation.now();
    rounds = now.rounds();
    isOver = Settling.isGossipOver(now);
    line =
        RoundOutcome.of(counter.verdict(), now, situation.audience().hides(Concealed.REMEDY))
            .or(this::course);
  }

  @Override
  public Verdict verdict() {
    return counter.verdict();
  }

  @Override
  public Kind kind() {
    return counter.kind();
  }

  @Override
  public Optional<Claim> claim(ClaimKind topic) {
    return switch (topic) {
      case VERDICT ->
          verdict() instanceof Verdict.Spreading ? Optional.of(progress()) : counter.claim(topic);
      case MERGE ->
          counter.claim(ClaimKind.HEALED).filter(_ -> isOver).flatMap(_ -> counter.claim(topic));
      case SPREAD -> line.filter(_ -> isLineNews());
      case RECONNECTED -> Optional.empty();
      case INTRODUCTION -> counter.claim(topic).flatMap(_ -> teach(Principle.of(rounds.mode())));
      case DETAILS -> line.or(() -> counter.claim(topic));
      default -> counter.claim(topic);
    };
  }

  /// A cut, a crash or a restart keeps the line until the next round, unless it leaves nodes
  /// behind.
  private boolean isLineNews() {
    return rounds.isOpen() || !rounds.calls().isEmpty() || verdict() instanceof Verdict.Stalled;
  }

  private Claim progress() {
    var running = now.running();
    return new RoundClaim.Progress(
        rounds.shownRound(),
        GossipRounds.upToDate(running).size(),
        running.size(),
        Settling.isSettled(now));
  }

  /// Describes rounds that have no outcome of their own. A wrong result matters more than they do.
  private Optional<Claim> course() {
    if (kind().isWrong() && situation.updates().size() > 1 && now.isAgreed()) {
      return counter.claim(ClaimKind.SPREAD); // names the concurrent updates that were lost
    } else if (isOver || isUntouched() || kind().isWrong() || kind() == Kind.UNAVAILABLE) {
      return Optional.empty();
    } else if (needsNext() && rounds.shownRound() == 0) {
      return Optional.of(new RoundClaim.PressNext());
    } else if (!rounds.mode().stops()) {
      return teach(Principle.at(now));
    }
    var holders = now.running().stream().filter(it -> it.state().hasUpdate()).toList();
    int pushing = (int) holders.stream().filter(rounds::isSpreading).count();
    return Optional.of(
        verdict().isConverged() && pushing > 0
            ? new RoundClaim.StillPushing(pushing)
            : new RoundClaim.Mongering(
                rounds.mode().stopAfter(), pushing, holders.size() - pushing));
  }

  private Optional<Claim> teach(Principle principle) {
    return Optional.of(new RoundClaim.Teaching(principle, rounds.mode().fanout()));
  }

  private boolean needsNext() {
    return rounds.isManual() && situation.audience().isFree() && !isOver;
  }

  private boolean isUntouched() {
    return counter.claim(ClaimKind.INVITATION).isPresent();
  }

  @Override
  public List<Claim> totals(Claim shown) {
    var totals = new ArrayList<Claim>();
    if (!isOver && rounds.shownRound() > 0 && !(verdict() instanceof Verdict.Spreading)) {
      totals.add(new RoundClaim.Round(rounds.shownRound()));
    }
    if (needsNext() && !(shown instanceof RoundClaim.PressNext)) {
      totals.add(new RoundClaim.PressNext());
    }
    totals.addAll(counter.totals(shown));
    return totals;
  }
}
