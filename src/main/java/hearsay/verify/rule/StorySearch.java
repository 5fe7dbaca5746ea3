package hearsay.verify.rule;

import java.util.ArrayList;
import java.util.HashSet;
import java.util.List;
import java.util.Optional;
import java.util.Set;
import java.util.SplittableRandom;
import java.util.function.Consumer;
import java.util.function.DoubleConsumer;
import java.util.function.Function;
import java.util.random.RandomGenerator;
import java.util.stream.Gatherers;
import java.util.stream.Stream;

/// The search for a story that breaks a property, or in which a call fails. It searches stories
/// rather than states, because most states cannot be reached. Short stories are tried
/// breadth-first, and longer ones at random. The same rule always gives the same result.
///
/// Stories of equal length advance together, so that a rule in another process gets its calls in
/// batches, and no call is made for a longer story while a shorter one is unchecked.
public final class StorySearch<S> {
  public static final int NODES = 3;
  public static final int EXHAUSTIVE_STEPS = 5;
  public static final int RANDOM_STORIES = 200;
  public static final int RANDOM_STEPS = 30;

  private static final long SEED = 1;

  /// Up to this length, a story is also continued if its states are equal to earlier ones but not
  /// identical. That finds a `dict` in place of a `defaultdict`, but is too costly for long
  /// stories.
  private static final int EXACT_STEPS = 3;

  /// The stories that share a batch. A larger batch saves round trips, but delays a failure.
  private static final int BATCH_STORIES = 200;

  /// Roughly how much of the time the breadth-first search takes, for reporting progress.
  private static final double EXHAUSTIVE_SHARE = 0.4;

  private record Move<S>(Situation<S> from, Step step) {
    Story story() {
      return from.story().then(step);
    }

    Played<S> play() {
      return new Played<>(from, step, from.after(step));
    }
  }

  private record Played<S>(Situation<S> before, Step step, Situation<S> after) {}

  private final Subject<S> subject;
  private final DoubleConsumer progress;
  private final PropertyChecker<S> checker;
  private final Situation<S> start;
  private final List<Step> updates = new ArrayList<>();
  private final List<Step> merges = new ArrayList<>();
  private int stories;

  /// True while every shorter story is known to pass.
  private boolean isExhaustive = true;

