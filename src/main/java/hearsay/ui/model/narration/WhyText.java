package hearsay.ui.model.narration;

import hearsay.base.text.Texts;
import hearsay.engine.crdt.Tally;
import hearsay.engine.node.ActorLimit;
import hearsay.engine.node.InjectedBug;
import hearsay.journal.event.InjectedBugText;
import hearsay.journal.event.NodeNames;
import hearsay.journal.event.OperationSet;
import hearsay.journal.event.StoredText;
import hearsay.journal.merge.MergeTable;
import hearsay.journal.snapshot.ClusterSnapshot;
import hearsay.journal.snapshot.NodeSnapshot;
import hearsay.journal.snapshot.PnOperations;
import hearsay.journal.verdict.Explanation;
import hearsay.journal.verdict.Verdict;
import hearsay.journal.verdict.VersionTie;
import hearsay.ui.model.format.JournalTimes;
import hearsay.ui.model.narration.cart.CartWhy;
import hearsay.ui.model.narration.claim.Claim;
import hearsay.ui.model.narration.claim.ExplainedClaim;
import hearsay.ui.model.narration.claim.LabelledEvent;
import hearsay.ui.model.narration.claim.Mentions;
import hearsay.ui.model.narration.claim.QuorumSummary;
import hearsay.ui.model.narration.counter.CounterClaim;
import hearsay.ui.model.narration.custom.CustomWhy;
import hearsay.ui.model.narration.manual.ManualClaim;
import hearsay.ui.model.narration.operations.OperationClaim;
import hearsay.ui.model.narration.operations.OperationFacts;
import hearsay.ui.model.narration.rounds.RoundOutcome;
import java.util.ArrayList;
import java.util.Collections;
import java.util.List;
import java.util.Optional;
import java.util.stream.Collectors;
import java.util.stream.Stream;

/// An explanation of the convergence status, with the most important line first. Lines that explain
/// the merge rule or quorums, or suggest a remedy, do not count toward [#MAX_LINES].
///
/// @param nodes the nodes that the lines name as causes, sufferers or remedies
public record WhyText(List<String> lines, List<String> nodes) {
  static final int MAX_LINES = 8;

  /// The maximum number of node failures to list. Further failures probably have the same cause.
  private static final int MAX_FAILED = 2;

  private static final int MAX_EXCESSES = 3;
  private static final int MAX_OPERATIONS = 3;

  /// Number of examples shown when the missing updates are too many to list.
  private static final int MAX_EXAMPLES = 2;

  private static final Texts TEXTS = Texts.of(WhyText.class);
  private static final Texts MANUAL = Texts.of(WhyText.class, "manual");

  static final WhyText NONE = new WhyText(List.of(), List.of());

  public WhyText {
    lines = List.copyOf(lines);
    nodes = List.copyOf(nodes);
  }

