package hearsay.rivals;

import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import java.util.Locale;
import java.util.stream.Stream;

/// The part of the benchmark that the command line selects. If it names no contestant, size or
/// measurement, all of that kind are selected.
///
/// @param warmUpPerNode multiplied by the cluster size, because the nodes share the processors
record Selection(
    List<Contestant> contestants,
    List<Integer> sizes,
    List<Measurement> measurements,
    Duration warmUpPerNode) {
  private static final List<Integer> SIZES = List.of(3, 5, 10);
  private static final String QUICK = "quick";

  enum Measurement {
    /// The time until a read on every other node returns an update.
    VISIBLE,
    /// The time until a majority write is confirmed.
    MAJORITY,
    /// Start-up time, a burst of updates, traffic, memory and idle CPU.
    COST,
    /// The acknowledged updates that are missing after the writer is killed.
    LOSS
  }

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
    if (!unknown.isEmpty()) {
      throw new IllegalArgumentException("unknown: %s; choose from %s".formatted(unknown, known));
    }
    return new Selection(
        named(contestants, arguments),
        named(SIZES, arguments),
        named(measurements, arguments),
        Duration.ofMillis(arguments.contains(QUICK) ? 600 : 5_000));
  }

  private static <T> List<T> named(List<T> all, List<String> arguments) {
    var named = all.stream().filter(each -> arguments.contains(key(each))).toList();
    return named.isEmpty() ? all : named;
  }

  /// Returns the command-line name of a contestant, size or measurement.
  static String key(Object choice) {
    return choice.toString().toLowerCase(Locale.ROOT).replace('_', '-');
  }

  boolean has(Measurement measurement) {
    return measurements.contains(measurement);
  }
}
