package hearsay.teach.practice;

import hearsay.teach.lesson.expression.Value;
import hearsay.teach.practice.Pair.Order;
import java.util.ArrayList;
import java.util.Collections;
import java.util.Comparator;
import java.util.List;
import java.util.Random;
import java.util.function.Predicate;
import java.util.stream.Stream;

/// Chooses the pairs that end a problem: a concurrent one, an ordered one, and one of either kind.
///
/// Printed sheets depend on the choice, so the same story must get the same pairs in every release.
final class PairChoice {
  private final List<Event> events;
  private final List<List<Long>> vectors;
  private final List<Pair> candidates = new ArrayList<>();
  private final List<Pair> chosen = new ArrayList<>();

  private PairChoice(List<Event> events, List<Value> answers) {
    this.events = events;
    vectors = answers.stream().map(Vectors::entries).toList();
  }

  /// Returns three pairs, or fewer if the story has too few different vectors.
  static List<Pair> of(List<Event> events, List<Value> answers) {
    return new PairChoice(events, answers).choose();
  }

  private List<Pair> choose() {
    var random = new Random(vectors.hashCode());
    for (int first = 0; first < events.size(); first++) {
      for (int second = 0; second < events.size(); second++) {
        var order = Order.of(vectors.get(first), vectors.get(second)).orElse(null);
        if (order != null) {
          candidates.add(new Pair(first, second, order));
        }
      }
    }
    Collections.shuffle(candidates, random);
    for (boolean isConcurrent : List.of(true, false, random.nextInt(3) == 0)) {
      take(pair -> (pair.answer() == Order.CONCURRENT) == isConcurrent);
    }
    Collections.shuffle(chosen, random);
    return List.copyOf(chosen);
  }

  private void take(Predicate<Pair> isWanted) {
    candidates.stream()
        .filter(pair -> chosen.stream().noneMatch(it -> shared(it, pair) == 2))
        .min(
            Comparator.<Pair, Boolean>comparing(isWanted.negate()::test)
                .thenComparing(this::isObvious)
                .thenComparingLong(pair -> chosen.stream().mapToLong(it -> shared(it, pair)).sum()))
        .ifPresent(chosen::add);
  }

  /// Counts the vectors that two pairs have in common.
  private long shared(Pair one, Pair other) {
    return vectors(one).filter(vectors(other).toList()::contains).count();
  }

  private Stream<List<Long>> vectors(Pair pair) {
    return Stream.of(pair.first(), pair.second()).map(vectors::get);
  }

  /// Whether one line or arrow joins the events, or comparing the vectors' sums gives the answer
  /// "concurrent" away.
  private boolean isObvious(Pair pair) {
    int earlier = Math.min(pair.first(), pair.second());
    var later = events.get(Math.max(pair.first(), pair.second()));
    return later.node() == events.get(earlier).node()
        || later.source() == earlier
        || vectors(pair).map(it -> it.stream().reduce(0L, Long::sum)).distinct().count() == 1;
  }
}
