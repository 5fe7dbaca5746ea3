package hearsay.rivals;

import static java.util.stream.Collectors.joining;

import java.util.ArrayList;
import java.util.HashMap;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Locale;
import java.util.Map;
import java.util.stream.IntStream;
import java.util.stream.Stream;

/// The results in Markdown. Each cell gives the median of the rounds and their range. The first
/// contestant has absolute values, and the others have ratios to its value in the same round. A row
/// without a unit holds plain counts.
final class Table {
  /// Receives the results of one contestant in one round.
  interface Column {
    void put(String row, String unit, double value);
  }

  private record Key(String row, Contestant contestant, int round) {}

  private final List<Contestant> contestants;
  private final int rounds;
  private final Map<String, String> units = new LinkedHashMap<>();
  private final Map<Key, Double> values = new HashMap<>();

  Table(List<Contestant> contestants, int rounds) {
    this.contestants = contestants;
    this.rounds = rounds;
  }

  Column column(Contestant contestant, int round) {
    return (row, unit, value) -> {
      units.put(row, unit);
      values.put(new Key(row, contestant, round), value);
      System.out.printf(Locale.ROOT, "  %s: %.3f %s%n", row, value, unit);
    };
  }

  List<String> lines() {
    var lines = new ArrayList<String>();
    lines.add(line("Measurement", contestants.stream().map(c -> "`" + Selection.key(c) + "`")));
    lines.add("|---|" + "--:|".repeat(contestants.size()));
    for (var row : units.keySet()) {
      lines.add(line(row, contestants.stream().map(contestant -> cell(row, contestant))));
    }
    return lines;
  }

  private String cell(String row, Contestant contestant) {
    var unit = units.getOrDefault(row, "");
    var baseline = contestants.getFirst();
    var isRatio = !unit.isEmpty() && contestant != baseline;
    var sorted =
        IntStream.range(0, rounds)
            .mapToDouble(r -> value(row, contestant, r) / (isRatio ? value(row, baseline, r) : 1))
            .filter(Double::isFinite)
            .sorted()
            .toArray();
    return summary(sorted, isRatio ? "×" : (" " + unit).stripTrailing());
  }

  private double value(String row, Contestant contestant, int round) {
    return values.getOrDefault(new Key(row, contestant, round), Double.NaN);
  }

  private String summary(double[] sorted, String suffix) {
    var count = sorted.length;
    if (count == 0) {
      return "–";
    }
    var median = (sorted[(count - 1) / 2] + sorted[count / 2]) / 2;
    var range =
        count == 1 ? "" : " (%s–%s)".formatted(number(sorted[0]), number(sorted[count - 1]));
    var missing = count == rounds ? "" : ", %d of %d rounds".formatted(count, rounds);
    return number(median) + suffix + range + missing;
  }

  private static String line(String first, Stream<String> others) {
    return Stream.concat(Stream.of(first), others).collect(joining(" | ", "| ", " |"));
  }

  /// Two digits are more than a busy machine can promise.
  private static String number(double value) {
    return String.format(Locale.ROOT, value == 0 || value >= 10 ? "%,.0f" : "%.2g", value);
  }
}
