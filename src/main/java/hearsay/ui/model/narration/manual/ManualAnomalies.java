package hearsay.ui.model.narration.manual;

import hearsay.engine.crdt.Item;
import hearsay.engine.crdt.ReplicaState;
import hearsay.journal.event.ClientRequest;
import hearsay.journal.event.JournalEvent.FrameDelivered;
import hearsay.journal.recent.ManualStep;
import hearsay.journal.snapshot.ClusterSnapshot;
import hearsay.journal.snapshot.NodeSnapshot;
import hearsay.journal.snapshot.PnOperations;
import hearsay.journal.snapshot.UpdateSet;
import hearsay.journal.verdict.Anomalies;
import hearsay.ui.model.narration.claim.Claim;
import java.util.Optional;
import java.util.Set;

/// Words the [Anomalies] that a manual step has brought about, which the nodes need not agree on.
public final class ManualAnomalies {
  private ManualAnomalies() {}

  /// A broken merge is left to the verdict.
  public static Optional<Claim> ofCounter(ManualStep step, ClusterSnapshot now) {
    if (now.environment().bug().affectsMerge()) {
      return Optional.empty();
    }
    return step.request()
        .flatMap(read -> newThenOld(read, step))
        .or(() -> step.delivery().flatMap(it -> effectBeforeCause(it, step, now)));
  }

  public static Optional<Claim> ofCart(ManualStep step, ClusterSnapshot now) {
    return step.delivery()
        .flatMap(it -> wrongCart(it.link().to(), it.before(), it.after(), now))
        .or(() -> step.applied().flatMap(it -> wrongCart(it.node(), it.before(), it.after(), now)));
  }

  private static Optional<Claim> newThenOld(ClientRequest read, ManualStep step) {
    return Anomalies.newThenOld(step.history()).stream()
        .filter(it -> it.later().equals(read))
        .findFirst()
        .map(it -> new ManualClaim.NewThenOld(it.earlier(), read));
  }

  /// Finds the newest effect that the delivery brought.
  private static Optional<Claim> effectBeforeCause(
      FrameDelivered delivery, ManualStep step, ClusterSnapshot now) {
    var node = now.node(delivery.link().to()).orElseThrow();
    var before = UpdateSet.of(delivery.before().history());
    return Anomalies.effectsBeforeCauses(now, node, step.history())
        .filter(it -> !before.containsAll(it.effect().itself()))
        .reduce((_, newer) -> newer)
        .map(it -> effectBeforeCause(node, it, now));
  }

  private static Claim effectBeforeCause(
      NodeSnapshot node, Anomalies.EffectBeforeCause anomaly, ClusterSnapshot now) {
    var author = anomaly.causes().totals().actorAt(0);
    var needed = anomaly.causes().totals().tally(author);
    var isOnItsWay =
        now.waiting().stream()
            .filter(it -> it.link().to().equals(node.name()))
            .anyMatch(it -> now.knowledge().carried(it).totals().tally(author).covers(needed));
    return new ManualClaim.EffectBeforeCause(
        node.name(),
        anomaly.effect().author(),
        anomaly.effect().amount(),
        author.name(),
        PnOperations.minus(needed, node.state().history().tally(author)),
        isOnItsWay);
  }

  private static Optional<Claim> wrongCart(
      String node, ReplicaState before, ReplicaState after, ClusterSnapshot now) {
    var lost = added(Anomalies.lostItems(now, before), Anomalies.lostItems(now, after));
    var back = added(Anomalies.returnedItems(now, before), Anomalies.returnedItems(now, after));
    return Claim.when(!lost.isEmpty(), new ManualClaim.WrongCart(node, lost, true))
        .or(() -> Claim.when(!back.isEmpty(), new ManualClaim.WrongCart(node, back, false)));
  }

  private static Set<Item> added(Set<Item> before, Set<Item> after) {
    return Item.setOf(after.stream().filter(item -> !before.contains(item)).toList());
  }
}