  /// Explains a snapshot's status. Texts such as "5 s ago" count back from `nowMillis` (epoch
  /// time).
  static WhyText of(ClusterSnapshot snapshot, JournalTimes times, long nowMillis) {
    var verdict = Verdict.of(snapshot);
    if (!verdict.equals(Verdict.shown(snapshot))) {
      return new WhyText(List.of(TEXTS.get("why.pending")), List.of());
    }
    var explanation = Explanation.brief(snapshot, MAX_LINES);
    var missing = explanation.missing();
    var lines = new ArrayList<String>();
    if (verdict instanceof Verdict.Full(var nodes)) {
      lines.add(TEXTS.get("why.full", ActorLimit.MAX_ACTORS));
      lines.add(TEXTS.get("why.full.nodes", NodeNames.list(nodes)));
    }
    snapshot.failed().stream().limit(MAX_FAILED).map(WhyText::failure).forEach(lines::add);
    var bug = snapshot.environment().bug();
    if (bug != InjectedBug.NONE
        && (verdict instanceof Verdict.Overcounted || verdict instanceof Verdict.AgreeButWrong)) {
      Explanation.overcounts(snapshot).stream().limit(MAX_EXCESSES).forEach(lines::add);
    }
    var linesLeft = MAX_LINES - 1 - lines.size();
    if (missing.size() > linesLeft) {
      lines.add(
          TEXTS.get("why.many", Explanation.countBehind(snapshot), snapshot.running().size()));
    }
    var count = missing.size() > linesLeft ? Math.min(MAX_EXAMPLES, linesLeft - 1) : linesLeft;
    var examples = missing.stream().limit(count).toList();
    examples.forEach(lack -> lines.add(missingText(lack, snapshot, times, nowMillis)));
    if (missing.isEmpty() && !(verdict instanceof Verdict.OfCart)) {
      lines.add(nothingMissingText(verdict, snapshot));
      unacknowledgedText(verdict, snapshot).ifPresent(lines::add);
    }
    explanation.disagreements().stream()
        .limit(Math.max(0, MAX_LINES - lines.size()))
        .map(dissent -> TEXTS.get("why.foreign", dissent.text()))
        .forEach(lines::add);
    lines.addAll(
        switch (snapshot.rule().type()) {
          case PN -> causes(snapshot);
          case VERSIONED, CART, CUSTOM_COUNTER -> List.<String>of();
        });
    if (bug != InjectedBug.NONE
        && bug != InjectedBug.AMNESIA
        && !(verdict instanceof Verdict.LostWithCrash)) {
      lines.addFirst(InjectedBugText.invariant(bug));
    }
    if (verdict instanceof Verdict.Stuck && !missing.isEmpty()) {
      lines.addFirst(TEXTS.get("why.stuck"));
    } else if (!snapshot.rule().type().hasHistory() && !missing.isEmpty()) {
      lines.addAll(
          verdict instanceof Verdict.AgreeButWrong ? 0 : lines.size(),
          versionedCauses(verdict, snapshot));
    }
    if (verdict instanceof Verdict.Partitioned cut) {
      if (snapshot.external().mayBridge()) {
        lines.add(TEXTS.get("why.bridged"));
      }
      remedy(cut, snapshot).ifPresent(lines::add);
    }
    if (snapshot.rule().isCustom()) {
      lines.addAll(0, CustomWhy.defects(snapshot));
      lines.addAll(CustomWhy.standard(verdict, snapshot));
    } else if (!snapshot.rule().type().isCounter()) {
      lines.addAll(CartWhy.lines(snapshot));
    }
    var writeQuorum = snapshot.consistency().writeQuorum(snapshot.replicaCount());
    var isUnavailable = !snapshot.withoutQuorum(writeQuorum).isEmpty();
    lines.addAll(isUnavailable ? 0 : lines.size(), QuorumSummary.explanation(snapshot));
    lines.addAll(howUpdatesTravel(verdict, snapshot));
    var why = new WhyText(lines, nodes(verdict, examples, snapshot));
    return OperationFacts.of(snapshot).map(why::withOperations).orElse(why);
  }

  private static List<String> howUpdatesTravel(Verdict verdict, ClusterSnapshot snapshot) {
    if (snapshot.isManual() && verdict instanceof Verdict.Spreading) {
      return List.of(MANUAL.get("why.manual"));
    }
    return snapshot.rounds().isOn() ? RoundOutcome.explain(verdict, snapshot) : List.of();
  }

  /// Puts duplicates, losses and buffered operations first, and the order's guarantee last.
  private WhyText withOperations(OperationFacts facts) {
    var claims = facts.standing().limit(MAX_OPERATIONS).toList();
    var all = new ArrayList<String>();
    claims.forEach(
        it -> all.add(new ManualClaim.Account(List.of(it, new OperationClaim.Reason(it))).text()));
    all.addAll(lines);
    all.add(OperationClaim.principle(facts.broadcasts().order()));
    return new WhyText(
        all, Mentions.all(Stream.concat(claims.stream().map(Claim::nodes), Stream.of(nodes))));
  }

  /// Puts the explanation of the table above the graph first.
  WhyText withMerge(Optional<MergeTable> merge) {
    var first = merge.map(MergeTable::text).stream();
    return new WhyText(Stream.concat(first, lines.stream()).toList(), nodes);
  }

  /// Puts what the status says of a manual step first, followed by the general reason for it.
  WhyText withStep(Status status) {
    if (status.headline() instanceof ExplainedClaim claim) {
      return new WhyText(claim.explanation(), List.of());
    }
    var line = status.line().orElse(null);
    if (line != null && status.headline() instanceof LabelledEvent.Words headline) {
      var parts = Stream.of(headline.text(), line.text(), status.event().orElseThrow().rule());
      return new WhyText(parts.filter(it -> !it.isEmpty()).toList(), List.of());
    }
    if (!(line instanceof ManualClaim)) {
      return this;
    }
    var said =
        Stream.of(status.headline(), line)
            .filter(it -> it instanceof ManualClaim || it instanceof OperationClaim)
            .toList();
    var all = new ArrayList<>(List.of(new ManualClaim.Account(said).text()));
    ManualClaim.principle(status.headline()).ifPresent(all::add);
    lines.stream().filter(it -> !all.getFirst().startsWith(it)).forEach(all::add);
    return new WhyText(all, Mentions.all(Stream.of(new ManualClaim.Account(said).nodes(), nodes)));
  }

