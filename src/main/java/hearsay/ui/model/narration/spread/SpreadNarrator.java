package hearsay.ui.model.narration.spread;

import static hearsay.ui.model.narration.claim.UpdateSummary.names;
import static hearsay.ui.model.narration.claim.UpdateSummary.sentence;

import hearsay.engine.node.InjectedBug;
import hearsay.journal.event.CartNames;
import hearsay.journal.event.NodeNames;
import hearsay.journal.event.OperationLedger;
import hearsay.journal.event.OperationRequest;
import hearsay.journal.event.OperationSet;
import hearsay.journal.snapshot.ClusterSnapshot;
import hearsay.journal.snapshot.NodeSnapshot;
import hearsay.journal.snapshot.PnOperations;
import hearsay.journal.spread.LatestUpdates;
import hearsay.journal.spread.Spread;
import hearsay.journal.verdict.PendingTie;
import hearsay.journal.verdict.Verdict;
import hearsay.ui.model.narration.claim.Claim;
import hearsay.ui.model.narration.claim.ClusterClaim;
import hearsay.ui.model.narration.claim.Mentions;
import hearsay.ui.model.narration.claim.RuleValue;
import hearsay.ui.model.narration.claim.StatusInput;
import hearsay.ui.model.narration.claim.UpdateSummary;
import java.math.BigInteger;
import java.util.List;
import java.util.Optional;
import java.util.Set;
import java.util.function.Supplier;
import java.util.stream.Collectors;

/// Says how the latest updates have spread.
public final class SpreadNarrator {
  private SpreadNarrator() {}

  /// Returns the claim for [Topic#SPREAD], unless the updates took paths that may no longer exist.
  public static Optional<Claim> claim(StatusInput situation, Supplier<UpdateSummary> summary) {
    var text = situation.isSpreadCurrent() ? summary.get() : UpdateSummary.NONE;
    return Claim.when(!text.text().isEmpty(), new ClusterClaim.Narrated(situation.updates(), text));
  }

  /// Whether the broadcast of the latest update has missed a node, which anti-entropy will repair.
  public static boolean dependsOnAntiEntropy(StatusInput situation) {
    return situation.isSpreadCurrent()
        && situation.now().runsAntiEntropy()
        && situation.updates().size() == 1
        && new SpreadText(situation.updates().getFirst(), situation.now()).dependsOnAntiEntropy();
  }

  /// Narrates the latest update, which must be the last element of `updates`. Any earlier elements
  /// are updates concurrent with it.
  public static UpdateSummary of(List<Spread> updates, ClusterSnapshot now) {
    return switch (updates.size()) {
      case 0 -> massUpdate(now);
      // During a partition, reachability is more informative than the loss.
      case 1 ->
          now.groups().size() < 2 && isLost(updates.getFirst(), now)
              ? lostAlone(updates.getFirst(), now)
              : new SpreadText(updates.getFirst(), now).build();
      default -> concurrent(updates, now);
    };
  }

  /// Narrates updates that an external node made or forwarded.
  public static UpdateSummary of(LatestUpdates.ExternalUpdates brought, ClusterSnapshot now) {
    var sender = names(List.of(brought.sender()), now);
    var own = brought.operations().get(now.displayName(brought.sender()));
    return own != null && brought.operations().size() == 1
        ? sentence("story.foreign", sender, NodeNames.signed(own))
        : sentence("story.brought", sender, names(brought.operations().keySet(), now));
  }

  /// Narrates the outcome of concurrent updates: whether all were counted or some were lost.
  private static UpdateSummary concurrent(List<Spread> updates, ClusterSnapshot now) {
    // At the ledger's limit, the list may be incomplete.
    var isPart = updates.size() >= OperationLedger.MAX_REQUESTS;
    var who =
        isPart ? sentence("story.many") : names(updates.stream().map(Spread::origin).toList(), now);
    var lost = lost(updates, now).stream().map(spread -> updateName(spread, now)).toList();
    if (isPart && !lost.isEmpty()) {
      return sentence("story.lost.some", who);
    }
    if (!lost.isEmpty()) {
      var which =
          lost.size() > NodeNames.MAX_NAMED
              ? sentence("story.clicks", lost.size())
              : new UpdateSummary(
                  NodeNames.joinWithAnd(lost.stream().map(UpdateSummary::text).toList()),
                  Mentions.all(lost.stream().map(UpdateSummary::nodes)));
      return sentence("story.lost", who, which, lost.size());
    }
    var all = present(now);
    // With an injected bug, a received update may be dropped or counted twice.
    var mistake = now.environment().bug();
    return !mistake.affectsMerge()
            && ((mistake == InjectedBug.NONE && !isPart) || isWholeSum(now))
            && updates.stream().allMatch(spread -> spread.receipts().keySet().containsAll(all))
        ? sentence("story.count", who, updates.size())
            .followedBy(UpdateSummary.plain(sum(updates, now)))
        : sentence("story.concurrent", who)
            .followedBy(sentence("story.concurrent.more", updates.size()));
  }

