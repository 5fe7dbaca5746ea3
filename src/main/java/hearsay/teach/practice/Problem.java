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
import java.util.concurrent.ThreadLocalRandom;
import java.util.stream.IntStream;
import java.util.stream.Stream;

/// A generated story with its answers. A topic, a difficulty and a seed always give the same one.
///
/// @param steps the notation of each event
/// @param answers what belongs in each event's box
public record Problem(
    Topic topic, Difficulty difficulty, String seed, List<String> steps, List<Value> answers) {
  /// The most problems in one [#series].
  public static final int MAX_COUNT = 1_000;

  /// The longest seed that a user may choose.
  public static final int MAX_SEED_CHARS = 100;

  /// A series repeats a story only after this many seeds for each of its problems.
  private static final int SEEDS_PER_PROBLEM = 3;

  public Problem {
    steps = List.copyOf(steps);
    answers = List.copyOf(answers);
  }

  /// Draws a problem. A seed is any text; spaces around it and the encoding of its accents make no
  /// difference.
  public static Problem of(Topic topic, Difficulty difficulty, String seed) {
    var plain = Normalizer.normalize(seed.strip(), Normalizer.Form.NFC);
    var moves = moves(topic, difficulty, plain);
    var events = moves.all().stream().map(Move::event).toList();
    return new Problem(topic, difficulty, plain, steps(events), moves.answers());
  }

  static Moves<?> moves(Topic topic, Difficulty difficulty, String seed) {
    var solver = topic.solver(Vectors.of(difficulty.nodes()), topic.rule());
    return Generator.draw(solver, difficulty, hash(id(topic, difficulty, seed)));
  }

  /// Returns different problems with the seeds `7`, `7-2`, `7-3` and so on. Unlike 7, 8 and 9,
  /// these share no problem with the series of another number.
  public static Stream<Problem> series(Topic topic, Difficulty difficulty, String seed, int count) {
    var seen = new HashSet<List<String>>();
    return IntStream.iterate(1, n -> n + 1)
        .boxed()
        .<Problem>mapMulti(
            (n, series) -> {
              var problem = of(topic, difficulty, n == 1 ? seed : seed.strip() + "-" + n);
              if (seen.add(problem.steps) || n > SEEDS_PER_PROBLEM * count) {
                series.accept(problem);
              }
            })
        .limit(count);
  }

  /// Returns a seed that is short enough to read out.
  public static String randomSeed() {
    return Integer.toString(ThreadLocalRandom.current().nextInt(10_000, 100_000));
  }

  /// Returns the topic, the difficulty and the seed, separated by spaces.
  public String id() {
    return id(topic, difficulty, seed);
  }

  private static String id(Topic topic, Difficulty difficulty, String seed) {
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