  private StorySearch(Subject<S> subject, List<Property> properties, DoubleConsumer progress) {
    this.subject = subject;
    this.progress = progress;
    checker = new PropertyChecker<>(subject, properties);
    start = Situation.start(subject, NODES);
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

  public static SearchResult run(Subject<?> subject, List<Property> properties) {
    return run(subject, properties, _ -> {});
  }

  /// Searches, and tells `progress` the estimated share of the work that is done, from 0 to 1.
  public static <S> SearchResult run(
      Subject<S> subject, List<Property> properties, DoubleConsumer progress) {
    var search = new StorySearch<>(subject, properties, progress);
    var found = search.breadthFirst().or(search::onEveryNode).or(search::atRandom);
    return new SearchResult(search.stories, found);
  }

  /// Of the stories that lead to the same situation, only the first is continued.
  private Optional<Finding> breadthFirst() {
    var reached = new HashSet<Object>();
    isNew(start, true, reached);
    var level = List.of(start);
    for (int length = 1; length <= EXHAUSTIVE_STEPS; length++) {
      boolean isLast = length == EXHAUSTIVE_STEPS;
      boolean isExact = length <= EXACT_STEPS;
      var next = new ArrayList<Situation<S>>();
      var batches =
          level.stream().flatMap(this::moves).gather(Gatherers.windowFixed(BATCH_STORIES)).toList();
      for (int i = 0; i < batches.size(); i++) {
        var found =
            advance(
                batches.get(i),
                played -> {
                  stories++;
                  if (!isLast && isNew(played.after(), isExact, reached)) {
                    next.add(played.after());
                  }
                });
        if (found.isPresent()) {
          stories++;
          return found;
        }
        progress.accept(isLast ? EXHAUSTIVE_SHARE * (i + 1) / batches.size() : 0);
      }
      level = next;
    }
    return Optional.empty();
  }

  private boolean isNew(Situation<S> situation, boolean isExact, Set<Object> reached) {
    boolean isNewVariant = isExact && reached.add(situation.key(state -> state));
    return reached.add(situation.key(subject::key)) || isNewVariant;
  }

  private Stream<Move<S>> moves(Situation<S> situation) {
    return Stream.concat(updates.stream(), merges.stream())
        .filter(situation::allows)
        .map(step -> new Move<>(situation, step));
  }

  /// Catches a rule that knows only the nodes and items of the other stories.
  private Optional<Finding> onEveryNode() {
    isExhaustive = false;
    for (int node = 2; node <= StoryParser.MAX_NODES; node++) {
      for (var pair : subject.meaning().opposites()) {
        stories++;
        var found =
            firstFailure(
                List.of(
                    new Step.Apply(node, pair.getFirst()),
                    new Step.Merge(node, 1),
                    new Step.Apply(node, pair.getLast()),
                    new Step.Merge(node, 1)));
        if (found.isPresent()) {
          return found.map(this::shrink);
        }
      }
    }
    return Optional.empty();
  }

  private Optional<Finding> atRandom() {
    stories += RANDOM_STORIES;
    var random = new SplittableRandom(SEED);
    var situations = new ArrayList<>(Stream.generate(() -> start).limit(RANDOM_STORIES).toList());
    for (int length = 1; length <= RANDOM_STEPS; length++) {
      var moves = situations.stream().map(situation -> randomMove(situation, random)).toList();
      situations.clear();
      var found = advance(moves, played -> situations.add(played.after()));
      if (found.isPresent()) {
        return found.map(this::shrink);
      }
      progress.accept(EXHAUSTIVE_SHARE + (1 - EXHAUSTIVE_SHARE) * length / RANDOM_STEPS);
    }
    return Optional.empty();
  }

  private Move<S> randomMove(Situation<S> situation, RandomGenerator random) {
    while (true) { // a merge is always allowed
      var steps = random.nextBoolean() ? updates : merges;
      var step = steps.get(random.nextInt(steps.size()));
      if (situation.allows(step)) {
        return new Move<>(situation, step);
      }
    }
  }

  /// Plays and checks the moves in order, up to the first that goes wrong. There are three batches,
  /// because each needs the results of the one before.
  private Optional<Finding> advance(List<Move<S>> moves, Consumer<Played<S>> passed) {
    var failed = prepare(moves, move -> move.from().calls(move.step()), Move::story, false);
    if (failed.isPresent()) {
      return failed;
    }
    var played = moves.stream().map(Move::play).toList();
    return prepareLaws(played, it -> checker.innerMerges(it.before(), it.step(), it.after()))
        .or(() -> prepareLaws(played, it -> checker.outerMerges(it.after())))
        .or(() -> check(played, passed));
  }

  private Optional<Finding> prepareLaws(
      List<Played<S>> played, Function<Played<S>, Stream<Call<S>>> calls) {
    return prepare(played, calls, it -> it.after().story(), true);
  }

  /// Sends the calls of all the moves as one batch. A failure goes to the first that made the call.
  private <M> Optional<Finding> prepare(
      List<M> moves,
      Function<M, Stream<Call<S>>> calls,
      Function<M, Story> story,
      boolean isForLaw) {
    return subject
        .prepare(moves.stream().flatMap(calls))
        .map(
            failure -> {
              var culprit =
                  moves.stream()
                      .filter(move -> calls.apply(move).anyMatch(failure.call()::equals))
                      .findFirst()
                      .orElseThrow();
              return FailedCall.of(subject, story.apply(culprit), failure, isForLaw, isExhaustive);
            });
  }

  private Optional<Finding> check(List<Played<S>> played, Consumer<Played<S>> passed) {
    for (var it : played) {
      var violation = checker.check(it.before(), it.step(), it.after());
      if (violation.isPresent()) {
        return Optional.of(new Counterexample(it.after().story(), violation.get(), isExhaustive));
      }
      passed.accept(it);
    }
    return Optional.empty();
  }

  /// Plays the steps that are allowed, up to the first that goes wrong.
  private Optional<Finding> firstFailure(List<Step> steps) {
    var empty = Situation.start(subject, Math.max(NODES, new Story(steps).nodes()));
    var situations = new ArrayList<>(List.of(empty));
    for (var step : steps) {
      if (situations.getLast().allows(step)) {
        var found =
            advance(
                List.of(new Move<>(situations.getLast(), step)), it -> situations.add(it.after()));
        if (found.isPresent()) {
          return found;
        }
      }
    }
    return Optional.empty();
  }

  /// Leaves out one or two steps at a time, for as long as the same mistake shows. A rule that has
  /// stopped answering fails in every story, so its story stays as it is.
  private Finding shrink(Finding found) {
    var steps = found.story().steps();
    for (int last = 0; last < steps.size(); last++) {
      for (int first = last; first >= 0 && subject.isAnswering(); first--) {
        var fewer = new ArrayList<>(steps);
        fewer.remove(last);
        if (first < last) {
          fewer.remove(first);
        }
        var shorter = firstFailure(fewer).filter(found::isLike);
        if (shorter.isPresent()) {
          return shrink(shorter.get());
        }
      }
    }
    return found;
  }
}
