package hearsay.verify.rule;

import hearsay.base.text.Texts;
import hearsay.engine.crdt.ActorId;
import hearsay.engine.crdt.DeliveryOrder;
import hearsay.engine.crdt.Handling;
import hearsay.engine.crdt.Handling.Outcome;
import hearsay.engine.crdt.PnCounter;
import hearsay.engine.crdt.StampedOperation;
import hearsay.journal.event.BroadcastLedger;
import hearsay.journal.event.BroadcastLedger.Entry;
import hearsay.journal.event.BroadcastLedger.Progress;
import hearsay.journal.event.NodeNames;
import hearsay.journal.event.OperationSet;
import hearsay.journal.snapshot.Broadcasts;
import hearsay.journal.snapshot.KnownUpdate;
import hearsay.journal.snapshot.UpdateSet;
import hearsay.journal.verdict.Anomalies;
import hearsay.story.StoryException;
import java.util.ArrayList;
import java.util.Comparator;
import java.util.List;
import java.util.TreeSet;
import java.util.function.Function;
import java.util.stream.Collectors;
import java.util.stream.IntStream;

/// The vectors, buffers and anomalies at the end of a story on the operation-based counter, whether
/// real nodes or the model played it.
public final class DeliveryReport {
  private static final Texts TEXTS = Texts.of(DeliveryReport.class);

  private final DeliveryOrder order;
  private final BroadcastLedger ledger;
  private final Function<String, ActorId> replicas;
  private final Function<PnCounter, String> vectors;

  public DeliveryReport(Broadcasts end) {
    order = end.order();
    ledger = end.ledger();
    replicas = node -> end.snapshot().node(node).orElseThrow().actor();
    vectors = end::text;
  }

  /// Plays the story in the model. An operation without a message is named by its step.
  public DeliveryReport(DeliveryOrder order, ModelStory story) throws StoryException {
    this.order = order;
    var now = ModelState.start(new OperationModel(order), story.nodes());
    var made = BroadcastLedger.EMPTY;
    for (var step : story.steps()) {
      var before = now.state(step.node()).applied();
      now = now.then(step);
      var after = now.state(step.node()).applied();

      if (step instanceof ModelStep.Apply) {
        var name =
            step.sent().isPresent() ? ModelStep.messageName(step.sent().getAsInt()) : "" + step;
        made = made.plus(new Entry(after.get(before.size()), made.numbers(before.stream()), name));
      }
    }
    replicas = node -> ModelStep.replica(node, 1); // only the last replica's progress is entered
    for (int node = 1; node <= now.size(); node++) {
      var replica = replicas.apply(ModelStep.nodeName(node));
      for (var operation : now.state(node).applied()) {
        made = made.handled(replica, new Handling(Outcome.DELIVERED, operation));
      }
      for (var operation : now.state(node).buffer().buffered()) {
        made = made.handled(replica, new Handling(Outcome.BUFFERED, operation));
      }
    }
    ledger = made;
    vectors = vector -> text(vector, story.nodes());
  }

  /// Returns the messages in a node's buffer, oldest arrival first.
  public List<String> buffered(String node) {
    return progress(node).buffered().stream().map(this::name).toList();
  }

  /// Returns lines that give a node's vector and buffer, and say why its value is wrong.
  public List<String> details(String node) {
    var progress = progress(node);
    var lines = new ArrayList<String>();
    lines.add(TEXTS.get("delivery.vector", vectors.apply(progress.vector())));
    for (var held : progress.buffered()) {
      var awaited = names(ledger.awaited(progress.buffer(order), held));
      lines.add(TEXTS.get("delivery.buffered", name(held), vectors.apply(held.vector()), awaited));
    }
    for (var operation : progress.repeated().stream().distinct().toList()) {
      lines.add(TEXTS.get("delivery.repeated", name(operation), progress.times(operation)));
    }
    Anomalies.effectsBeforeCauses(UpdateSet.of(progress.delivered()), KnownUpdate.allOf(ledger))
        .map(it -> TEXTS.get("delivery.premature", names(it.effect().itself()), names(it.causes())))
        .forEach(lines::add);
    var missed = OperationSet.range(0, ledger.entries().size()).minus(progress.delivered());
    if (!missed.isEmpty() && !order.rule().hasAntiEntropy()) {
      lines.add(TEXTS.get("delivery.missed", names(ledger.operations(missed))));
    }
    return lines;
  }

  private Progress progress(String node) {
    return ledger.progress(replicas.apply(node));
  }

  /// Writes a vector of the model as `(1, 1, 0)`. If a node made updates under several replica IDs,
  /// each has an entry, and all entries are named.
  private String text(PnCounter vector, int nodes) {
    var columns =
        new TreeSet<>(
            Comparator.comparing(ActorId::name, NodeNames.ORDER)
                .thenComparing(Comparator.naturalOrder()));
    ledger.entries().forEach(it -> columns.add(it.operation().author()));
    columns.addAll(
        IntStream.rangeClosed(1, nodes).mapToObj(ModelStep::nodeName).map(replicas).toList());
    boolean isNamed = columns.size() > nodes;
    return columns.stream()
        .map(
            it -> (isNamed ? ModelStep.replicaName(it) + ": " : "") + vector.tally(it).increments())
        .collect(Collectors.joining(", ", "(", ")"));
  }

  private String names(UpdateSet operations) {
    return names(ledger.operations(operations.numbers()));
  }

  private String names(List<StampedOperation> operations) {
    return operations.stream().map(this::name).collect(Collectors.joining(", "));
  }

  /// Returns the name of an operation's message or, without one, its author and number.
  private String name(StampedOperation operation) {
    return ledger.name(operation).orElse(operation.author().name() + ":" + operation.number());
  }
}
