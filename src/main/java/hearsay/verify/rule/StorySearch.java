package hearsay.verify.rule;

import hearsay.story.Story;
import hearsay.verify.rule.Laws.Equation;
import hearsay.verify.rule.StoryBatch.Plan;
import hearsay.verify.rule.StoryBatch.Played;
import java.util.ArrayList;
import java.util.Collections;
import java.util.EnumSet;
import java.util.HashSet;
import java.util.List;
import java.util.Optional;
import java.util.Random;
import java.util.Set;
import java.util.function.DoubleConsumer;
import java.util.function.Supplier;
import java.util.stream.Collectors;
import java.util.stream.Gatherers;
import java.util.stream.Stream;

/// The search for a witness: a story after which a node shows a wrong value. It searches stories
/// rather than states, because most states cannot be reached. The work is fixed, so the same rule
/// always gives the same result.
///
/// Short stories are tried breadth-first, and then come waves of ever longer [Swarm] stories. The
/// [Laws] are tested along the way until one breaks. That alone is no witness, but it shows where
/// to look for one.
public final class StorySearch<S> {
  public static final int NODES = 3;
  public static final int EXHAUSTIVE_STEPS = 4;

  private interface Author {
    List<ModelStep> story(Meaning meaning, int length, Random random);
  }

  private record Wave(Author author, int stories, int shortest, int longest) {
    int work() {
      return stories * (shortest + longest) / 2;
    }
  }

  /// How many stories go on from a broken law.
  private static final int SEQUELS = 400;

  private static final long SEED = 1;

  /// Up to this length, a story is also continued if its states are equal to earlier ones but not
  /// identical. That finds a `dict` in place of a `defaultdict`.
  private static final int EXACT_STEPS = 3;

  /// The short stories that share a batch. A larger one saves round trips, but delays a failure.
  private static final int BATCH_STORIES = 200;

  /// A random story tests each law once in this many steps, because the laws need many calls.
  private static final int LAW_INTERVAL = 8;

  /// How many of a witness's latest states may show that a broken law does harm.
  private static final int PROBES = 8;

  /// Roughly how much of the time the breadth-first search takes, for reporting progress.
  private static final double EXHAUSTIVE_SHARE = 0.2;

  private final Subject<S> subject;
  private final Witnesses<S> witnesses;
  private final Laws<S> laws;
  private final ModelState<S> start;
  private final Random random;
  private Optional<Counterexample> brokenLaw = Optional.empty();
  private boolean isShort;
  private boolean hasTriedSequels;
  private int stories;

  private StorySearch(Subject<S> subject, List<Property> properties, long seed) {
    this.subject = subject;
    random = new Random(seed);
    witnesses = new Witnesses<>(subject, properties.contains(Property.MEANING));
    laws = new Laws<>(subject);
    start = ModelState.start(subject, Story.MAX_NODES);
  }

  public static int randomStories(Meaning meaning) {
    return waves(meaning).stream().mapToInt(Wave::stories).sum();
  }

  /// A cart needs more stories than a counter, because one add of an item hides the loss of
  /// another.
  private static List<Wave> waves(Meaning meaning) {
    boolean isCart = meaning.isCart();
    return List.of(
        new Wave(Swarm::story, isCart ? 150 : 70, 8, 24),
        new Wave(Swarm::story, isCart ? 120 : 45, 25, 70),
        new Wave(Swarm::story, isCart ? 24 : 12, 100, 200),
        new Wave(Swarm::longRun, isCart ? 6 : 3, 170, 200));
  }

  /// Searches, and tells `progress` the estimated share of the work that is done, from 0 to 1.
  ///
  /// @param properties [Property#ALL] or [Property#LAWS]
  public static SearchResult run(
      Subject<?> subject, List<Property> properties, DoubleConsumer progress) {
    return run(subject, properties, progress, SEED);
  }

  static <S> SearchResult run(
      Subject<S> subject, List<Property> properties, DoubleConsumer progress, long seed) {
    var search = new StorySearch<>(subject, properties, seed);
    var found = search.find(waves(subject.meaning()), progress);
    var law = found.isEmpty() ? search.brokenLaw : search.explain(found.get(), search.brokenLaw);
    return new SearchResult(search.stories, found, law);
  }

  /// Searches without the laws and the longer random stories, for a rule whose calls are slow.
  public static Optional<Finding> runShort(Subject<?> subject, List<Property> properties) {
    var search = new StorySearch<>(subject, properties, SEED);
    search.isShort = true;
    return search.find(waves(subject.meaning()).subList(0, 1), _ -> {});
  }

