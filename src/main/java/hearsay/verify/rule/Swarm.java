package hearsay.verify.rule;

import hearsay.engine.crdt.Item;
import hearsay.engine.crdt.Operation;
import hearsay.story.Story;
import java.util.ArrayList;
import java.util.Collections;
import java.util.List;
import java.util.OptionalInt;
import java.util.OptionalLong;
import java.util.Random;
import java.util.stream.IntStream;

/// The author of one random story. Each story draws its own nodes, operations, clock and kinds of
/// step, because a bug that one mix hides is common in another (Groce et al., "Swarm Testing",
/// 2012). The steps do not depend on the rule, so some may be impossible for it.
final class Swarm {
  private static final long DAY_MILLIS = 86_400_000;

  /// A time such as the window's clocks show.
  private static final long TODAY_MILLIS = 1_800_000_000_000L;

  private enum Clock {
    /// The position of the step.
    EXACT,
    STOPPED,
    /// A few small times, with many ties.
    RANDOM,
    BACKWARD,
    JUMPING,
    /// Each node is ahead or behind by its own amount.
    SKEWED
  }

  private final Random random;
  private final List<ModelStep> steps = new ArrayList<>();
  private final List<Integer> nodes;
  private final List<Operation> raising = new ArrayList<>();
  private final List<Operation> lowering = new ArrayList<>();
  private final Clock clock;
  private final double updateShare;
  private final double loweringShare;
  private final double lateShare;
  private final double restartShare;
  private final double gatherShare;

  /// The share of the updates that the first of the nodes makes, on top of its fair share.
  private final double busyShare;

  private int messages;
  private long timeMillis;

  private Swarm(Random random, List<Integer> nodes, List<Operation> operations) {
    this.random = random;
    this.nodes = nodes;
    for (var operation : operations) {
      raising.add(operation);
      lowering.add(
          operation instanceof Operation.Add(var item)
              ? new Operation.Remove(item)
              : new Operation.Decrement(operation.tally().increments()));
    }
    clock = random.nextInt(4) == 0 ? Clock.EXACT : anyOf(List.of(Clock.values()));
    timeMillis = anyOf(List.of(0L, TODAY_MILLIS));
    updateShare = anyOf(List.of(0.3, 0.5, 0.7, 0.9));
    loweringShare = anyOf(List.of(0.1, 0.4, 0.5, 0.7, 0.8));
    lateShare = anyOf(List.of(0.0, 0.3, 0.7));
    restartShare = anyOf(List.of(0.0, 0.0, 0.05, 0.2));
    gatherShare = anyOf(List.of(0.0, 0.0, 0.1));
    busyShare = anyOf(List.of(0.0, 0.5, 0.9));
  }

  /// Returns a story of about this length.
  static List<ModelStep> story(Meaning meaning, int length, Random random) {
    var swarm = new Swarm(random, nodes(length, random), operations(meaning, random));
    switch (random.nextInt(5)) {
      case 0 -> swarm.nodes.forEach(node -> swarm.update(node, swarm.anyOf(swarm.raising)));
      case 1 -> swarm.soloRun(random.nextInt(length / 3, length * 3 / 4));
      case 2 -> swarm.reorderMessages();
      default -> {}
    }
    return swarm.finish(length);
  }

  /// Returns a story in which one replica makes almost as many updates as a story can hold.
  static List<ModelStep> longRun(Meaning meaning, int length, Random random) {
    var swarm = new Swarm(random, List.of(1, 2, 3), operations(meaning, random));
    swarm.soloRun(length * 4 / 5);
    return swarm.finish(length);
  }

