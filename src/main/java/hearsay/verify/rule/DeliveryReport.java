package hearsay.verify.rule;

import hearsay.base.text.Texts;
import hearsay.engine.crdt.ActorId;
import hearsay.engine.crdt.DeliveryOrder;
import hearsay.engine.crdt.PnCounter;
import hearsay.engine.crdt.StampedOperation;
import hearsay.journal.event.NodeNames;
import hearsay.story.StoryException;
import java.util.ArrayList;
import java.util.Collections;
import java.util.Comparator;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.TreeSet;
import java.util.stream.Collectors;
import java.util.stream.Stream;

/// The vectors, buffers and anomalies at the end of a story on the operation-based counter.
public final class DeliveryReport {
  private static final Texts TEXTS = Texts.of(DeliveryReport.class);

  /// @param name the operation's message, or its step if it has none
  /// @param causes the operations that its author had delivered
  private record Origin(String name, List<StampedOperation> causes) {}

  private final Map<StampedOperation, Origin> origins = new LinkedHashMap<>();
  private final ModelState<OperationModel.State> end;

  /// Plays the story.
  public DeliveryReport(DeliveryOrder order, ModelStory story) throws StoryException {
    var now = ModelState.start(new OperationModel(order), story.nodes());
    for (var step : story.steps()) {
      var before = now.state(step.node()).applied();
      now = now.then(step);
      if (step instanceof ModelStep.Apply) {
        var name =
            step.sent().isPresent() ? ModelStep.messageName(step.sent().getAsInt()) : "" + step;
        origins.put(now.state(step.node()).applied().get(before.size()), new Origin(name, before));
      }
    }
    end = now;
  }

  /// Returns the messages in a node's buffer, oldest arrival first.
  public List<String> buffered(int node) {
    return end.state(node).buffer().buffered().stream().map(it -> origin(it).name()).toList();
  }

  /// Returns lines that give a node's vector and buffer, and say why its value is wrong.
  public List<String> details(int node) {
    var buffer = end.state(node).buffer();
    var applied = end.state(node).applied();
    var lines = new ArrayList<String>();
    lines.add(TEXTS.get("delivery.vector", text(buffer.vector())));
    for (var held : buffer.buffered()) {
      var awaited =
          origin(held).causes().stream()
              .filter(it -> !buffer.isDuplicate(it))
              .filter(
                  it ->
                      buffer.order() == DeliveryOrder.CAUSAL || it.author().equals(held.author()));
      lines.add(
          TEXTS.get("delivery.buffered", origin(held).name(), text(held.vector()), names(awaited)));
    }
    for (var operation : applied.stream().distinct().toList()) {
      var name = origin(operation).name();
      int times = Collections.frequency(applied, operation);
      if (times > 1) {
        lines.add(TEXTS.get("delivery.repeated", name, times));
      }
      var lacking = names(origin(operation).causes().stream().filter(it -> !applied.contains(it)));
      if (!lacking.isEmpty()) {
        lines.add(TEXTS.get("delivery.premature", name, lacking));
      }
    }
    var missed = names(origins.keySet().stream().filter(it -> !applied.contains(it)));
    if (!missed.isEmpty() && !buffer.order().rule().hasAntiEntropy()) {
      lines.add(TEXTS.get("delivery.missed", missed));
    }
    return lines;
  }

  /// Writes a vector as `(1, 1, 0)`. If a node made updates under several replica IDs, each has an
  /// entry, and all entries are named.
  private String text(PnCounter vector) {
    var columns =
        new TreeSet<>(
            Comparator.comparing(ActorId::name, NodeNames.ORDER)
                .thenComparing(Comparator.naturalOrder()));
    origins.keySet().forEach(it -> columns.add(it.author()));
    for (int node = 1; node <= end.size(); node++) {
      columns.add(ModelStep.replica(ModelStep.nodeName(node), 1));
    }
    boolean isNamed = columns.size() > end.size();
    return columns.stream()
        .map(
            it -> (isNamed ? ModelStep.replicaName(it) + ": " : "") + vector.tally(it).increments())
        .collect(Collectors.joining(", ", "(", ")"));
  }

  private String names(Stream<StampedOperation> operations) {
    return operations.distinct().map(it -> origin(it).name()).collect(Collectors.joining(", "));
  }

  private Origin origin(StampedOperation operation) {
    return Objects.requireNonNull(origins.get(operation));
  }
}
