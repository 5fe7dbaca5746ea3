package hearsay.verify.rule;

import hearsay.engine.crdt.Operation;
import java.util.ArrayList;
import java.util.List;
import java.util.Optional;
import java.util.OptionalInt;
import java.util.OptionalLong;
import java.util.stream.Collectors;

/// Steps on nodes that start empty. [StoryParser] reads the text that `toString` gives.
public record Story(List<Step> steps) {
  public static final Story EMPTY = new Story(List.of());

  public Story {
    steps = List.copyOf(steps);
  }

  /// Returns this story with one more step.
  public Story then(Step step) {
    var longer = new ArrayList<>(steps);
    longer.add(step);
    return new Story(longer);
  }

  /// Returns the number of nodes, which are n1 up to the highest node that a step names.
  public int nodes() {
    return steps.stream().mapToInt(Story::highestNode).max().orElse(1);
  }

  private static int highestNode(Step step) {
    return step instanceof Step.Merge(int from, int node) ? Math.max(from, node) : step.node();
  }

  /// Whether any step makes a node merge.
  public boolean hasMerge() {
    return steps.stream().anyMatch(it -> it instanceof Step.Merge || it instanceof Step.Deliver);
  }

  /// Returns this story without the times that it gives to its updates.
  public Story withExactClocks() {
    return new Story(steps.stream().map(Story::withoutTime).toList());
  }

  private static Step withoutTime(Step step) {
    return step instanceof Step.Apply(int node, var operation, _, var sent)
        ? new Step.Apply(node, operation, OptionalLong.empty(), sent)
        : step;
  }

  /// Returns the node that sends a message, if any step does.
  public OptionalInt sender(int message) {
    var sent = OptionalInt.of(message);
    return steps.stream().filter(step -> step.sent().equals(sent)).mapToInt(Step::node).findFirst();
  }

  /// Returns the lowest number that no message has.
  public int unusedMessage() {
    int message = 1;
    while (sender(message).isPresent()) {
      message++;
    }
    return message;
  }

  /// Counts the moves with which a user makes the step at `index`. Sending and delivering are two,
  /// and so are crashing and restarting. A repeated delivery needs a duplicate.
  public int moves(int index) {
    var step = steps.get(index);
    return switch (step) {
      case Step.Apply _, Step.Send _ -> 1;
      case Step.Deliver _ -> steps.subList(0, index).contains(step) ? 2 : 1;
      case Step.Merge _, Step.Restart _ -> 2;
    };
  }

  /// Returns why a step cannot come next under any rule: it reuses a message's name, or delivers a
  /// message that has not been sent, or delivers one to its sender.
  Optional<Refusal> refusal(Step next) {
    if (next.sent().isPresent() && sender(next.sent().getAsInt()).isPresent()) {
      var renamed =
          next instanceof Step.Apply(int node, var operation, var time, _)
              ? new Step.Apply(node, operation, time, OptionalInt.of(unusedMessage()))
              : new Step.Send(next.node(), unusedMessage());
      return Refusal.of("step.taken", renamed);
    }
    if (next instanceof Step.Deliver(int message, int node)) {
      int other = node == 1 ? 2 : 1;
      var sender = sender(message);
      if (sender.isEmpty()) {
        return Refusal.of("step.unsent", new Step.Send(other, message));
      }
      if (sender.getAsInt() == node) {
        return Refusal.of("step.sender", new Step.Deliver(message, other));
      }
    }
    return Optional.empty();
  }

  /// Refuses a next step that sends a whole state, and suggests how to send an operation instead.
  Optional<Refusal> refusalOfState(Step next) {
    return switch (next) {
      case Step.Send(int from, int message) ->
          Refusal.of("step.state", sending(latestUpdate(from), message));
      case Step.Merge(int from, int to) -> {
        var update = latestUpdate(from);
        var delivery = new Step.Deliver(update.sent().orElse(unusedMessage()), to);
        yield Refusal.of(
            "step.state",
            update.sent().isPresent()
                ? delivery
                : new Story(List.of(sending(update, delivery.message()), delivery)));
      }
      case Step.Apply _, Step.Deliver _, Step.Restart _ -> Optional.empty();
    };
  }

  /// Returns the node's latest update, or an example if it has made none.
  private Step.Apply latestUpdate(int node) {
    for (var step : steps.reversed()) {
      if (step instanceof Step.Apply update && update.node() == node) {
        return update;
      }
    }
    return new Step.Apply(node, Operation.of(1));
  }

  private static Step sending(Step.Apply update, int message) {
    return new Step.Apply(
        update.node(), update.operation(), update.timeMillis(), OptionalInt.of(message));
  }

  @Override
  public String toString() {
    return steps.stream().map(Step::toString).collect(Collectors.joining(" "));
  }
}