  /// Returns a story that goes on from one that breaks a law, on the nodes that were active last.
  static List<ModelStep> sequel(Meaning meaning, ModelStory story, int length, Random random) {
    var past = story.steps();
    var nodes = new ArrayList<Integer>();
    past.reversed().stream().map(ModelStep::node).distinct().limit(3).forEach(nodes::add);
    int messages = past.stream().mapToInt(step -> step.sent().orElse(0)).max().orElse(0);
    var steps = new ArrayList<>(past);
    steps.add(past.size() - 1, new ModelStep.Send(past.getLast().node(), ++messages));
    for (int node : nodes) {
      steps.add(new ModelStep.Send(node, ++messages));
    }
    if (past.getLast() instanceof ModelStep.Merge(int from, _) && !nodes.contains(from)) {
      nodes.add(from);
    }
    IntStream.rangeClosed(1, Story.MAX_NODES)
        .filter(node -> !nodes.contains(node))
        .limit(random.nextInt(1, 3))
        .forEach(nodes::add);
    Collections.shuffle(nodes, random);
    var operations =
        past.stream()
            .filter(ModelStep.Apply.class::isInstance)
            .map(step -> ((ModelStep.Apply) step).operation())
            .filter(Operation.Add.class::isInstance)
            .distinct()
            .toList();
    var swarm =
        new Swarm(random, nodes, operations.isEmpty() ? operations(meaning, random) : operations);
    swarm.steps.addAll(steps);
    swarm.messages = messages;
    for (int i = random.nextInt(4); i > 0; i--) {
      swarm.deliver(swarm.anyOf(nodes));
    }
    if (random.nextBoolean()) {
      swarm.reorderMessages();
      return swarm.steps;
    }
    return swarm.finish(swarm.steps.size() + length);
  }

  /// The first node is the busy one. It is often n1, whose name is the start of three others.
  private static List<Integer> nodes(int length, Random random) {
    var all = new ArrayList<>(IntStream.rangeClosed(1, Story.MAX_NODES).boxed().toList());
    switch (random.nextInt(4)) {
      case 0 -> Collections.shuffle(all, random);
      case 1 -> Collections.reverse(all.subList(1, all.size()));
      default -> {}
    }
    int most = Math.min(all.size(), length / 2);
    int count =
        switch (random.nextInt(4)) {
          case 0 -> most;
          case 1 -> random.nextInt(2, most + 1);
          default -> random.nextInt(2, 5);
        };
    return all.subList(0, count);
  }

  /// Returns adds or increments. With few items, fewer adds hide the loss of another.
  private static List<Operation> operations(Meaning meaning, Random random) {
    if (meaning.isCart()) {
      var items = new ArrayList<>(List.of(Item.values()));
      Collections.shuffle(items, random);
      int count = Math.max(1, random.nextInt(items.size() + 1));
      return items.stream().limit(count).<Operation>map(Operation.Add::new).toList();
    }
    var amounts =
        switch (random.nextInt(4)) {
          case 0 -> IntStream.of(1);
          case 1 -> IntStream.of(1, 10);
          case 2 -> random.ints(4, 1, 100);
          default -> IntStream.of(random.nextInt(1, Story.MAX_AMOUNT), Story.MAX_AMOUNT);
        };
    return amounts.<Operation>mapToObj(Operation.Increment::new).toList();
  }

  /// The ending gathers all updates at one node. Carts are emptied there or everywhere else, so
  /// that no other add hides one that was wrongly kept or lost.
  private List<ModelStep> finish(int length) {
    while (steps.size() < length - 2 * nodes.size()) {
      addAnyStep();
    }
    int hub = anyOf(nodes);
    if (random.nextBoolean()) {
      gather(hub);
      clear(hub);
    } else {
      nodes.stream().filter(node -> node != hub).forEach(this::clear);
    }
    gather(hub);
    deliver(hub);
    steps.add(new ModelStep.Merge(hub, otherThan(hub)));
    return steps;
  }

  private void addAnyStep() {
    int node = anyOf(nodes);
    if (happens(updateShare)) {
      update(happens(busyShare) ? nodes.getFirst() : node, anyOperation());
    } else if (happens(restartShare)) {
      steps.add(new ModelStep.Restart(node));
    } else if (happens(gatherShare)) {
      gather(node);
    } else if (!happens(lateShare)) {
      steps.add(new ModelStep.Merge(otherThan(node), node));
    } else if (random.nextInt(3) == 0) {
      steps.add(new ModelStep.Send(node, ++messages));
    } else {
      deliver(node);
    }
  }

