package hearsay.journal.snapshot;

import hearsay.engine.crdt.ActorId;
import hearsay.engine.crdt.DeliveryBuffer;
import hearsay.engine.crdt.DeliveryOrder;
import hearsay.engine.crdt.PnCounter;
import hearsay.engine.crdt.StampedOperation;
import hearsay.journal.event.BroadcastLedger;
import hearsay.journal.event.Link;
import hearsay.journal.event.NodeNames;
import hearsay.journal.event.OperationSet;
import java.util.ArrayList;
import java.util.Collection;
import java.util.Comparator;
import java.util.List;
import java.util.Optional;
import java.util.stream.Collectors;
import java.util.stream.Stream;

/// Answers questions about the operations in a snapshot of an operation-based counter. Ask it
/// instead of comparing entries: in arrival order, equal totals can come from different operations.
/// Lists of operations are in the order in which they were made.
public record Broadcasts(ClusterSnapshot snapshot, DeliveryOrder order, BroadcastLedger ledger) {

  /// Returns the node's vector and buffered operations.
  public DeliveryBuffer buffer(NodeSnapshot node) {
    return ledger.progress(node.actor()).buffer(order);
  }

  public boolean hasDelivered(NodeSnapshot node, StampedOperation operation) {
    int index = ledger.indexOf(operation);
    return index >= 0 && deliveredBy(node).contains(index);
  }

  public List<StampedOperation> delivered(NodeSnapshot node) {
    return ledger.operations(deliveredBy(node));
  }

  /// Returns one element for each time that the node has applied an operation again.
  public List<StampedOperation> repeated(NodeSnapshot node) {
    return ledger.progress(node.actor()).repeated();
  }

  /// Returns the operations that another running node has delivered and that this one will never
  /// get. There are none where anti-entropy resends them.
  public List<StampedOperation> missed(NodeSnapshot node) {
    if (snapshot.rule().hasAntiEntropy()) {
      return List.of();
    }
    var flights =
        snapshot.flights().values().stream().filter(it -> it.link().to().equals(node.name()));
    var lacking = deliveredBy(snapshot.running()).minus(deliveredBy(node)).minus(carried(flights));
    return ledger.operations(lacking).stream().filter(it -> !isUnsent(it, node)).toList();
  }

  private boolean isUnsent(StampedOperation operation, NodeSnapshot receiver) {
    var author = operation.author();
    long later = ledger.progress(author).vector().tally(author).increments() - operation.number();
    return later < ledger.unsent().getOrDefault(new Link(author.name(), receiver.name()), 0)
        && snapshot
            .node(author.name())
            .filter(it -> it.isRunning() && it.actor().equals(author))
            .isPresent();
  }

  /// Returns the operations that must arrive before the node can deliver one from its buffer.
  public List<StampedOperation> awaited(NodeSnapshot node, StampedOperation buffered) {
    return ledger.awaited(buffer(node), buffered);
  }

  /// Returns the name, such as `m1`, that manual delivery or a hold gave the operation's message.
  public Optional<String> name(StampedOperation operation) {
    return ledger.name(operation);
  }

  /// Returns the replicas that a vector shows, in order: those of the present nodes, and earlier
  /// ones that made an update.
  public List<ActorId> columns() {
    return Stream.concat(
            snapshot.operations().acknowledged().keySet().stream(),
            snapshot.nodes().values().stream().map(NodeSnapshot::actor))
        .distinct()
        .sorted(
            Comparator.comparing(ActorId::name, NodeNames.ORDER)
                .thenComparing(Comparator.naturalOrder()))
        .toList();
  }

  /// Writes a vector as `(1, 1, 0)`, with one number for each of the [#columns].
  public String text(PnCounter vector) {
    return columns().stream()
        .map(replica -> Long.toString(vector.tally(replica).increments()))
        .collect(Collectors.joining(", ", "(", ")"));
  }

  /// Whether the receiver would deliver or buffer any of the message's operations.
  boolean hasNews(InFlightMessage flight, NodeSnapshot receiver) {
    return !flight.message().operations().stream().allMatch(buffer(receiver)::isDuplicate);
  }

  /// Returns the operations that the nodes have delivered. In arrival order, their states will not
  /// do as totals, because a duplicate would hide a loss.
  UpdateSet applied(List<NodeSnapshot> nodes) {
    var numbers = deliveredBy(nodes);
    var totals =
        order == DeliveryOrder.ARRIVAL
            ? totals(ledger.operations(numbers))
            : PnOperations.join(nodes);
    return new UpdateSet(totals, numbers);
  }

  static PnCounter totals(List<StampedOperation> operations) {
    var totals = PnCounter.empty();
    for (var operation : operations) {
      totals = operation.applyTo(totals);
    }
    return totals;
  }

  /// Returns the operations that some running node has delivered or can still deliver.
  public List<StampedOperation> obtainable() {
    return obtainable(snapshot.running(), snapshot.flights().values().stream());
  }

  /// Returns the operations that the nodes have delivered, or could deliver from their buffers and
  /// the messages. An operation that waits for a lost one is lost too.
  List<StampedOperation> obtainable(
      Collection<NodeSnapshot> nodes, Stream<InFlightMessage> flights) {
    var buffered = nodes.stream().flatMap(node -> buffer(node).buffered().stream());
    var present = deliveredBy(nodes).union(ledger.numbers(buffered)).union(carried(flights));
    var vector = PnCounter.empty();
    var found = new ArrayList<StampedOperation>();
    for (var operation : ledger.operations(present)) {
      if (new DeliveryBuffer(order, vector, List.of()).isDeliverable(operation)) {
        vector = vector.plus(operation.author(), 1, 0);
        found.add(operation);
      }
    }
    return found;
  }

  private OperationSet carried(Stream<InFlightMessage> flights) {
    return ledger.numbers(
        flights
            .filter(it ->
                snapshot.canArrive(it) || it.awaitsRestartOf(snapshot.nodes().get(it.link().to())))
            .flatMap(it -> it.message().operations().stream()));
  }

  private OperationSet deliveredBy(NodeSnapshot node) {
    return ledger.progress(node.actor()).delivered();
  }

  private OperationSet deliveredBy(Collection<NodeSnapshot> nodes) {
    return nodes.stream().map(this::deliveredBy).reduce(OperationSet.EMPTY, OperationSet::union);
  }
}
