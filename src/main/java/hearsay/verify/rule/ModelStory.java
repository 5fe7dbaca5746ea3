package hearsay.verify.rule;

import hearsay.engine.crdt.Operation;
import hearsay.journal.event.Command;
import hearsay.journal.event.Step;
import java.util.ArrayList;
import java.util.List;
import java.util.Optional;
import java.util.OptionalInt;
import java.util.OptionalLong;
import java.util.stream.Collectors;

/// Steps on nodes that start empty. [StoryParser] reads the text that `toString` gives.
public record ModelStory(List<ModelStep> steps) {
  public static final ModelStory EMPTY = new ModelStory(List.of());

  public ModelStory {
    steps = List.copyOf(steps);
  }

  /// Returns this story with one more step.
  public ModelStory then(ModelStep step) {
    var longer = new ArrayList<>(steps);
    longer.add(step);
    return new ModelStory(longer);
  }

  /// Returns the number of nodes, which are n1 up to the highest node that a step names.
  public int nodes() {
    return steps.stream().mapToInt(ModelStory::highestNode).max().orElse(1);
  }

  private static int highestNode(ModelStep step) {
    return step instanceof ModelStep.Merge(int from, int node) ? Math.max(from, node) : step.node();
  }

  /// Whether any step makes a node merge.
  public boolean hasMerge() {
    return steps.stream()
        .anyMatch(it -> it instanceof ModelStep.Merge || it instanceof ModelStep.Deliver);
  }

  /// Returns this story without the times that it gives to its updates.
  public ModelStory withExactClocks() {
    return new ModelStory(steps.stream().map(ModelStory::withoutTime).toList());
  }

  private static ModelStep withoutTime(ModelStep step) {
    return step instanceof ModelStep.Apply(int node, var operation, _, var sent)
        ? new ModelStep.Apply(node, operation, OptionalLong.empty(), sent)
        : step;
  }

  /// Returns the node that sends a message, if any step does.
  public OptionalInt sender(int message) {
    var sent = OptionalInt.of(message);
    return steps.stream()
        .filter(step -> step.sent().equals(sent))
        .mapToInt(ModelStep::node)
        .findFirst();
  }

  /// Returns the lowest number that no message has.
  public int unusedMessage() {
    int message = 1;
    while (sender(message).isPresent()) {
      message++;
    }
    return message;
  }

  /// Returns the steps for real nodes. A message goes only to the nodes that the story delivers it
  /// to, and an update without a time gets its position.
  ///
  /// @param isContinuation whether the steps are part of a longer run. A message that they do not
  ///   deliver then waits for every neighbour, and if no step has a time, the nodes' clocks apply.
  public List<Command> commands(boolean isContinuation) {
    boolean isTimed =
        !isContinuation
            || steps.stream()
                .anyMatch(
                    step -> step instanceof ModelStep.Apply it && it.timeMillis().isPresent());
    long unused = steps.stream().mapToInt(step -> step.sent().orElse(0)).max().orElse(0) + 1L;
    var commands = new ArrayList<Command>();
    for (int index = 0; index < steps.size(); index++) {
      var step = steps.get(index);
      var node = ModelStep.nodeName(step.node());
      var name = step.sent().isPresent() ? ModelStep.messageName(step.sent().getAsInt()) : null;
      var later =
          laterReceivers(
              step instanceof ModelStep.Deliver it ? it.message() : step.sent().orElse(0), index);
      var to = isContinuation && later.isEmpty() ? null : later;
      commands.add(
          switch (step) {
            case ModelStep.Apply it ->
                new Command.StoryStep(
                    new Step.Update(
                        node,
                        it.operation(),
                        it.timeMillis().isPresent() ? it.timeMillis().getAsLong() : null,
                        name,
                        null),
                    new Step.Update(
                        node,
                        it.operation(),
                        isTimed ? it.timeMillisAt(index + 1) : null,
                        name,
                        to));
            case ModelStep.Send it ->
                same(new Step.Send(node, ModelStep.messageName(it.message()), to));
            case ModelStep.Deliver it ->
                same(
                    later.contains(node)
                        ? new Step.DeliverCopy(ModelStep.messageName(it.message()), node)
                        : new Step.Deliver(ModelStep.messageName(it.message()), node));
            case ModelStep.Merge it ->
                same(new Step.Merge(ModelStep.nodeName(it.from()), node, unused));
            case ModelStep.Restart _ -> same(new Step.Reset(node));
          });
    }
    return commands;
  }

  private static Command same(Step step) {
    return new Command.StoryStep(step, step);
  }

  private List<String> laterReceivers(int message, int index) {
    return steps.stream()
        .skip(index + 1L)
        .filter(step -> step instanceof ModelStep.Deliver it && it.message() == message)
        .map(step -> ModelStep.nodeName(step.node()))
        .distinct()
        .toList();
  }

  /// Returns why a step cannot come next under any rule: it reuses a message's name, or delivers a
  /// message that has not been sent, or delivers one to its sender.
  Optional<Refusal> refusal(ModelStep next) {
    if (next.sent().isPresent() && sender(next.sent().getAsInt()).isPresent()) {
      var renamed =
          next instanceof ModelStep.Apply(int node, var operation, var time, _)
              ? new ModelStep.Apply(node, operation, time, OptionalInt.of(unusedMessage()))
              : new ModelStep.Send(next.node(), unusedMessage());
      return Refusal.of("step.taken", renamed);
    }
    if (next instanceof ModelStep.Deliver(int message, int node)) {
      int other = node == 1 ? 2 : 1;
      var sender = sender(message);
      if (sender.isEmpty()) {
        return Refusal.of("step.unsent", new ModelStep.Send(other, message));
      }
      if (sender.getAsInt() == node) {
        return Refusal.of("step.sender", new ModelStep.Deliver(message, other));
      }
    }
    return Optional.empty();
  }

  /// Refuses a next step that sends a whole state, and suggests how to send an operation instead.
  Optional<Refusal> refusalOfState(ModelStep next) {
    return switch (next) {
      case ModelStep.Send(int from, int message) ->
          Refusal.of("step.state", sending(latestUpdate(from), message));
      case ModelStep.Merge(int from, int to) -> {
        var update = latestUpdate(from);
        var delivery = new ModelStep.Deliver(update.sent().orElse(unusedMessage()), to);
        yield Refusal.of(
            "step.state",
            update.sent().isPresent()
                ? delivery
                : new ModelStory(List.of(sending(update, delivery.message()), delivery)));
      }
      case ModelStep.Apply _, ModelStep.Deliver _, ModelStep.Restart _ -> Optional.empty();
    };
  }

  /// Returns the node's latest update, or an example if it has made none.
  private ModelStep.Apply latestUpdate(int node) {
    for (var step : steps.reversed()) {
      if (step instanceof ModelStep.Apply update && update.node() == node) {
        return update;
      }
    }
    return new ModelStep.Apply(node, Operation.of(1));
  }

  private static ModelStep sending(ModelStep.Apply update, int message) {
    return new ModelStep.Apply(
        update.node(), update.operation(), update.timeMillis(), OptionalInt.of(message));
  }

  @Override
  public String toString() {
    return steps.stream().map(ModelStep::toString).collect(Collectors.joining(" "));
  }
}