  /// One node works alone, which takes its numbers and totals high, and may end with a clean slate.
  private void soloRun(int length) {
    boolean isMixed = random.nextBoolean();
    int last = -1;
    for (int i = 0; i < length; i++) {
      boolean undoes = isMixed && last >= 0 && happens(loweringShare);
      int index = undoes ? last : random.nextInt(raising.size());
      update(nodes.getFirst(), (undoes ? lowering : raising).get(index));
      last = undoes ? -1 : index;
      if (happens(lateShare / 10)) {
        steps.add(new ModelStep.Send(nodes.getFirst(), ++messages));
      }
    }
    if (random.nextBoolean()) {
      clear(nodes.getFirst());
    }
  }

  /// A few updates are each pushed and undone. Other nodes receive some of these messages, and each
  /// other's states, in any order.
  private void reorderMessages() {
    int first = messages + 1;
    int index = random.nextInt(raising.size());
    for (int i = random.nextInt(2, 5); i > 0; i--) {
      int node = nodes.get(i % nodes.size());
      for (var operations : List.of(raising, lowering)) {
        update(node, operations.get(index));
        steps.add(new ModelStep.Send(node, ++messages));
      }
    }
    var readers =
        IntStream.rangeClosed(1, Story.MAX_NODES)
            .filter(node -> !nodes.contains(node))
            .limit(3)
            .boxed()
            .toList();
    for (int reader : readers) {
      var arrivals = new ArrayList<ModelStep>();
      IntStream.rangeClosed(first, messages)
          .forEach(m -> arrivals.add(new ModelStep.Deliver(m, reader)));
      readers.stream()
          .filter(it -> it < reader)
          .forEach(it -> arrivals.add(new ModelStep.Merge(it, reader)));
      Collections.shuffle(arrivals, random);
      steps.addAll(
          reader == readers.getLast() ? arrivals : arrivals.subList(0, random.nextInt(1, 5)));
    }
  }

  private void clear(int node) {
    lowering.forEach(operation -> update(node, operation));
  }

  private void gather(int hub) {
    nodes.stream()
        .filter(node -> node != hub)
        .forEach(it -> steps.add(new ModelStep.Merge(it, hub)));
  }

  private void deliver(int node) {
    if (messages > 0) {
      steps.add(new ModelStep.Deliver(random.nextInt(messages) + 1, node));
    }
  }

  private void update(int node, Operation operation) {
    steps.add(new ModelStep.Apply(node, operation, time(node), OptionalInt.empty()));
  }

  private OptionalLong time(int node) {
    return switch (clock) {
      case EXACT -> OptionalLong.empty();
      case STOPPED -> OptionalLong.of(timeMillis);
      case RANDOM -> OptionalLong.of(random.nextInt(-1, 5));
      case BACKWARD -> tick(-random.nextInt(1000));
      case JUMPING -> tick(DAY_MILLIS * anyOf(List.of(0, 0, 1, 40, 400, -1)) + 1);
      case SKEWED -> OptionalLong.of(tick(100).orElseThrow() + (node % 3 - 1) * 60_000L);
    };
  }

  private OptionalLong tick(long millis) {
    timeMillis += millis;
    return OptionalLong.of(timeMillis);
  }

  private Operation anyOperation() {
    return anyOf(happens(loweringShare) ? lowering : raising);
  }

  private int otherThan(int node) {
    return anyOf(nodes.stream().filter(other -> other != node).toList());
  }

  private boolean happens(double share) {
    return random.nextDouble() < share;
  }

  private <T> T anyOf(List<T> choices) {
    return choices.get(random.nextInt(choices.size()));
  }
}
