package hearsay.ui.model.narration.counter;

import hearsay.base.text.Phrase;
import hearsay.base.text.Texts;
import hearsay.engine.node.InjectedBug;
import hearsay.journal.description.Replicas;
import hearsay.journal.event.JournalEvent.NodeStarted;
import hearsay.journal.merge.MergeTable.Column;
import hearsay.journal.snapshot.ClusterSnapshot;
import hearsay.journal.snapshot.PnOperations;
import hearsay.journal.verdict.Verdict;
import hearsay.journal.verdict.VersionTie;
import hearsay.ui.model.narration.claim.Claim;
import hearsay.ui.model.narration.claim.ClaimKind;
import hearsay.ui.model.narration.claim.ClusterClaim;
import hearsay.ui.model.narration.claim.DataNarrator;
import hearsay.ui.model.narration.claim.RuleValue;
import hearsay.ui.model.narration.claim.StatusInput;
import hearsay.ui.model.narration.claim.UpdateSummary;
import hearsay.ui.model.narration.manual.ManualAnomalies;
import hearsay.ui.model.narration.spread.SpreadNarrator;
import java.util.List;
import java.util.Optional;
import java.util.stream.Stream;

/// Finds the [CounterClaim]s that hold at one moment.
public final class CounterNarrator implements DataNarrator {
  private static final Texts TEXTS = Texts.of(CounterNarrator.class);

  /// The largest cluster whose nodes all have a + button in a window of the usual size.
  private static final int MAX_WITH_BUTTONS = 12;

  private final StatusInput situation;
  private final ClusterSnapshot now;
  private final Convergence convergence;
  private final Optional<Claim> merged;

  public CounterNarrator(StatusInput situation) {
    this.situation = situation;
    now = situation.now();
    var canCatchUp = now.rule().hasAntiEntropy() && !now.rounds().isOn();
    convergence =
        Convergence.of(now, situation.recovery())
            .withJoining(canCatchUp ? situation.recent().joining(now) : List.of());
    merged =
        situation
            .recovery()
            .table()
            .flatMap(table -> MergeText.headline(table, now))
            .map(text ->
                new CounterClaim.Merged(RuleValue.number(now.running().getFirst().state()), text));
  }

  @Override
  public Verdict verdict() {
    return convergence.verdict();
  }

  @Override
  public Optional<Claim> claim(ClaimKind topic) {
    return switch (topic) {
      case STEP_ANOMALY -> situation.step().flatMap(step -> ManualAnomalies.ofCounter(step, now));
      case INVITATION ->
          Claim.when(
              isUntouched(), new CounterClaim.Invitation(now.nodes().size() > MAX_WITH_BUTTONS));
      case HEALED -> merged;
      case VERDICT -> Optional.of(convergence);
      case UNCONFIRMED_LOSS -> situation.down().flatMap(it -> unconfirmedLostWith(it.last()));
      case MERGE -> merging();
      case SPREAD -> SpreadNarrator.claim(situation, this::spread);
      case NODE_CHANGE ->
          situation.restart().map(it -> new ClusterClaim.Restarted(it.node(), restartText(it)));
      case RECONNECTED -> Optional.of(new ClusterClaim.Reconnected());
      case INTRODUCTION -> Claim.when(bug().isEmpty(), introduction());
      case DETAILS -> Optional.of(new CounterClaim.Explained(convergence));
      case SETUP ->
          now.rule().type().hasHistory()
              ? bug()
              : Optional.of(new CounterClaim.Setup(InjectedBug.NONE));
      case DELIVERY -> delivered();
      case LOSS -> Claim.when(!convergence.total().lost().isEmpty(), convergence.total());
      default -> Optional.empty();
    };
  }

  /// Explains the ports on the cards while the user is invited to begin.
  private Claim introduction() {
    var audience = situation.audience();
    int count = now.nodes().size();
    var areServers = audience.isFree() && audience.hasTcpServers() && now.running().size() == count;
    return areServers && count > 1
        ? new CounterClaim.TcpServers(count)
        : new CounterClaim.Replicated();
  }

