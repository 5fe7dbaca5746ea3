package hearsay.base.text;

import static java.util.stream.Collectors.groupingBy;
import static java.util.stream.Collectors.joining;

import java.util.Comparator;
import java.util.HashMap;
import java.util.HashSet;
import java.util.List;
import java.util.Locale;
import java.util.Map;
import java.util.regex.MatchResult;
import java.util.regex.Matcher;
import java.util.regex.Pattern;
import java.util.stream.Stream;
import org.jspecify.annotations.Nullable;

/// The one short form of each name on a stage, such as NY for New York and Lis for Lisbon. The
/// forms are distinct and depend only on the names, so a view decides no more than whether to use
/// them. They are computed at the first use.
public final class ShortNames {
  private static final Pattern ID = Pattern.compile("(?i)[nm]\\d+");
  private static final Pattern SHORT = Pattern.compile("\\X{0,4}|n\\d+");
  private static final Pattern LETTER = Pattern.compile("\\X");

  /// A number, or letters up to the next capital that follows a small letter.
  private static final Pattern WORD =
      Pattern.compile("\\d++|(?:\\p{L}\\p{M}*+)+?(?:(?<=\\p{Ll})(?=\\p{Lu})|(?!\\p{L}))");

  /// How many letters each attempt takes of a name of one word, of the first of several words, and
  /// of their last.
  private record Lengths(int single, int first, int last) {}

  private static final List<Lengths> ATTEMPTS =
      List.of(
          new Lengths(3, 1, 1), new Lengths(4, 1, 2), new Lengths(5, 2, 1), new Lengths(6, 3, 3));

  private static final int MAX_WORDS = 6;

  public static final ShortNames NONE = new ShortNames(List.of(), List.of());

  private record Forms(Map<String, String> byName, Pattern names) {}

  private final List<String> nodes;
  private final List<String> sides;
  private @Nullable Forms forms;

  /// Takes names with spaces, as people read them. IDs stay whole, and sides never change the form
  /// of a node.
  public ShortNames(List<String> nodes, List<String> sides) {
    this.nodes = nodes.stream().filter(ID.asMatchPredicate().negate()).toList();
    this.sides = List.copyOf(sides);
  }

  /// Shortens every name in a text: "New York′" becomes "NY′".
  public String in(String text) {
    return in(text, 0);
  }

  /// Shortens the names that have more than `room` characters.
  public String in(String text, int room) {
    if (text.length() <= room || SHORT.matcher(text).matches()) {
      return text;
    }
    var known = forms == null ? compute() : forms;
    forms = known;
    var names = known.names.matcher(text);
    return names.replaceAll(it -> {
      var name = it.group();
      var shown = name.length() > room ? known.byName.getOrDefault(name, name) : name;
      return Matcher.quoteReplacement(shown);
    });
  }

  private Forms compute() {
    var byName = new HashMap<String, String>();
    add(nodes, byName);
    add(Stream.concat(nodes.stream(), sides.stream()).toList(), byName);
    var names =
        byName.keySet().stream()
            .filter(it -> !it.equals(byName.get(it)))
            .sorted(Comparator.comparingInt(String::length).reversed())
            .map(it -> Pattern.quote(it) + "|")
            .collect(joining("", "(?U)(?<!\\w)(?:", "(?!))(?!\\w)"));
    return new Forms(Map.copyOf(byName), Pattern.compile(names));
  }

  /// Gives each new name the first attempt that suits no other name, or else a number.
  private static void add(List<String> all, Map<String, String> forms) {
    var names = all.stream().distinct().sorted().toList();
    var taken = new HashSet<String>();
    Stream.concat(names.stream(), forms.values().stream()).forEach(it -> taken.add(folded(it)));
    names.stream().filter(SHORT.asMatchPredicate()).forEach(it -> forms.put(it, it));
    for (var lengths : ATTEMPTS) {
      var rivals = names.stream().collect(groupingBy(it -> folded(attempt(it, lengths))));
      rivals.forEach((key, group) -> {
        var name = group.getFirst();
        var form = attempt(name, lengths);
        if (group.size() == 1
            && !forms.containsKey(name)
            && !ID.matcher(form).matches()
            && (form.equals(name) || taken.add(key))) {
          forms.put(name, form);
        }
      });
    }
    var counts = new HashMap<String, Integer>();
    for (var name : names) {
      var start = start(name, 3).strip();
      while (!forms.containsKey(name)) {
        var form = start + "#" + counts.merge(start, 1, Integer::sum);
        if (taken.add(folded(form))) {
          forms.put(name, form);
        }
      }
    }
  }

  private static String attempt(String name, Lengths lengths) {
    if (name.matches(".+:\\d+")) { // an address is known by its port, or else by its end
      return name.replaceFirst(lengths.last == 1 ? ".*(?=:)" : ".*[.:](?=.+:)", "");
    }
    var words = WORD.matcher(name).results().map(MatchResult::group).toList();
    if (words.size() < 2) {
      return start(name, lengths.single);
    }
    var form = new StringBuilder();
    for (int i = Math.max(0, words.size() - MAX_WORDS); i < words.size(); i++) {
      var word = words.get(i);
      int letters = i == 0 ? lengths.first : i == words.size() - 1 ? lengths.last : 1;
      form.append(word.matches("\\d+") ? word : start(word, letters));
    }
    return form.toString();
  }

  /// A letter keeps its accents and vowel signs.
  private static String start(String word, int letters) {
    return LETTER.matcher(word).results().limit(letters).map(MatchResult::group).collect(joining());
  }

  private static String folded(String form) {
    return form.toLowerCase(Locale.ROOT);
  }

  @Override
  public boolean equals(@Nullable Object other) {
    return other instanceof ShortNames it && nodes.equals(it.nodes) && sides.equals(it.sides);
  }

  @Override
  public int hashCode() {
    return nodes.hashCode();
  }
}
