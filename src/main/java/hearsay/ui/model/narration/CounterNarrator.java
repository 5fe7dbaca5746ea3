package hearsay.ui.model.narration;

import hearsay.base.text.Phrase;
import hearsay.base.text.Texts;
import hearsay.engine.crdt.Rule;
import hearsay.engine.node.InjectedBug;
import hearsay.journal.event.JournalEvent.NodeStarted;
import hearsay.journal.snapshot.ClusterSnapshot;
import hearsay.journal.snapshot.Group;
import hearsay.journal.snapshot.PnOperations;
import hearsay.journal.verdict.Verdict;
import hearsay.ui.model.entry.Replicas;
import java.util.Optional;

/// Finds the [CounterClaim]s that hold at one moment. [StatusRules] chooses among them.
final class CounterNarrator {
  private static final Texts TEXTS = Texts.of(CounterNarrator.class);

  /// The largest cluster whose nodes all have a + button in a window of the usual size.
  private static final int MAX_WITH_BUTTONS = 12;

  private final Situation situation;
  private final ClusterSnapshot now;
  private final Convergence convergence;
  private final Optional<Claim> merged;

  CounterNarrator(Situation situation) {
    this.situation = situation;
    now = situation.now();
    convergence = Convergence.of(now);
    merged =
        now.running().isEmpty()
            ? Optional.empty()
            : MergeText.headline(now)
                .map(
                    text ->
                        new CounterClaim.Merged(
                            now.running().getFirst().state().asCounterUnfinished().value(), text));
  }

  Convergence convergence() {
    return convergence;
  }

  boolean isUntouched() {
    return now.operations().increments().add(now.operations().decrements()).signum() == 0
        && now.running().stream().allMatch(node -> node.state().version().signum() == 0);
  }

  Claim invitation() {
    return new CounterClaim.Invitation(now.nodes().size() > MAX_WITH_BUTTONS);
  }

  /// The result of a healed partition.
  Optional<Claim> merged() {
    return merged;
  }

  /// The arithmetic of the merge after a healed partition, or else that of a recent delivery.
  Optional<Claim> arithmetic() {
    var isPn = now.rule() == Rule.PN;
    if (merged.isPresent() && situation.recent().nodeChange().isEmpty()) {
      return isPn
          ? Optional.of(MergeText.maxima(situation.recent().merges(), now))
              .filter(terms -> !terms.isEmpty())
              .map(CounterClaim.Maxima::new)
          : situation.arrival().or(() -> merged);
    }
    // The outcome of concurrent updates matters more than the last of their deliveries.
    var isResult = isPn && situation.updates().size() > 1 && now.isAgreed();
    return situation.arrival().filter(_ -> !isResult || !situation.recent().isUpdateNewer());
  }

  /// How the latest updates have spread, unless they took paths that may no longer exist.
  Optional<Claim> spread() {
    var updates = situation.updates();
    var isOnlyInFlight =
        updates.size() == 1
            && updates.getFirst().receipts().size() == 1
            && updates.getFirst().cost().inFlight() > 0
            && now.node(updates.getFirst().origin()).filter(node -> node.isDown()).isPresent();
    if (!situation.recent().isUpdateNewer() && !isOnlyInFlight) {
      return Optional.empty();
    }
    var story =
        situation
            .external()
            .map(brought -> StoryText.of(brought, now))
            .orElseGet(() -> StoryText.of(updates, now));
    return story.text().isEmpty()
        ? Optional.empty()
        : Optional.of(new CounterClaim.Narrated(updates, story));
  }

  /// The unconfirmed writes that were lost, if the node that is down held any of them.
  Optional<Claim> unconfirmedLostWith(String down) {
    var lost = convergence.unconfirmedLost();
    return now.node(down)
        .filter(_ -> !lost.isEmpty())
        .filter(node -> !PnOperations.stored(now).covers(PnOperations.of(node.state())))
        .map(_ -> new CounterClaim.UnconfirmedLost(lost));
  }

  /// The correct value while the nodes differ. Under quorums it would count unconfirmed writes.
  Optional<Claim> total() {
    var isDiffering =
        convergence.verdict() instanceof Verdict.Spreading
            || convergence.verdict() instanceof Verdict.Partitioned;
    var total = convergence.total();
    return isDiffering && (!now.consistency().waitsForWrites() || !total.lost().isEmpty())
        ? Optional.of(total)
        : Optional.empty();
  }

  /// Names an injected bug, or else the versioned counter if `includesType` is set.
  static Optional<Claim> setup(ClusterSnapshot now, boolean includesType) {
    var bug = now.environment().bug();
    return bug != InjectedBug.NONE || (includesType && now.rule() != Rule.PN)
        ? Optional.of(new CounterClaim.Setup(bug))
        : Optional.empty();
  }

  Claim restarted(NodeStarted back) {
    return new CounterClaim.Restarted(back.node(), restartText(back));
  }

  private Phrase restartText(NodeStarted back) {
    var node = back.node();
    if (now.environment().isLogged()) {
      return TEXTS.phrase("back.log", node, back.state().version());
    }
    var willCatchUp = isBehindItsPeers(node) ? 1 : 0;
    if (now.rule() == Rule.VERSIONED) {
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

  private boolean isBehindItsPeers(String node) {
    var own = now.node(node).orElseThrow().state().version();
    return now.groups().stream()
        .map(Group::members)
        .filter(members -> members.contains(node))
        .flatMap(members -> members.stream().flatMap(name -> now.node(name).stream()))
        .anyMatch(member -> member.state().version().compareTo(own) > 0);
  }
}