  private static List<String> nodes(
      Verdict verdict, List<Explanation.Missing> examples, ClusterSnapshot snapshot) {
    var parts = new ArrayList<>(examples.stream().map(Mentions::of).toList());
    parts.add(Mentions.of(verdict, snapshot));
    parts.add(snapshot.failed().stream().limit(MAX_FAILED).map(NodeSnapshot::name).toList());
    parts.add(Mentions.listed(Explanation.dissenters(snapshot)));
    if (verdict instanceof Verdict.Partitioned(var heal, _)) {
      var down = snapshot.down().stream().map(NodeSnapshot::name).toList();
      parts.add(heal.isEmpty() ? Mentions.listed(down) : Mentions.ends(heal));
    }
    var replicas = snapshot.replicaCount();
    parts.add(Mentions.named(snapshot.withoutQuorum(snapshot.consistency().writeQuorum(replicas))));
    parts.add(Mentions.named(snapshot.withoutQuorum(snapshot.consistency().readQuorum(replicas))));
    return Mentions.all(parts.stream());
  }

  /// Explains why a PN-counter lost updates, if the injected bug's description does not say why.
  private static List<String> causes(ClusterSnapshot snapshot) {
    if (!isAnyLost(snapshot)) {
      return List.of();
    }
    var lost = PnOperations.lost(snapshot).keySet();
    var alive = snapshot.running().stream().map(NodeSnapshot::actor).collect(Collectors.toSet());
    var bug = snapshot.environment().bug();
    var causes = new ArrayList<String>();
    if ((bug == InjectedBug.NONE || bug == InjectedBug.AMNESIA)
        && !Collections.disjoint(lost, alive)) {
      causes.add(amnesia(snapshot));
    }
    if (bug != InjectedBug.NONE && isAnyLogMissing(snapshot) && !alive.containsAll(lost)) {
      // These two bugs may have dropped the update before the crash.
      var isSure = bug != InjectedBug.SUMS && bug != InjectedBug.CLOCK;
      causes.add(TEXTS.get(isSure ? "why.crash" : "why.crash.perhaps"));
    }
    return List.copyOf(causes);
  }

  private static Optional<String> remedy(Verdict.Partitioned cut, ClusterSnapshot snapshot) {
    var bug = snapshot.environment().bug();
    if (!cut.heal().isEmpty() && !snapshot.runsAntiEntropy()) {
      return Optional.of(MANUAL.get("why.heal", NodeNames.links(cut.heal())));
    } else if (!cut.heal().isEmpty()) {
      var isEnough =
          snapshot.rule().type().hasHistory()
              && !snapshot.rule().isCustom()
              && !bug.affectsReplication();
      return Optional.of(
          TEXTS.get(
              isEnough ? "why.heal" : "why.heal.only",
              NodeNames.links(cut.heal().stream().map(snapshot::withDisplayNames).toList())));
    }
    var down = snapshot.down().stream().map(NodeSnapshot::name).toList();
    var key = bug == InjectedBug.SILENCE ? "why.down.silent" : "why.down";
    return down.isEmpty() ? Optional.empty() : Optional.of(TEXTS.get(key, NodeNames.list(down)));
  }

  /// Describes missing updates, when they were made, and the last contact with a node that has
  /// them.
  private static String missingText(
      Explanation.Missing lack, ClusterSnapshot snapshot, JournalTimes times, long nowMillis) {
    var since = lack.sinceNanos();
    var heard = lack.lastReceivedNanos();
    var isOne = lack.operations().increments() + lack.operations().decrements() == 1;
    var isUnheld = lack.nodes().size() == snapshot.running().size();
    // A cart's updates are named by the text of `lack`, and never as amounts.
    var lost =
        snapshot
            .node(lack.origin())
            .filter(_ -> snapshot.rule().type().isCounter())
            .map(NodeSnapshot::lost)
            .orElse(Tally.ZERO);
    var isLost = isUnheld && lost.covers(lack.operations());
    var what =
        isLost
            ? TEXTS.get(
                "why.lost", NodeNames.signed(lack.operations()), NodeNames.printable(lack.origin()))
            : lack.text();
    var text =
        since == null || snapshot.isManual()
            ? what
            : TEXTS.get("why.since", what, times.textOf(since), isOne ? 1 : 2);
    if (isUnheld) {
      var key = lost.equals(Tally.ZERO) ? "why.unheld" : "why.unheld.lost";
      return isLost ? text : TEXTS.get(key, text, NodeNames.signed(lost));
    }
    if (!snapshot.runsAntiEntropy()) {
      return text;
    }
    return heard == null
        ? TEXTS.get("why.unheard", text)
        : TEXTS.get("why.heard", text, ago(nowMillis - times.wallMillisOf(heard)));
  }

