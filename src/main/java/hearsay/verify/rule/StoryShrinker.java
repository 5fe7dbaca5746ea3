package hearsay.verify.rule;

import hearsay.engine.crdt.Item;
import hearsay.engine.crdt.Operation;
import java.util.ArrayList;
import java.util.Comparator;
import java.util.List;
import java.util.Optional;
import java.util.OptionalLong;
import java.util.function.Function;
import java.util.function.IntUnaryOperator;
import java.util.function.UnaryOperator;
import java.util.stream.IntStream;
import java.util.stream.Stream;

/// Makes a story shorter and plainer for as long as it shows the same mistake.
final class StoryShrinker {
  /// The steps that all attempts together may play.
  private static final int MAX_WORK = 30_000;

  /// In a story of up to this length, any two steps are left out together.
  private static final int MAX_STEPS_FOR_PAIRS = 14;

  private static final Comparator<ModelStory> PLAINEST_FIRST =
      Comparator.<ModelStory>comparingInt(story -> story.steps().size())
          .thenComparingInt(story -> story.toString().length())
          .thenComparing(ModelStory::toString);

  private final Function<List<ModelStep>, Optional<Finding>> replay;
  private Finding best;
  private int work;

  private StoryShrinker(Finding found, Function<List<ModelStep>, Optional<Finding>> replay) {
    this.replay = replay;
    best = found;
  }

  /// Returns the plainest finding like `found`. `replay` must leave out impossible steps.
  static Finding shrink(Finding found, Function<List<ModelStep>, Optional<Finding>> replay) {
    var shrinker = new StoryShrinker(found, replay);
    ModelStory before;
    do {
      before = shrinker.best.story();
      shrinker.simplifyAllUpdates();
      shrinker.leaveOutSteps();
      shrinker.simplifyEachStep();
      shrinker.renameNodes();
    } while (!shrinker.best.story().equals(before));
    shrinker.renameItems();
    return shrinker.best;
  }

  private void leaveOutSteps() {
    for (int size = Math.max(1, steps().size() / 2); size > 0; size /= 2) {
      for (int end = steps().size(); end > 0; end = Math.min(end - size, steps().size())) {
        var fewer = new ArrayList<>(steps());
        fewer.subList(Math.max(0, end - size), end).clear();
        attempt(fewer);
      }
    }
    for (int last = 1; steps().size() <= MAX_STEPS_FOR_PAIRS && last < steps().size(); last++) {
      for (int first = 0; first < last && last < steps().size(); first++) {
        var fewer = new ArrayList<>(steps());
        fewer.remove(last);
        fewer.remove(first);
        attempt(fewer);
      }
    }
  }

  private void simplifyAllUpdates() {
    var times = times().sorted().distinct().toList();
    attemptOnUpdates(it -> at(it, OptionalLong.empty()));
    attemptOnUpdates(it -> at(it, OptionalLong.of(times.indexOf(it.timeMillisAt(0)) + 1)));
    long earliest = times().min(Long::compare).orElse(0L);
    attemptOnUpdates(it -> at(it, OptionalLong.of(it.timeMillisAt(0) - earliest)));
    attemptOnUpdates(StoryShrinker::byOne);
  }

  private void simplifyEachStep() {
    for (int i = 0; i < steps().size(); i++) {
      var plainer =
          switch (steps().get(i)) {
            case ModelStep.Apply it -> Stream.of(byOne(it), at(it, OptionalLong.empty()));
            case ModelStep.Deliver(int message, int node) ->
                Stream.of(new ModelStep.Merge(best.story().sender(message).orElseThrow(), node));
            case ModelStep.Send _, ModelStep.Merge _, ModelStep.Restart _ ->
                Stream.<ModelStep>empty();
          };
      for (ModelStep step : plainer.toList()) {
        if (i < steps().size()) {
          var changed = new ArrayList<>(steps());
          changed.set(i, step);
          attempt(changed);
        }
      }
    }
  }

  private void renameNodes() {
    var inOrder = nodes();
    attemptRenaming(node -> inOrder.indexOf(node) + 1);
    for (int from : nodes()) {
      for (int lower = 1; lower < from && nodes().contains(from); lower++) {
        int to = lower;
        attemptRenaming(node -> node == from ? to : node);
      }
    }
  }

