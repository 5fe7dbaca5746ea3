package hearsay.teach.lesson.expression;

import hearsay.engine.crdt.Basis;
import hearsay.engine.crdt.CartState;
import hearsay.engine.crdt.DeliveryOrder;
import hearsay.engine.crdt.Handling;
import hearsay.engine.crdt.Operation;
import hearsay.engine.crdt.PnCounter;
import hearsay.journal.event.CartNames;
import hearsay.journal.event.ClientRequest;
import hearsay.journal.event.JournalEvent;
import hearsay.journal.event.JournalEvent.FrameDelivered;
import hearsay.journal.event.JournalEvent.OperationsApplied;
import hearsay.journal.event.NodeNames;
import hearsay.journal.event.Step;
import hearsay.journal.recent.ManualStep;
import hearsay.journal.snapshot.ClusterSnapshot;
import hearsay.journal.snapshot.DiscardedWrite;
import hearsay.journal.snapshot.ExpectedCart;
import hearsay.journal.snapshot.PnOperations;
import hearsay.journal.verdict.Anomalies;
import java.util.List;
import java.util.Optional;
import java.util.function.Predicate;

/// Says why the student's latest read or manual step is not the anomaly that a goal asks for,
/// although it looks like one. Each method assumes that its [Anomalies] condition is false.
final class NearMisses {
  /// A key in `shortfall.properties`, with its arguments.
  record Reason(String key, List<Object> arguments) {}

  private NearMisses() {}

  /// Returns the reason, or empty if the function is no anomaly or nothing came close to it.
  static Optional<Reason> of(ClusterFunction function, Snapshots snapshots) {
    var now = snapshots.now();
    return switch (function) {
      case REGRESSED -> ofReads(snapshots.history());
      case PREMATURE -> latestStep(snapshots).flatMap(step -> ofCauses(step, now));
      case VANISHED -> latestStep(snapshots).flatMap(step -> ofMerge(step, now));
      case REVIVED ->
          latestStep(snapshots).flatMap(step -> addedAgain(step, now).or(() -> ofMerge(step, now)));
      default -> Optional.empty();
    };
  }

  private static Optional<ManualStep> latestStep(Snapshots snapshots) {
    return Optional.ofNullable(snapshots.journal())
        .flatMap(journal -> ManualStep.before(journal, snapshots.now()));
  }

  /// Compares the latest read with the others, newest first. An older value can only come from an
  /// overlapping read, or else the goal would be met.
  private static Optional<Reason> ofReads(List<JournalEvent> history) {
    var reads =
        history.stream()
            .filter(JournalEvent.RequestEnded.class::isInstance)
            .map(event -> ((JournalEvent.RequestEnded) event).request())
            .filter(read -> read.value().isPresent())
            .toList();
    if (reads.isEmpty()) {
      return Optional.empty();
    }
    var last = reads.getLast();
    var others = reads.reversed().subList(1, reads.size());
    return compare("miss.overlap", last, others, it -> Anomalies.isOlder(last, it))
        .or(() -> compare("miss.masked", last, others, it -> Anomalies.lacksUpdates(last, it)))
        .or(() -> compare("miss.not_older", last, others, _ -> true));
  }

  private static Optional<Reason> compare(
      String key, ClientRequest last, List<ClientRequest> others, Predicate<ClientRequest> fits) {
    return others.stream()
        .filter(fits)
        .findFirst()
        .flatMap(other -> reason(key, last.node(), value(last), other.node(), value(other)));
  }

  private static String value(ClientRequest read) {
    return read.value().map(NodeNames::number).orElse("");
  }

  private static Optional<Reason> ofCauses(ManualStep step, ClusterSnapshot now) {
    if (step.move() instanceof Step.Drop) {
      return reason("miss.dropped_cause");
    }
    // In arrival order, totals do not tell which operations a node has.
    if (now.rule().deliveryOrder().equals(Optional.of(DeliveryOrder.ARRIVAL))) {
      return Optional.empty();
    }
    return step.delivery().flatMap(arrival -> ofCauses(arrival, step, now));
  }