  private Optional<Finding> find(List<Wave> waves, DoubleConsumer progress) {
    return breadthFirst(progress).or(() -> atRandom(waves, progress));
  }

  /// Returns the broken law that explains a witness, if there is one.
  ///
  /// @param earlier the law that a search gave, whose story may be shorter
  public static Optional<Counterexample> explain(
      Subject<?> subject, Counterexample witness, Optional<Counterexample> earlier) {
    return new StorySearch<>(subject, Property.LAWS, SEED).explain(witness, earlier);
  }

  /// Plays the story of a finding, tests the laws at its end if the finding needs that, and returns
  /// what goes wrong.
  public static <S> Optional<Finding> replay(
      Subject<S> subject, List<Property> properties, Finding found) {
    var search = new StorySearch<>(subject, properties, SEED);
    return search
        .firstWrongValue(found.story().steps())
        .or(() -> search.laws.check(search.lawsOf(found)));
  }

  /// Plays one story, and returns its first wrong value or failed call.
  public static <S> Optional<Finding> replay(
      Subject<S> subject, List<Property> properties, ModelStory story) {
    return new StorySearch<>(subject, properties, SEED).firstWrongValue(story.steps());
  }

  /// Of the stories that lead to the same situation, only the first is continued.
  private Optional<Finding> breadthFirst(DoubleConsumer progress) {
    var reached = new HashSet<Object>();
    var level = List.of(ModelState.start(subject, NODES));
    for (int length = 1; length <= EXHAUSTIVE_STEPS; length++) {
      boolean isExact = !isShort && length <= EXACT_STEPS;
      var next = new ArrayList<ModelState<S>>();
      var plans = level.stream().flatMap(this::everyNextStep);
      for (var batch : plans.gather(Gatherers.windowFixed(BATCH_STORIES)).toList()) {
        stories += batch.size();
        var found =
            StoryBatch.play(
                subject,
                batch,
                played -> {
                  var novel = played.stream().filter(it -> isNew(it, isExact, reached)).toList();
                  novel.forEach(it -> next.add(it.after()));
                  return judge(played, () -> novel.stream().flatMap(it -> allLaws(it, reached)));
                });
        if (found.isPresent()) {
          return found;
        }
      }
      level = next;
      progress.accept(EXHAUSTIVE_SHARE * length / EXHAUSTIVE_STEPS);
    }
    return Optional.empty();
  }

  private Stream<Plan<S>> everyNextStep(ModelState<S> situation) {
    var steps = new ArrayList<ModelStep>();
    for (int node = 1; node <= NODES; node++) {
      for (var operation : subject.meaning().operations()) {
        steps.add(new ModelStep.Apply(node, operation));
      }
    }
    for (int from = 1; from <= NODES; from++) {
      for (int to = 1; to <= NODES; to++) {
        if (to != from) {
          steps.add(new ModelStep.Merge(from, to));
        }
      }
    }
    return steps.stream().filter(situation::allows).map(it -> new Plan<>(situation, List.of(it)));
  }

  private boolean isNew(Played<S> played, boolean isExact, Set<Object> reached) {
    boolean isNewVariant = isExact && reached.add(played.after().key(state -> state));
    return reached.add(played.after().key(subject::key)) || isNewVariant;
  }

  /// Many situations hold the same set of states, on which the laws are tested only once.
  private Stream<Equation<S>> allLaws(Played<S> played, Set<Object> reached) {
    var states = laws.statesOfNodes(played.after());
    var keys = states.stream().map(laws::key).collect(Collectors.toSet());
    return laws.equations(played, reached.add(keys) ? states : List.of()).stream();
  }

  private Optional<Finding> atRandom(List<Wave> waves, DoubleConsumer progress) {
    double work = waves.stream().mapToInt(Wave::work).sum();
    int done = 0;
    var found = afterBrokenLaw();
    for (int i = 0; i < waves.size() && found.isEmpty(); i++) {
      var wave = waves.get(i);
      found = play(wave).or(this::afterBrokenLaw);
      done += wave.work();
      progress.accept(1 - (1 - EXHAUSTIVE_SHARE) * (1 - done / work));
    }
    return found.map(this::shrink);
  }