  /// Explains whether a versioned counter lost updates through merges or through crashes.
  private static List<String> versionedCauses(Verdict verdict, ClusterSnapshot snapshot) {
    var lineages = snapshot.operations().lineages();
    var crashed = snapshot.lineageOf(snapshot.down());
    var heardOf = heardOf(snapshot.running(), snapshot);
    if (verdict instanceof Verdict.AgreeButWrong
        && !lineages.lost().isEmpty()
        && crashed.containsAll(lineages.lost().intersection(heardOf))) {
      return List.of(TEXTS.get("why.gone"));
    }
    var merged =
        VersionTie.of(snapshot)
            .map(tie -> TEXTS.get("why.tied", new CounterClaim.Tied(tie).text()))
            .orElseGet(() -> TEXTS.get("why.part0"));
    return heardOf.union(heardOf(snapshot.recoverable(), snapshot)).containsAll(lineages.lost())
        ? List.of(merged)
        : List.of(merged, TEXTS.get("why.crash.perhaps"));
  }

  private static OperationSet heardOf(List<NodeSnapshot> nodes, ClusterSnapshot snapshot) {
    return nodes.stream()
        .map(node -> snapshot.operations().lineages().causalPastOf(node.name()))
        .reduce(OperationSet.EMPTY, OperationSet::union);
  }

  private static boolean isAnyLogMissing(ClusterSnapshot snapshot) {
    return !snapshot.nodes().keySet().stream().allMatch(snapshot::keptItsLog);
  }

  /// Explains why a node lost its state: the amnesia bug, or an undetected rollback of its log.
  private static String amnesia(ClusterSnapshot snapshot) {
    boolean isReused = snapshot.environment().isAmnesiac() || isAnyLogMissing(snapshot);
    return TEXTS.get(isReused ? "why.amnesia" : "why.set_back");
  }

  private static boolean isAnyLost(ClusterSnapshot snapshot) {
    return snapshot.nodes().values().stream().anyMatch(node -> !node.lost().equals(Tally.ZERO));
  }

  private static String failure(NodeSnapshot failed) {
    return TEXTS.get("why.failed", failed.name(), StoredText.translate(failed.activity()));
  }

  private static String ago(long millis) {
    var seconds = Math.max(0, millis) / 1_000;
    return seconds < 60
        ? TEXTS.get("ago.seconds", seconds)
        : TEXTS.get("ago.minutes", "%d:%02d".formatted(seconds / 60, seconds % 60));
  }

  /// Explains why the agreed value can be correct yet differ from the sum of acknowledged updates.
  private static Optional<String> unacknowledgedText(Verdict verdict, ClusterSnapshot snapshot) {
    var acknowledged = snapshot.operations().value();
    return verdict instanceof Verdict.Converged(_, var value) && !value.equals(acknowledged)
        ? Optional.of(TEXTS.get("why.beyond", NodeNames.number(value.subtract(acknowledged))))
        : Optional.empty();
  }

  /// Explains the verdict when no running node is known to be missing an update.
  private static String nothingMissingText(Verdict verdict, ClusterSnapshot snapshot) {
    return switch (verdict) {
      case Verdict.Converged _,
          Verdict.Spreading _,
          Verdict.Stalled _,
          Verdict.Partitioned _,
          Verdict.StoppedByError _,
          Verdict.Miscounted _,
          Verdict.OfCart _,
          Verdict.CounterDiverged _ ->
          TEXTS.get("why.all");
      case Verdict.MergeFailed(_, var reason) -> reason.text();
      case Verdict.AwaitingPeers _ -> verdict.text();
      case Verdict.AgreeButWrong _ -> TEXTS.get("why.wrong");
      case Verdict.AgreeWithExternal _ -> TEXTS.get("why.adopted");
      case Verdict.Stuck _ -> TEXTS.get("why.stuck");
      case Verdict.HeldOnlyByCrashed _ -> TEXTS.get("why.held");
      case Verdict.LostWithCrash _ -> TEXTS.get("why.gone");
      case Verdict.LostToAmnesia _ -> amnesia(snapshot);
      case Verdict.Overcounted _, Verdict.Diverged _ -> TEXTS.get("why.differ");
      case Verdict.Full _ -> TEXTS.get("why.full", ActorLimit.MAX_ACTORS);
      case Verdict.NoneRunning _ ->
          TEXTS.get(isAnyLost(snapshot) ? "why.nobody.lost" : "why.nobody");
      case Verdict.NotChecked _ -> TEXTS.get("verdict.traced");
    };
  }
}