  private static Optional<Reason> ofCauses(
      FrameDelivered arrival, ManualStep step, ClusterSnapshot now) {
    var node = arrival.link().to();
    if (arrival.handlings().stream().anyMatch(it -> it.outcome() == Handling.Outcome.BUFFERED)) {
      return reason("miss.buffered", node);
    }
    var before = arrival.before().history();
    var after = arrival.after().history();
    var newestFirst =
        step.earlier(OperationsApplied.class)
            .dropWhile(update -> !has(after, update) || has(before, update))
            .toList();
    if (newestFirst.isEmpty()) {
      return Optional.empty();
    }
    var effect = newestFirst.getFirst();
    var causes = effect.before().history();
    var hasOperations = now.rule().isOperationBased();
    var lacking = newestFirst.stream().filter(update -> !has(after, update)).findFirst();
    if (lacking.isPresent()) {
      var key = hasOperations ? "miss.undelivered" : "miss.concurrent";
      return reason(key, node, effect.node(), lacking.get().node());
    }
    if (!before.covers(causes) && !hasOperations) {
      return reason("miss.together", node);
    }
    return causes.isEmpty() ? Optional.empty() : reason("miss.has_causes", node, effect.node());
  }

  private static boolean has(PnCounter history, OperationsApplied update) {
    return history.covers(PnOperations.totals(update));
  }

  private static Optional<Reason> ofMerge(ManualStep step, ClusterSnapshot now) {
    if (step.move() instanceof Step.Drop) {
      return reason("miss.dropped_cart");
    }
    return step.delivery()
        .flatMap(arrival ->
            step.flight()
                .flatMap(sent -> ofMerge(arrival, PnOperations.carried(sent.message()), now)));
  }

  private static Optional<Reason> ofMerge(
      FrameDelivered arrival, PnCounter carried, ClusterSnapshot now) {
    var node = arrival.link().to();
    var before = arrival.before().history();
    var cart = CartQueries.stateOf(now, node).filter(it -> ExpectedCart.compare(now, it).isMet());
    if (cart.isEmpty() || before.isEmpty()) {
      return Optional.empty();
    }
    if (before.covers(carried)) {
      return reason("miss.outdated", node);
    }
    var items = CartNames.items(cart.get().items());
    if (hasDiscarded(cart.get(), now)) {
      return reason("miss.harmless", node, items);
    }
    return carried.covers(before)
        ? reason("miss.replaced", node)
        : reason("miss.expected", node, items);
  }

  private static boolean hasDiscarded(CartState cart, ClusterSnapshot now) {
    return cart.view().basis() instanceof Basis.Timestamp stamp
        && now.operations().acknowledged().keySet().stream()
            .anyMatch(writer ->
                DiscardedWrite.of(now.cartLedger(), writer, cart.history(), stamp).isPresent());
  }

  /// Finds an item that the step's node shows although it has seen a remove of it. The item has not
  /// come back, so it must have another add.
  private static Optional<Reason> addedAgain(ManualStep step, ClusterSnapshot now) {
    var node =
        step.delivery()
            .map(it -> it.link().to())
            .or(() -> step.applied().map(OperationsApplied::node));
    return node.flatMap(
        name -> CartQueries.stateOf(now, name).flatMap(cart -> addedAgain(name, cart, now)));
  }

  private static Optional<Reason> addedAgain(String node, CartState cart, ClusterSnapshot now) {
    var seen =
        now.cartLedger().latest(update -> update.isIn(cart.history())).stream()
            .map(entry -> entry.update().operation())
            .toList();
    return cart.items().stream()
        .filter(item -> seen.contains(new Operation.Remove(item)))
        .findFirst()
        .flatMap(item -> reason("miss.added_again", node, CartNames.item(item)));
  }

  private static Optional<Reason> reason(String key, Object... arguments) {
    return Optional.of(new Reason(key, List.of(arguments)));
  }
}
