package hearsay.teach.lesson.file;

import hearsay.base.text.NearestWord;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.TreeMap;
import java.util.regex.Matcher;
import java.util.regex.Pattern;

/// The values of the `{name}` variables in one variant of a lesson.
record Variant(Map<String, String> values) {
  static final Variant NONE = new Variant(Map.of());

  private static final Pattern NAME = Pattern.compile("\\{(\\p{L}[\\p{L}\\p{Nd}_]*)}");

  Variant {
    values = Map.copyOf(values);
  }

  /// Uses the seed to pick each variable's value. Consecutive seeds cycle through all combinations.
  static Variant of(Map<String, List<String>> choices, long seed) {
    var values = new TreeMap<String, String>();
    long rest = seed;
    for (var choice : new TreeMap<>(choices).entrySet()) {
      int count = choice.getValue().size();
      values.put(choice.getKey(), choice.getValue().get(Math.floorMod(rest, count)));
      rest = Math.floorDiv(rest, count);
    }
    return new Variant(values);
  }

  /// Returns the seed at which every variable has the value after the one that `seed` picks. The
  /// first value follows the last.
  static long nextSeed(Map<String, List<String>> choices, long seed) {
    long next = 0;
    long weight = 1;
    long rest = seed;
    for (var values : new TreeMap<>(choices).values()) {
      int count = values.size();
      next += weight * ((Math.floorMod(rest, count) + 1) % count);
      weight *= count;
      rest = Math.floorDiv(rest, count);
    }
    return next;
  }

  static List<String> names(String text) {
    return NAME.matcher(text).results().map(name -> name.group(1)).toList();
  }

  /// Returns an error message for the first undefined variable in the text, if any.
  Optional<String> unknown(String text) {
    return names(text).stream()
        .filter(name -> !values.containsKey(name))
        .findFirst()
        .map(name ->
            "variable '%s' is not defined under 'vary'%s"
                .formatted(name, NearestWord.hint(name, values.keySet())));
  }

  String substitute(String text) {
    return NAME.matcher(text)
        .replaceAll(name -> Matcher.quoteReplacement(values.getOrDefault(name.group(1), "")));
  }

  /// Maps a zero-based index in the substituted text back to the original text.
  int sourceIndex(String text, int index) {
    int shift = 0;
    for (var name : NAME.matcher(text).results().toList()) {
      if (name.start() + shift >= index) {
        break;
      }
      int length = values.getOrDefault(name.group(1), "").length();
      if (index < name.start() + shift + length) {
        return name.start();
      }
      shift += length - name.group().length();
    }
    return index - shift;
  }
}
