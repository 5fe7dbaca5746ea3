package hearsay.base.text;

import java.util.Collection;
import java.util.Collections;
import java.util.HashMap;
import java.util.HashSet;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.TreeMap;
import java.util.function.UnaryOperator;
import java.util.stream.Collectors;
import java.util.stream.IntStream;
import java.util.stream.Stream;

/// Abbreviates a set of names so that all abbreviations are distinct.
public final class ShortNames {
  private static final String GAP = "…";

  /// Names that share this many leading characters are abbreviated in the same way.
  private static final int GROUP_PREFIX = 3;

  private ShortNames() {}

  /// Maps each name to a distinct label. If several names have the same preferred abbreviation,
  /// their labels show the part that differs ("wareho…east"). As a last resort, labels are
  /// numbered.
  ///
  /// @param width the maximum label length in characters, at least 2; names that fit are unchanged
  /// @param preferred the function that abbreviates a name longer than `width`
  public static Map<String, String> of(
      Collection<String> names, int width, UnaryOperator<String> preferred) {
    var labels = new HashMap<String, String>();
    names.stream().filter(name -> name.length() <= width).forEach(name -> labels.put(name, name));
    var taken = new HashSet<>(labels.values());
    var groups =
        names.stream()
            .filter(name -> name.length() > width)
            .distinct()
            .sorted()
            .collect(
                Collectors.groupingBy(
                    name -> head(name, GROUP_PREFIX), TreeMap::new, Collectors.toList()));
    var preferredCounts =
        groups.values().stream()
            .flatMap(List::stream)
            .collect(Collectors.groupingBy(preferred, Collectors.counting()));
    for (var group : groups.values()) {
      var chosen = group.stream().map(preferred).toList();
      if (chosen.stream()
          .anyMatch(
              label -> preferredCounts.getOrDefault(label, 0L) > 1 || taken.contains(label))) {
        chosen = distinguish(group, width, taken);
      }
      taken.addAll(chosen);
      for (var i = 0; i < group.size(); i++) {
        labels.put(group.get(i), chosen.get(i));
      }
    }
    return labels;
  }

  public static String withoutMiddle(String name, int width) {
    return name.length() <= width
        ? name
        : head(name, (width - 1) / 2) + GAP + tail(name, width / 2);
  }

  private static List<String> distinguish(List<String> group, int width, Set<String> taken) {
    return Stream.concat(
            group.size() > 1 ? differingParts(group, width) : Stream.empty(),
            Stream.<UnaryOperator<String>>of(
                name -> withoutMiddle(name, width), name -> head(name, width - 1) + GAP))
        .map(abbreviation -> group.stream().map(abbreviation).toList())
        .filter(labels ->
            Set.copyOf(labels).size() == group.size() && Collections.disjoint(taken, labels))
        .findFirst()
        .orElseGet(() -> numbered(group, width, taken));
  }

  /// Returns abbreviation functions that keep the part in which the names differ. The function with
  /// the most readable results comes first.
  private static Stream<UnaryOperator<String>> differingParts(List<String> sorted, int width) {
    var first = sorted.getFirst();
    var common = 0;
    while (common < first.length()
        && first.codePointAt(common) == sorted.getLast().codePointAt(common)) {
      common = first.offsetByCodePoints(common, 1);
    }
    var wordStart = common;
    while (wordStart > 0 && Character.isLetterOrDigit(first.charAt(wordStart - 1))) {
      wordStart--;
    }
    var longest = sorted.stream().mapToInt(String::length).max().orElseThrow();
    return Stream.of(wordStart, common)
        .filter(start -> start > 0)
        .flatMap(start -> {
          var lead = head(first, width - 1 - (longest - start)) + GAP;
          return Stream.<UnaryOperator<String>>of(
              name -> lead + head(name.substring(start), width - lead.length()),
              name -> withoutMiddle(name.substring(start), width),
              name -> head(name, 1) + GAP + head(name.substring(start), width - 2));
        });
  }

  private static List<String> numbered(List<String> group, int width, Set<String> taken) {
    return IntStream.iterate(1, number -> number + 1)
        .mapToObj(number -> "#" + number)
        .map(number ->
            head(group.getFirst(), Math.min(GROUP_PREFIX, width - number.length())) + number)
        .filter(label -> !taken.contains(label))
        .limit(group.size())
        .toList();
  }

  /// Returns at most `length` leading chars, without splitting a surrogate pair.
  private static String head(String text, int length) {
    var end = Math.clamp(length, 0, text.length());
    return text.substring(
        0, end > 0 && Character.isHighSurrogate(text.charAt(end - 1)) ? end - 1 : end);
  }

  private static String tail(String text, int length) {
    var start = text.length() - length;
    return text.substring(Character.isLowSurrogate(text.charAt(start)) ? start + 1 : start);
  }
}
