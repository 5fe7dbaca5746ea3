package hearsay.ui.model.narration;

import hearsay.engine.crdt.Item;
import hearsay.engine.crdt.PnCounter;
import hearsay.engine.crdt.ReplicaState;
import hearsay.engine.crdt.Tally;
import hearsay.journal.analysis.ManualStep;
import hearsay.journal.analysis.ReadResults;
import hearsay.journal.event.ClientRequest;
import hearsay.journal.event.JournalEvent.FrameDelivered;
import hearsay.journal.event.JournalEvent.OperationsApplied;
import hearsay.journal.snapshot.ClusterSnapshot;
import hearsay.journal.snapshot.ExpectedCart;
import hearsay.journal.snapshot.PnOperations;
import hearsay.ui.model.narration.ManualClaim.Anomaly;
import java.util.Optional;
import java.util.Set;

/// Finds the anomaly that a manual step has brought about, which the nodes need not agree on.
final class ManualAnomalies {
  private ManualAnomalies() {}

  /// A custom rule's defects are left to [RuleAudit], and a broken merge to the verdict. Operations
  /// cannot be told apart by totals, and are left to [OperationFacts].
  static Optional<Anomaly> of(ManualStep step, ClusterSnapshot now) {
    if (now.rule().isCustom()
        || now.rule().isOperationBased()
        || now.environment().bug().affectsMerge()) {
      return Optional.empty();
    }
    return step.request()
        .flatMap(read -> newThenOld(read, step))
        .or(() -> step.delivery().flatMap(it -> effectBeforeCause(it, step, now)))
        .or(
            () ->
                step.delivery()
                    .flatMap(it -> wrongCart(it.link().to(), it.before(), it.after(), now)))
        .or(() -> step.applied().flatMap(it -> wrongCart(it.node(), it.before(), it.after(), now)));
  }

  private static Optional<Anomaly> newThenOld(ClientRequest read, ManualStep step) {
    return read.value().isEmpty()
        ? Optional.empty()
        : step.endedBefore(read)
            .filter(earlier -> earlier.value().isPresent() && ReadResults.isOlder(read, earlier))
            .findFirst()
            .map(earlier -> new ManualClaim.NewThenOld(earlier, read));
  }

  /// An update's causes are the updates that its node had seen when it was made.
  private static Optional<Anomaly> effectBeforeCause(
      FrameDelivered delivery, ManualStep step, ClusterSnapshot now) {
    var before = delivery.before().history();
    var after = delivery.after().history();
    return step.earlier(OperationsApplied.class)
        .filter(it -> !after.covers(it.before().history()))
        .filter(
            it -> after.covers(PnOperations.totals(it)) && !before.covers(PnOperations.totals(it)))
        .findFirst()
        .map(effect -> effectBeforeCause(delivery.link().to(), after, effect, now));
  }

  private static Anomaly effectBeforeCause(
      String node, PnCounter has, OperationsApplied effect, ClusterSnapshot now) {
    var seen = effect.before().history();
    var cause = PnOperations.missing(has, seen).entrySet().iterator().next();
    var needed = seen.tally(cause.getKey());
    var isOnItsWay =
        now.waiting().stream()
            .filter(it -> it.link().to().equals(node))
            .anyMatch(
                it -> PnOperations.carried(it.message()).tally(cause.getKey()).covers(needed));
    return new ManualClaim.EffectBeforeCause(
        node,
        effect.node(),
        new Tally(effect.increments(), effect.decrements()),
        cause.getKey().name(),
        cause.getValue(),
        isOnItsWay);
  }

  private static Optional<Anomaly> wrongCart(
      String node, ReplicaState before, ReplicaState after, ClusterSnapshot now) {
    var was = CartNarrator.cart(before).map(it -> ExpectedCart.compare(now, it));
    var is = CartNarrator.cart(after).map(it -> ExpectedCart.compare(now, it));
    if (was.isEmpty() || is.isEmpty()) {
      return Optional.empty();
    }
    return newlyWrong(node, was.get().lost(), is.get().lost(), true)
        .or(() -> newlyWrong(node, was.get().cameBack(), is.get().cameBack(), false));
  }

  private static Optional<Anomaly> newlyWrong(
      String node, Set<Item> before, Set<Item> after, boolean isLost) {
    var items = Item.setOf(after.stream().filter(item -> !before.contains(item)).toList());
    return items.isEmpty()
        ? Optional.empty()
        : Optional.of(new ManualClaim.WrongCart(node, items, isLost));
  }
}