  private boolean isUntouched() {
    return now.operations().increments().add(now.operations().decrements()).signum() == 0
        && now.running().stream().allMatch(node -> node.state().version().signum() == 0);
  }

  /// The arithmetic of the merge after a healed partition, or else that of a recent delivery. A tie
  /// of versions comes first, because no delivery shows it.
  private Optional<Claim> merging() {
    var hasEntries = now.rule().type().hasHistory();
    var tie = VersionTie.of(now).filter(_ -> situation.recent().nodeChange().isEmpty());
    if (tie.isPresent()) {
      return tie.map(CounterClaim.Tied::new);
    }
    if (merged.isPresent() && situation.recent().nodeChange().isEmpty()) {
      return hasEntries
          ? situation
              .recovery()
              .table()
              .map(table -> table.columns().stream().filter(Column::differs).toList())
              .filter(terms -> !terms.isEmpty())
              .map(CounterClaim.Maxima::new)
          : delivered().or(() -> merged);
    }
    // The outcome of concurrent updates matters more than the last of their deliveries.
    var isResult = hasEntries && situation.updates().size() > 1 && now.isAgreed();
    return delivered().filter(_ -> !isResult || !situation.recent().isUpdateNewer());
  }

  private Optional<Claim> delivered() {
    return situation
        .arrival()
        .flatMap(it ->
            MergeText.narrate(it.delivery(), it.message(), now)
                .map(text -> new CounterClaim.Arrival(it.delivery(), text)));
  }

  private UpdateSummary spread() {
    return situation
        .external()
        .map(brought -> SpreadNarrator.of(brought, now))
        .orElseGet(() -> SpreadNarrator.of(situation.updates(), now));
  }

  /// The unconfirmed writes that were lost, if the node that is down held any of them.
  private Optional<Claim> unconfirmedLostWith(String down) {
    var lost = convergence.unconfirmedLost();
    return now.node(down)
        .filter(_ -> !lost.isEmpty())
        .filter(node -> !PnOperations.stored(now).covers(node.state().history()))
        .map(_ -> new CounterClaim.UnconfirmedLost(lost));
  }

  /// The details of the verdict already include the bug and the total.
  @Override
  public List<Claim> totals(Claim line) {
    return line instanceof CounterClaim.Explained
        ? List.of()
        : Stream.concat(bug().stream(), total().stream()).toList();
  }

  /// The correct value while the nodes differ. Under quorums it would count unconfirmed writes.
  private Optional<Claim> total() {
    var isDiffering =
        convergence.verdict() instanceof Verdict.Spreading
            || convergence.verdict() instanceof Verdict.Stalled
            || convergence.verdict() instanceof Verdict.Partitioned
            || convergence.verdict() instanceof Verdict.Miscounted;
    var total = convergence.total();
    return isDiffering && (!now.consistency().waitsForWrites() || !total.lost().isEmpty())
        ? Optional.of(total)
        : Optional.empty();
  }

  private Optional<Claim> bug() {
    var bug = now.environment().bug();
    return bug == InjectedBug.NONE ? Optional.empty() : Optional.of(new CounterClaim.Setup(bug));
  }

  private Phrase restartText(NodeStarted back) {
    var node = back.node();
    if (now.keptItsLog(node)) {
      return TEXTS.phrase("back.log", node, back.state().version());
    }
    var willCatchUp = now.runsAntiEntropy() && situation.isBehindItsPeers(node) ? 1 : 0;
    if (!now.rule().type().hasHistory()) {
      return TEXTS.phrase("back.empty", node, willCatchUp);
    }
    if (now.environment().isAmnesiac()) {
      return TEXTS.phrase("back.amnesia", node);
    }
    var entry = Replicas.of(now).label(back.actor());
    return entry.equals(node)
        ? TEXTS.phrase("back.new", node, willCatchUp)
        : TEXTS.phrase("back.entry", node, entry);
  }
}
