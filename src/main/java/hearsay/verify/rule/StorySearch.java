package hearsay.verify.rule;

import hearsay.verify.rule.SearchResult.Counterexample;
import java.util.ArrayList;
import java.util.HashSet;
import java.util.List;
import java.util.Optional;
import java.util.SplittableRandom;
import java.util.random.RandomGenerator;

/// The search for a story that breaks a property. It searches stories rather than states, because
/// most states cannot be reached. Short stories are tried breadth-first, and longer ones at random.
/// The same rule always gives the same result.
public final class StorySearch<S> {
  public static final int NODES = 3;
  public static final int EXHAUSTIVE_STEPS = 5;
  public static final int RANDOM_STORIES = 200;
  public static final int RANDOM_STEPS = 30;

  private static final long SEED = 1;

  private record Path<S>(List<Step> steps, Situation<S> end) {
    Path<S> then(Step step) {
      var longer = new ArrayList<>(steps);
      longer.add(step);
      return new Path<>(longer, end.after(step, longer.size()));
    }
  }

  private final PropertyChecker<S> checker;
  private final Path<S> start;
  private final List<Step> updates = new ArrayList<>();
  private final List<Step> merges = new ArrayList<>();
  private int stories;

  private StorySearch(Subject<S> subject, List<Property> properties) {
    checker = new PropertyChecker<>(subject, properties);
    start = new Path<>(List.of(), Situation.start(subject, NODES));
    for (int node = 1; node <= NODES; node++) {
      for (var operation : subject.meaning().operations()) {
        updates.add(new Step.Apply(node, operation));
      }
      for (int to = 1; to <= NODES; to++) {
        if (to != node) {
          merges.add(new Step.Merge(node, to));
        }
      }
    }
  }

  public static <S> SearchResult run(Subject<S> subject, List<Property> properties) {
    var search = new StorySearch<>(subject, properties);
    var found = search.breadthFirst().or(search::atRandom);
    return new SearchResult(search.stories, found);
  }

  /// Of the stories that lead to the same situation, only the first is continued.
  private Optional<Counterexample> breadthFirst() {
    var steps = new ArrayList<>(updates);
    steps.addAll(merges);
    var reached = new HashSet<>(List.of(start.end().nodes()));
    var level = List.of(start);
    for (int length = 1; length <= EXHAUSTIVE_STEPS; length++) {
      var next = new ArrayList<Path<S>>();
      for (var path : level) {
        for (var step : steps.stream().filter(path.end()::allows).toList()) {
          stories++;
          var longer = path.then(step);
          var violation = checker.check(path.end(), step, longer.end());
          if (violation.isPresent()) {
            return Optional.of(
                new Counterexample(new Story(longer.steps()), violation.get(), true));
          }
          if (length < EXHAUSTIVE_STEPS && reached.add(longer.end().nodes())) {
            next.add(longer);
          }
        }
      }
      level = next;
    }
    return Optional.empty();
  }

  private Optional<Counterexample> atRandom() {
    var random = new SplittableRandom(SEED);
    for (int i = 0; i < RANDOM_STORIES; i++) {
      stories++;
      var found = firstFailure(randomStory(random));
      if (found.isPresent()) {
        return found.map(this::shrink);
      }
    }
    return Optional.empty();
  }

  private List<Step> randomStory(RandomGenerator random) {
    var path = start;
    while (path.steps().size() < RANDOM_STEPS) {
      var steps = random.nextBoolean() ? updates : merges;
      var step = steps.get(random.nextInt(steps.size()));
      if (path.end().allows(step)) {
        path = path.then(step);
      }
    }
    return path.steps();
  }

  /// Plays the steps that are allowed, up to the first that breaks a property.
  private Optional<Counterexample> firstFailure(List<Step> steps) {
    var path = start;
    for (var step : steps) {
      if (path.end().allows(step)) {
        var longer = path.then(step);
        var violation = checker.check(path.end(), step, longer.end());
        if (violation.isPresent()) {
          return Optional.of(new Counterexample(new Story(longer.steps()), violation.get(), false));
        }
        path = longer;
      }
    }
    return Optional.empty();
  }

  /// Leaves out one or two steps at a time, for as long as the same property still breaks.
  private Counterexample shrink(Counterexample found) {
    var steps = found.story().steps();
    for (int last = 0; last < steps.size(); last++) {
      for (int first = last; first >= 0; first--) {
        var fewer = new ArrayList<>(steps);
        fewer.remove(last);
        if (first < last) {
          fewer.remove(first);
        }
        var shorter =
            firstFailure(fewer)
                .filter(it -> it.violation().property() == found.violation().property());
        if (shorter.isPresent()) {
          return shrink(shorter.get());
        }
      }
    }
    return found;
  }
}
