package hearsay.teach.practice;

import hearsay.story.Story;
import hearsay.story.StoryException;
import hearsay.teach.lesson.expression.Value;
import java.nio.charset.StandardCharsets;
import java.text.Normalizer;
import java.util.ArrayList;
import java.util.HashMap;
import java.util.HashSet;
import java.util.List;
import java.util.Objects;
import java.util.UUID;
import java.util.function.Supplier;
import java.util.random.RandomGenerator;
import java.util.stream.IntStream;
import java.util.stream.Stream;

/// A generated story with its answers. A topic, a difficulty and a seed always give the same one.
///
/// @param steps the notation of each event
/// @param answers what belongs in each event's box
/// @param pairs the questions that follow the boxes
public record Problem(
    PracticeTopic topic,
    Difficulty difficulty,
    String seed,
    List<String> steps,
    List<Value> answers,
    List<Pair> pairs) {
  /// The most problems in one [#series].
  public static final int MAX_COUNT = 1_000;

  /// The longest seed that a user may choose.
  public static final int MAX_SEED_CHARS = 100;

  /// A series repeats a story only after this many seeds for each of its problems.
  private static final int SEEDS_PER_PROBLEM = 3;

  public Problem {
    steps = List.copyOf(steps);
    answers = List.copyOf(answers);
    pairs = List.copyOf(pairs);
  }

  /// Draws a problem. A seed is any text; spaces around it and the encoding of its accents make no
  /// difference.
  public static Problem of(PracticeTopic topic, Difficulty difficulty, String seed) {
    var plain = Normalizer.normalize(seed.strip(), Normalizer.Form.NFC);
    return of(topic, difficulty, plain, moves(topic, difficulty, plain));
  }

  private static Problem of(
      PracticeTopic topic, Difficulty difficulty, String seed, Moves<?> moves) {
    var answers = moves.answers();
    var events = moves.all().stream().map(Move::event).toList();
    return new Problem(
        topic, difficulty, seed, steps(events), answers, topic.pairs(events, answers));
  }

  static Moves<?> moves(PracticeTopic topic, Difficulty difficulty, String seed) {
    var solver = topic.solver(Vectors.of(difficulty.nodes()), topic.rule());
    return Generator.draw(solver, difficulty, hash(id(topic, difficulty, seed)));
  }

  /// Returns different problems with the seeds `7`, `7-2`, `7-3` and so on. Unlike 7, 8 and 9,
  /// these share no problem with the series of another number.
  public static Stream<Problem> series(
      PracticeTopic topic, Difficulty difficulty, String seed, int count) {
    var seen = new HashSet<List<String>>();
    return IntStream.iterate(1, n -> n + 1)
        .boxed()
        .<Problem>mapMulti((n, series) -> {
          var problem = of(topic, difficulty, n == 1 ? seed : seed.strip() + "-" + n);
          if (seen.add(problem.steps) || n > SEEDS_PER_PROBLEM * count) {
            series.accept(problem);
          }
        })
        .limit(count);
  }

  /// Returns different problems with seeds that are short enough to read out. Unless they are easy,
  /// no common wrong rule solves them.
  public static Stream<Problem> random(
      PracticeTopic topic, Difficulty difficulty, int count, RandomGenerator random) {
    Supplier<String> seeds = () -> Integer.toString(random.nextInt(100_000, 1_000_000));
    if (difficulty == Difficulty.EASY) {
      return series(topic, difficulty, seeds.get(), count);
    }
    var seen = new HashSet<List<String>>();
    return Stream.generate(seeds)
        .<Problem>mapMulti((seed, problems) -> {
          var moves = moves(topic, difficulty, seed);
          if (moves.exposesWrongRules()) {
            problems.accept(of(topic, difficulty, seed, moves));
          }
        })
        .filter(problem -> seen.add(problem.steps))
        .limit(count);
  }

  /// Whether a user may choose this seed.
  public static boolean isSeed(String text) {
    return !text.isBlank()
        && text.length() <= MAX_SEED_CHARS
        && text.chars().noneMatch(Character::isISOControl);
  }

  /// Returns the topic, the difficulty and the seed, separated by spaces.
  public String id() {
    return id(topic, difficulty, seed);
  }

  private static String id(PracticeTopic topic, Difficulty difficulty, String seed) {
    return topic.keyword() + " " + difficulty.keyword() + " " + seed;
  }

  private static long hash(String text) {
    return UUID.nameUUIDFromBytes(text.getBytes(StandardCharsets.UTF_8)).getMostSignificantBits();
  }

  private static List<String> steps(List<Event> events) {
    var steps = new ArrayList<String>();
    var messages = new HashMap<Integer, String>();
    for (var event : events) {
      var step = "n" + (event.node() + 1) + Objects.toString(event.update(), "");
      if (event.sends()) {
        messages.put(steps.size(), "m" + (messages.size() + 1));
        step += ">" + messages.get(steps.size());
      }
      steps.add(
          (event.receives() ? messages.get(event.source()) + ">" : "") + step + "=" + event.name());
    }
    return steps;
  }

  /// Returns the story in its notation.
  public String text() {
    var rule = topic.rule().isDefault() ? "" : "rule " + topic.rule().notation() + "; ";
    return rule + "nodes " + difficulty.nodes() + "; " + String.join(" ", steps);
  }

  public Story story() {
    try {
      return Story.parse(text()).withRule(topic.rule());
    } catch (StoryException invalid) {
      throw new IllegalStateException("not a valid story: " + text(), invalid);
    }
  }
}