  /// Narrates a large batch of concurrent updates from the snapshot alone, because the journal may
  /// already have discarded the batch's events.
  private static UpdateSummary massUpdate(ClusterSnapshot now) {
    var clicks = now.operations().recentRequests();
    if (!now.operations().isLargeBatch()
        || clicks.stream().anyMatch(click -> click.applied() == null)) {
      return UpdateSummary.NONE;
    }
    var who = sentence("story.many");
    var lost = PendingTie.of(now).lostApart(now.operations().lineages());
    if (clicks.stream().anyMatch(click -> isLost(click, lost))) {
      return sentence("story.lost.some", who);
    }
    return now.environment().bug() == InjectedBug.NONE
            && isWholeSum(now)
            && Verdict.of(now) instanceof Verdict.Converged
        ? sentence("story.count", who, clicks.size())
        : sentence("story.concurrent", who);
  }

  private static boolean isWholeSum(ClusterSnapshot now) {
    var sum = now.operations().value();
    return now.running().stream().allMatch(node -> RuleValue.number(node.state()).equals(sum));
  }

  static UpdateSummary lostAlone(Spread spread, ClusterSnapshot now) {
    return sentence("story.lost.one", updateName(spread, now));
  }

  static UpdateSummary updateName(Spread spread, ClusterSnapshot now) {
    var update = spread.operation().update();
    var what =
        update == null
            ? NodeNames.signed(spread.amount())
            : CartNames.operation(update.operation());
    return sentence("whose", names(List.of(spread.origin()), now), what);
  }

  static boolean isLost(Spread spread, ClusterSnapshot now) {
    return !lost(List.of(spread), now).isEmpty();
  }

  private static List<Spread> lost(List<Spread> updates, ClusterSnapshot now) {
    if (!now.rule().type().hasHistory()) {
      var lost = PendingTie.of(now).lostApart(now.operations().lineages());
      return updates.stream()
          .filter(spread -> spread.request() != null && isLost(spread.request(), lost))
          .toList();
    }
    var ofLosers =
        updates.stream()
            .filter(spread ->
                now.node(spread.origin()).stream()
                    .anyMatch(node -> node.lost().covers(spread.amount())))
            .toList();
    if (ofLosers.isEmpty()) {
      return ofLosers;
    }
    var kept = PnOperations.stored(now).merge(PnOperations.inFlight(now));
    return ofLosers.stream()
        .filter(spread -> !kept.covers(PnOperations.totals(spread.operation())))
        .toList();
  }

  private static boolean isLost(OperationRequest click, OperationSet lost) {
    var applied = click.applied();
    return applied != null && !applied.numbers().isEmpty() && lost.containsAll(applied.numbers());
  }

  /// Formats the value change, as in ": 5 → 7"; empty if other updates contributed to the change.
  private static String sum(List<Spread> updates, ClusterSnapshot now) {
    var before = RuleValue.number(updates.getFirst().operation().before());
    var after =
        updates.stream()
            .map(Spread::amount)
            .map(amount -> BigInteger.valueOf(amount.increments() - amount.decrements()))
            .reduce(before, BigInteger::add);
    return updates.stream()
                .allMatch(spread -> RuleValue.number(spread.operation().before()).equals(before))
            && now.running().stream().allMatch(node -> RuleValue.number(node.state()).equals(after))
        ? ": " + NodeNames.number(before) + " → " + NodeNames.number(after)
        : "";
  }

  static Set<String> present(ClusterSnapshot now) {
    return now.nodes().values().stream()
        .filter(node -> !node.isDown() && !now.isGone(node))
        .map(NodeSnapshot::name)
        .collect(Collectors.toSet());
  }
}
