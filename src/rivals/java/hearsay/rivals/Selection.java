package hearsay.rivals;

import java.time.Duration;
import java.util.ArrayList;
import java.util.Collections;
import java.util.List;
import java.util.Locale;
import java.util.Optional;
import java.util.regex.Matcher;
import java.util.regex.Pattern;
import java.util.stream.Stream;

/// The part of the benchmark that the command line selects. If it names no contestant, size or
/// measurement, all of that kind are selected.
///
/// @param warmUpPerNode multiplied by the cluster size, because the nodes share the processors
record Selection(
    List<Contestant> contestants,
    List<Integer> sizes,
    List<Measurement> measurements,
    Duration warmUpPerNode,
    int rounds) {
  private static final List<Integer> SIZES = List.of(3, 5, 10);
  private static final String QUICK = "quick";
  private static final Pattern ROUNDS = Pattern.compile("rounds=([1-9][0-9]?)");
  private static final Pattern WARM_UP = Pattern.compile("warm-up=([1-9][0-9]{0,5})ms");

  /// @throws IllegalArgumentException if an argument is unknown
  static Selection parse(List<String> arguments) {
    var contestants = List.of(Contestant.values());
    var measurements = List.of(Measurement.values());
    var known =
        Stream.of(contestants, SIZES, measurements, List.of(QUICK))
            .flatMap(List::stream)
            .map(Selection::key)
            .toList();
    var unknown = new ArrayList<>(arguments);
    unknown.removeAll(known);
    unknown.removeIf(ROUNDS.asMatchPredicate().or(WARM_UP.asMatchPredicate()));
    if (!unknown.isEmpty()) {
      throw new IllegalArgumentException(
          "unknown: %s; choose from %s, or set rounds=3 or warm-up=5000ms"
              .formatted(unknown, known));
    }
    return new Selection(
        named(contestants, arguments),
        named(SIZES, arguments),
        named(measurements, arguments),
        Duration.ofMillis(
            number(WARM_UP, arguments).orElse(arguments.contains(QUICK) ? 600 : 5_000)),
        number(ROUNDS, arguments).orElse(3));
  }

  private static Optional<Integer> number(Pattern setting, List<String> arguments) {
    return arguments.stream()
        .map(setting::matcher)
        .filter(Matcher::matches)
        .map(match -> Integer.valueOf(match.group(1)))
        .findFirst();
  }

  private static <T> List<T> named(List<T> all, List<String> arguments) {
    var named = all.stream().filter(each -> arguments.contains(key(each))).toList();
    return named.isEmpty() ? all : named;
  }

  /// Returns the command-line name of a contestant, size or measurement.
  static String key(Object choice) {
    return choice.toString().toLowerCase(Locale.ROOT).replace('_', '-');
  }

  /// Returns the selected measurements that apply to a contestant on a cluster of this size.
  List<Measurement> measurements(Contestant contestant, int size) {
    return measurements.stream()
        .filter(each -> each.appliesTo(size) && contestant.supports(each))
        .toList();
  }

  /// Returns the contestants in their order for a round. Each round begins with the next one.
  List<Contestant> order(int round) {
    var order = new ArrayList<>(contestants);
    Collections.rotate(order, -round);
    return order;
  }
}
