package hearsay.ui.model.narration.operations;

import hearsay.engine.crdt.Handling.Outcome;
import hearsay.engine.crdt.StampedOperation;
import hearsay.engine.protocol.MessageKind;
import hearsay.journal.description.Replicas;
import hearsay.journal.event.JournalEvent.FrameDelivered;
import hearsay.journal.event.Link;
import hearsay.journal.event.NodeNames;
import hearsay.journal.snapshot.Broadcasts;
import hearsay.journal.snapshot.ClusterSnapshot;
import hearsay.journal.snapshot.NodeSnapshot;
import hearsay.journal.snapshot.UpdateSet;
import hearsay.journal.spread.Spread;
import hearsay.journal.verdict.Anomalies;
import hearsay.ui.model.narration.operations.OperationClaim.Named;
import hearsay.ui.model.narration.operations.OperationClaim.Prospect;
import java.util.List;
import java.util.Optional;
import java.util.Set;
import java.util.function.Function;
import java.util.stream.Stream;

/// Finds the [OperationClaim]s that hold in a snapshot, for the message bar and for "Why?".
public record OperationFacts(Broadcasts broadcasts) {
  /// Returns empty unless the nodes broadcast operations.
  public static Optional<OperationFacts> of(ClusterSnapshot now) {
    return now.broadcasts().map(OperationFacts::new);
  }

  private ClusterSnapshot now() {
    return broadcasts.snapshot();
  }

  /// Returns what keeps nodes from the right value: duplicates, losses, and then [#misordered].
  public Stream<OperationClaim> standing() {
    return Stream.of(
            each(node -> first(broadcasts.repeated(node)).flatMap(it -> repeated(node, it))),
            each(node -> first(broadcasts.missed(node)).map(it -> missed(node, it))),
            misordered())
        .flatMap(claims -> claims);
  }

  /// Returns the effects before their causes, and then each buffer's oldest operation.
  Stream<OperationClaim> misordered() {
    return Stream.concat(
        each(this::premature),
        each(node -> first(broadcasts.buffer(node).buffered()).flatMap(it -> holds(node, it))));
  }

  private Stream<OperationClaim> each(Function<NodeSnapshot, Optional<OperationClaim>> find) {
    return now().running().stream().flatMap(node -> find.apply(node).stream());
  }

  /// Says what a delivery did, unless it simply applied one new operation.
  Optional<OperationClaim> handled(FrameDelivered delivery) {
    var node = now().node(delivery.link().to()).orElseThrow();
    var delivered = delivery.operations(Outcome.DELIVERED);
    var released = named(delivery.operations(Outcome.RELEASED));
    if (delivery.kind() == MessageKind.RESEND && !delivered.isEmpty()) {
      return Optional.of(new OperationClaim.Resent(delivery.link(), named(delivered), released));
    } else if (!released.isEmpty()) {
      return Optional.of(
          new OperationClaim.Released(node.name(), named(delivered.getFirst()), released));
    }
    return first(delivered)
        .flatMap(it -> repeated(node, it))
        .or(() -> first(delivery.operations(Outcome.BUFFERED)).flatMap(it -> holds(node, it)))
        .or(() ->
            first(delivery.operations(Outcome.DISCARDED))
                .map(it -> new OperationClaim.Discarded(node.name(), named(it))));
  }

  /// Returns the node's oldest effect before its cause, with the oldest cause that it lacks.
  Optional<OperationClaim> premature(NodeSnapshot node) {
    return Anomalies.effectsBeforeCauses(now(), node, List.of())
        .findFirst()
        .map(it ->
            new OperationClaim.Premature(
                node.name(), oldest(it.effect().itself()), oldest(it.causes())));
  }

  private Named oldest(UpdateSet operations) {
    return named(broadcasts.ledger().operations(operations.numbers()).getFirst());
  }

  OperationClaim broadcast(Spread spread, StampedOperation operation) {
    var unsent = broadcasts.ledger().unsent();
    var behind =
        now().running().stream()
            .filter(node -> now().rule().hasAntiEntropy() && !spread.directTargets().isEmpty())
            .filter(node -> !broadcasts.buffer(node).isDuplicate(operation))
            .filter(node -> !isOnItsWay(operation, node))
            .map(NodeSnapshot::name)
            .filter(it -> !unsent.containsKey(new Link(spread.origin(), it)));
    return new OperationClaim.Broadcast(
        named(operation), NodeNames.sorted(spread.directTargets()), behind.toList());
  }

  private Optional<OperationClaim> repeated(NodeSnapshot node, StampedOperation operation) {
    int times = broadcasts.ledger().progress(node.actor()).times(operation);
    return times == 1
        ? Optional.empty()
        : Optional.of(new OperationClaim.Repeated(node.name(), named(operation), times));
  }

  private OperationClaim missed(NodeSnapshot node, StampedOperation operation) {
    var author = operation.author().name();
    var isUnlinked =
        !author.equals(node.name())
            && now().node(author).isPresent()
            && now().link(new Link(author, node.name())).isEmpty();
    return new OperationClaim.Missed(node.name(), named(operation), isUnlinked);
  }

  /// A lost cause is named before any other, because it blocks the operation for ever.
  private Optional<OperationClaim> holds(NodeSnapshot node, StampedOperation held) {
    var awaited = broadcasts.awaited(node, held);
    var obtainable = Set.copyOf(broadcasts.obtainable());
    var lost =
        obtainable.contains(held)
            ? Optional.<StampedOperation>empty()
            : awaited.stream().filter(it -> !obtainable.contains(it)).findFirst();
    return lost.or(() -> first(awaited))
        .map(cause ->
            new OperationClaim.Holds(
                node.name(),
                named(held),
                named(cause),
                awaited.size() - 1,
                lost.isPresent() ? Prospect.LOST : prospect(cause, node)));
  }

  private Prospect prospect(StampedOperation awaited, NodeSnapshot node) {
    if (isOnItsWay(awaited, node)) {
      return Prospect.ON_ITS_WAY;
    }
    return now().isManual() ? Prospect.ABSENT : Prospect.NEEDS_RESEND;
  }

  private boolean isOnItsWay(StampedOperation operation, NodeSnapshot node) {
    return now().flights().values().stream()
        .filter(it -> it.link().to().equals(node.name()) && now().canArrive(it))
        .anyMatch(it -> it.message().operations().stream().anyMatch(operation::isSameAs));
  }

  private List<Named> named(List<StampedOperation> operations) {
    return operations.stream().map(this::named).toList();
  }

  private Named named(StampedOperation operation) {
    return new Named(
        operation,
        Replicas.of(now()).label(operation.author()),
        broadcasts.name(operation),
        broadcasts.order().hasBuffer() ? broadcasts.text(operation.vector()) : "");
  }

  private static Optional<StampedOperation> first(List<StampedOperation> operations) {
    return operations.stream().findFirst();
  }
}
