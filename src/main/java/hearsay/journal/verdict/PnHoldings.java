package hearsay.journal.verdict;

import hearsay.engine.crdt.ActorId;
import hearsay.engine.crdt.PnCounter;
import hearsay.engine.crdt.Tally;
import hearsay.engine.crdt.Update;
import hearsay.engine.node.InjectedBug;
import hearsay.journal.event.Acknowledgement;
import hearsay.journal.event.CartLedger;
import hearsay.journal.snapshot.Broadcasts;
import hearsay.journal.snapshot.ClusterSnapshot;
import hearsay.journal.snapshot.NodeSnapshot;
import hearsay.journal.snapshot.PnOperations;
import java.util.Collection;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.function.Predicate;
import java.util.stream.IntStream;
import org.jspecify.annotations.Nullable;

/// The operations that each PN-counter replica has, derived from the totals in its state.
final class PnHoldings implements MissingOperations.Holdings {
  private final MissingOperations.Scope scope;

  /// The merged state of all running nodes.
  private final PnCounter total;

  private final PnCounter wanted;
  private final List<Acknowledgement> recent;
  private final CartLedger cart;
  private final Optional<Broadcasts> inArrivalOrder;

  PnHoldings(ClusterSnapshot snapshot, MissingOperations.Scope scope) {
    var operations = snapshot.operations();
    this.scope = scope;
    this.inArrivalOrder = snapshot.broadcasts().filter(_ -> !snapshot.rule().hasAntiEntropy());
    this.total = totals(snapshot.running());
    this.wanted =
        scope == MissingOperations.Scope.HELD
            ? withoutOvercounts(total, snapshot)
            : PnOperations.of(operations.acknowledged());
    // Totals tell which update is the first missing one only if updates are applied in order.
    this.recent = inArrivalOrder.isPresent() ? List.of() : operations.recent();
    this.cart = snapshot.cartLedger();
  }

  /// In arrival order, a duplicate in a state would hide a loss, so each operation counts once.
  private PnCounter totals(List<NodeSnapshot> nodes) {
    if (inArrivalOrder.isEmpty()) {
      return PnOperations.join(nodes);
    }
    var totals = PnCounter.empty();
    var delivered = nodes.stream().flatMap(node -> inArrivalOrder.get().delivered(node).stream());
    for (var operation : delivered.distinct().toList()) {
      totals = operation.applyTo(totals);
    }
    return totals;
  }

  /// Limits each total to the acknowledged count. The merge-by-addition bug can inflate the totals.
  private static PnCounter withoutOvercounts(PnCounter total, ClusterSnapshot snapshot) {
    if (snapshot.environment().bug() != InjectedBug.ADDITION) {
      return total;
    }
    var made = new HashMap<>(snapshot.operations().acknowledged());
    made.replaceAll(
        (actor, all) -> PnOperations.minus(all, PnOperations.minus(all, total.tally(actor))));
    return PnOperations.of(made);
  }

  @Override
  public PnCounter held(NodeSnapshot node) {
    if (scope == MissingOperations.Scope.UNHELD) {
      return total;
    }
    return inArrivalOrder.isPresent() ? totals(List.of(node)) : PnOperations.of(node.state());
  }

  @Override
  public boolean isMissingAny(NodeSnapshot node) {
    return !held(node).covers(wanted);
  }

  @Override
  public Map<String, Tally> missing(NodeSnapshot node) {
    return PnOperations.byNode(PnOperations.missing(held(node), wanted));
  }

  @Override
  public List<Update> updates(NodeSnapshot node, String origin) {
    return cart.between(held(node), wanted).stream()
        .filter(update -> update.replica().name().equals(origin))
        .toList();
  }

  private List<ActorId> missingActors(NodeSnapshot node, String origin) {
    var state = held(node);
    return IntStream.range(0, wanted.size())
        .mapToObj(wanted::actorAt)
        .filter(
            actor -> actor.name().equals(origin) && !state.tally(actor).covers(wanted.tally(actor)))
        .toList();
  }

  @Override
  public @Nullable Long since(NodeSnapshot node, String origin) {
    var state = held(node);
    @Nullable Long first = null;
    for (var actor : missingActors(node, origin)) {
      var since = since(actor, state.tally(actor));
      if (since == null) {
        return null;
      }
      first = first == null ? since : (Long) Math.min(first, since);
    }
    return first;
  }

  /// Returns the time at which the replica acknowledged the first operation that `known` lacks.
  /// Returns null if the time is unknown or ambiguous, for example after a restart with the
  /// injected amnesia bug.
  private @Nullable Long since(ActorId actor, Tally known) {
    var found =
        recent.stream()
            .filter(it -> it.actor().equals(actor) && it.isFirstBeyond(known))
            .limit(2)
            .toList();
    return found.size() == 1 ? found.getFirst().atNanos() : null;
  }

  @Override
  public Predicate<NodeSnapshot> holders(NodeSnapshot node, String origin) {
    return aheadOf(held(node), missingActors(node, origin));
  }

  static Predicate<NodeSnapshot> aheadOf(PnCounter known, Collection<ActorId> actors) {
    return node ->
        actors.stream()
            .anyMatch(
                actor -> !known.tally(actor).covers(PnOperations.of(node.state()).tally(actor)));
  }
}