  private Optional<Finding> afterBrokenLaw() {
    if (brokenLaw.isEmpty() || hasTriedSequels) {
      return Optional.empty();
    }
    hasTriedSequels = true;
    var law = (Counterexample) shrink(brokenLaw.get());
    brokenLaw = Optional.of(law);
    Author author = (meaning, length, dice) -> Swarm.sequel(meaning, law.story(), length, dice);
    return play(new Wave(author, SEQUELS, 10, 30));
  }

  private Optional<Finding> play(Wave wave) {
    stories += wave.stories();
    var plans = new ArrayList<Plan<S>>();
    for (int i = 0; i < wave.stories(); i++) {
      int length = random.nextInt(wave.shortest(), wave.longest());
      plans.add(new Plan<>(start, wave.author().story(subject.meaning(), length, random)));
    }
    return StoryBatch.play(
        subject, plans, played -> judge(played, () -> played.stream().flatMap(this::someLaws)));
  }

  private Stream<Equation<S>> someLaws(Played<S> played) {
    if (random.nextInt(LAW_INTERVAL) > 0) {
      return Stream.empty();
    }
    var all = new ArrayList<>(lawsAround(played));
    Collections.shuffle(all, random);
    var tested = EnumSet.noneOf(Property.class);
    return all.stream().filter(it -> tested.add(it.law())).toList().stream();
  }

  private List<Equation<S>> lawsAround(Played<S> played) {
    return laws.equations(played, laws.statesAround(played, 3));
  }

  /// Returns a witness or a failed call. A broken law is only noted, and the search goes on.
  private Optional<Finding> judge(List<Played<S>> played, Supplier<Stream<Equation<S>>> equations) {
    var witness = witnesses.among(played);
    if (witness.isPresent() || brokenLaw.isPresent() || isShort) {
      return witness;
    }
    var found = laws.check(equations.get().toList());
    if (found.orElse(null) instanceof Counterexample law) {
      brokenLaw = Optional.of(law);
      return Optional.empty();
    }
    return found;
  }

  /// A rule that has stopped answering fails in every story, so its story stays as it is.
  private Finding shrink(Finding found) {
    return subject.isAnswering()
        ? StoryShrinker.shrink(
            found, found.isForLaw() ? this::lawBrokenAtEnd : this::firstWrongValue)
        : found;
  }

  private Optional<Finding> firstWrongValue(List<ModelStep> steps) {
    return StoryBatch.play(subject, List.of(new Plan<>(start, steps)), witnesses::among);
  }

  private Optional<Finding> lawBrokenAtEnd(List<ModelStep> steps) {
    var played = played(steps);
    return played.isEmpty() ? Optional.empty() : laws.check(lawsAround(played.getLast()));
  }

  /// Returns the equations at the end of a finding's story that concern it, on the states that the
  /// short stories and the random ones test.
  private List<Equation<S>> lawsOf(Finding found) {
    var played = found.isForLaw() ? played(found.story().steps()) : List.<Played<S>>of();
    if (played.isEmpty()) {
      return List.of();
    }
    var last = played.getLast();
    var ofNodes = laws.statesOfNodes(last.after()).stream().limit(NODES).toList();
    return Stream.concat(laws.equations(last, ofNodes).stream(), lawsAround(last).stream())
        .filter(it -> !(found instanceof Counterexample law) || it.law() == law.property())
        .toList();
  }

  /// Looks among the witness's own states, because a law that broke elsewhere may be harmless. If
  /// `earlier` shows the same law doing harm in a story that is no longer, that one is shown. The
  /// laws are about merging, so they explain no story without a merge.
  private Optional<Counterexample> explain(Finding found, Optional<Counterexample> earlier) {
    if (found instanceof FailedCall || !found.story().hasMerge()) {
      return Optional.empty();
    }
    var played = played(found.story().steps());
    var latest =
        played.reversed().stream()
            .limit(PROBES)
            .map(it -> it.after().state(it.step().node()))
            .toList();
    return laws.explain(played.stream().flatMap(it -> lawsAround(it).stream()).toList(), latest)
        .map(law ->
            earlier
                .filter(it -> it.isLike(law))
                .filter(it -> it.story().steps().size() <= law.story().steps().size())
                .flatMap(it -> laws.explain(lawsOf(it), latest))
                .orElse(law));
  }

  private List<Played<S>> played(List<ModelStep> steps) {
    var all = new ArrayList<Played<S>>();
    var _ =
        StoryBatch.play(
            subject,
            List.of(new Plan<>(start, steps)),
            played -> {
              all.addAll(played);
              return Optional.empty();
            });
    return all;
  }
}
