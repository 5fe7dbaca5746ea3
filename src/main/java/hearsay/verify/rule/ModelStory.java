package hearsay.verify.rule;

import hearsay.engine.node.InjectedBug;
import hearsay.journal.event.Command;
import hearsay.journal.event.Step;
import hearsay.journal.event.Topology;
import hearsay.story.Story;
import hearsay.story.StoryException;
import java.util.ArrayList;
import java.util.List;
import java.util.Optional;
import java.util.OptionalInt;
import java.util.OptionalLong;
import java.util.stream.Collectors;

/// Steps on nodes that start empty. [Story#parse] reads the text that `toString` gives.
public record ModelStory(List<ModelStep> steps) {
  public static final ModelStory EMPTY = new ModelStory(List.of());

  public ModelStory {
    steps = List.copyOf(steps);
  }

  /// Converts a story, unless its setup or one of its steps needs real nodes.
  public static Optional<ModelStory> of(Story story) {
    var steps = new ArrayList<ModelStep>();
    story.sources().forEach(source -> step(source.written()).ifPresent(steps::add));
    var model = new ModelStory(steps);
    var setup = story.opening();
    boolean isPlain =
        setup.hasManualDelivery()
            && setup.nodes() == model.nodes()
            && setup.topology() == Topology.MESH
            && !setup.isLogged()
            && setup.bug() == InjectedBug.NONE
            && setup.consistency().isEventual();
    return Optional.of(model).filter(_ -> isPlain && steps.size() == story.entries().size());
  }

  private static Optional<ModelStep> step(Command written) {
    return Optional.ofNullable(
        switch (written) {
          case Step.Update(var node, var operation, var time, var message, _) ->
              new ModelStep.Apply(
                  number(node),
                  operation,
                  time == null ? OptionalLong.empty() : OptionalLong.of(time),
                  message == null ? OptionalInt.empty() : OptionalInt.of(number(message)));
          case Step.Send it -> new ModelStep.Send(number(it.node()), number(it.message()));
          case Step.Deliver it -> new ModelStep.Deliver(number(it.message()), number(it.to()));
          case Step.Merge it -> new ModelStep.Merge(number(it.from()), number(it.to()));
          case Step.Reset it -> new ModelStep.Restart(number(it.node()));
          case Command _ -> null;
        });
  }

  private static int number(String name) {
    return Integer.parseInt(name.substring(1));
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

  /// Whether a step can come next under any rule: it sends no message twice, and lets only a
  /// message of another node arrive.
  boolean allows(ModelStep next) {
    if (next instanceof ModelStep.Deliver(int message, int node)) {
      return sender(message).orElse(node) != node;
    }
    return next.sent().isEmpty() || sender(next.sent().getAsInt()).isEmpty();
  }

  /// Returns the story for real nodes.
  public Story toStory() {
    try {
      return Story.parse(steps.isEmpty() ? "nodes 1" : toString());
    } catch (StoryException invalid) {
      throw new IllegalStateException("not a valid story: " + this, invalid);
    }
  }

  @Override
  public String toString() {
    return steps.stream().map(ModelStep::toString).collect(Collectors.joining(" "));
  }
}