  /// Names the items in their usual order, unless the mistake depends on the item.
  private void renameItems() {
    var used = new ArrayList<Item>();
    var renamed = new ArrayList<ModelStep>();
    for (var step : steps()) {
      if (step instanceof ModelStep.Apply(int node, Operation.OnCart old, var time, var sent)) {
        if (!used.contains(old.item())) {
          used.add(old.item());
        }
        var item = List.of(Item.values()).get(used.indexOf(old.item()));
        var operation =
            old instanceof Operation.Add ? new Operation.Add(item) : new Operation.Remove(item);
        renamed.add(new ModelStep.Apply(node, operation, time, sent));
      } else {
        renamed.add(step);
      }
    }
    replay.apply(renamed).filter(best::isLike).ifPresent(found -> best = found);
  }

  private void attemptOnUpdates(UnaryOperator<ModelStep.Apply> change) {
    attempt(
        steps().stream()
            .map(it -> it instanceof ModelStep.Apply a ? change.apply(a) : it)
            .toList());
  }

  private void attemptRenaming(IntUnaryOperator name) {
    attempt(steps().stream().flatMap(step -> renamed(step, name)).toList());
  }

  private void attempt(List<ModelStep> steps) {
    var story = new ModelStory(withTidyMessages(steps));
    if (work < MAX_WORK && PLAINEST_FIRST.compare(story, best.story()) < 0) {
      work += steps.size();
      replay.apply(story.steps()).filter(best::isLike).ifPresent(found -> best = found);
    }
  }

  private List<ModelStep> steps() {
    return best.story().steps();
  }

  private Stream<Long> times() {
    return steps().stream()
        .filter(ModelStep.Apply.class::isInstance)
        .flatMap(step -> ((ModelStep.Apply) step).timeMillis().stream().boxed());
  }

  /// Returns the nodes in the order in which the story names them.
  private List<Integer> nodes() {
    return steps().stream()
        .flatMapToInt(step ->
            step instanceof ModelStep.Merge(int from, int node)
                ? IntStream.of(from, node)
                : IntStream.of(step.node()))
        .distinct()
        .boxed()
        .toList();
  }

  private static ModelStep.Apply at(ModelStep.Apply step, OptionalLong time) {
    return step.timeMillis().isEmpty()
        ? step
        : new ModelStep.Apply(step.node(), step.operation(), time, step.sent());
  }

  private static ModelStep.Apply byOne(ModelStep.Apply step) {
    var operation =
        step.operation() instanceof Operation.OnCounter it
            ? Operation.of(Integer.signum(it.signedAmount()))
            : step.operation();
    return new ModelStep.Apply(step.node(), operation, step.timeMillis(), step.sent());
  }

  private static Stream<ModelStep> renamed(ModelStep step, IntUnaryOperator name) {
    int node = name.applyAsInt(step.node());
    return switch (step) {
      case ModelStep.Apply it ->
          Stream.of(new ModelStep.Apply(node, it.operation(), it.timeMillis(), it.sent()));
      case ModelStep.Send(_, int message) -> Stream.of(new ModelStep.Send(node, message));
      case ModelStep.Deliver(int message, _) -> Stream.of(new ModelStep.Deliver(message, node));
      case ModelStep.Merge(int from, _) ->
          name.applyAsInt(from) == node
              ? Stream.empty()
              : Stream.of(new ModelStep.Merge(name.applyAsInt(from), node));
      case ModelStep.Restart _ -> Stream.of(new ModelStep.Restart(node));
    };
  }

  /// Leaves out messages that are not both sent and delivered, and numbers the others from 1.
  private static List<ModelStep> withTidyMessages(List<ModelStep> steps) {
    var names = new ArrayList<Integer>();
    var tidy = new ArrayList<ModelStep>();
    for (var step : steps) {
      switch (step) {
        case ModelStep.Send(int node, int message) -> {
          if (steps.stream()
              .anyMatch(s -> s instanceof ModelStep.Deliver it && it.message() == message)) {
            names.add(message);
            tidy.add(new ModelStep.Send(node, names.size()));
          }
        }
        case ModelStep.Deliver(int message, int node) -> {
          if (names.contains(message)) {
            tidy.add(new ModelStep.Deliver(names.indexOf(message) + 1, node));
          }
        }
        case ModelStep.Apply _, ModelStep.Merge _, ModelStep.Restart _ -> tidy.add(step);
      }
    }
    return tidy;
  }
}
