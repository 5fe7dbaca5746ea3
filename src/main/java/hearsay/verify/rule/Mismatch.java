package hearsay.verify.rule;

import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.regex.Pattern;
import java.util.stream.IntStream;
import java.util.stream.Stream;
import org.jspecify.annotations.Nullable;

/// The first place at which two printed states differ.
///
/// @param path the fields, keys and indexes that lead there, such as `.totals['n1'][0]`
/// @param one what the first state has there, or an empty string if it has nothing
/// @param other the same for the second state
public record Mismatch(String path, String one, String other) {
  /// The text before the elements of a set.
  private static final Pattern SET = Pattern.compile("(?s).*\\{|set\\(");

  /// The text before a collection that Python prints inside its type's name.
  private static final Pattern WRAPPER =
      Pattern.compile("(?:Counter|defaultdict|OrderedDict|frozenset|deque)\\(");

  static Optional<Mismatch> between(
      String path, @Nullable PrintedState a, @Nullable PrintedState b) {
    if (a == null || b == null || !a.texts().equals(b.texts())) {
      return Optional.of(
          new Mismatch(path, a == null ? "" : a.value(), b == null ? "" : b.value()));
    }
    return first(
        IntStream.range(0, a.groups().size())
            .mapToObj(i -> inGroup(path, a.texts().get(i), a.groups().get(i), b.groups().get(i))));
  }

  private static Optional<Mismatch> inGroup(
      String path, String opening, List<PrintedState> a, List<PrintedState> b) {
    var keyedA = byKey(a);
    var keyedB = byKey(b);
    boolean isUnordered = SET.matcher(opening).matches();
    if (keyedA.size() == a.size() && keyedB.size() == b.size() && !opening.equals("[")) {
      return first(
          Stream.concat(a.stream(), b.stream())
              .map(PrintedState::key)
              .distinct()
              .map(
                  key -> between(path + step(key, isUnordered), keyedA.get(key), keyedB.get(key))));
    }
    if (isUnordered) {
      return Optional.of(new Mismatch(path, surplus(a, b), surplus(b, a)))
          .filter(it -> !it.one.equals(it.other));
    }
    boolean isWrapper = WRAPPER.matcher(opening).matches();
    return first(
        IntStream.range(0, Math.max(a.size(), b.size()))
            .mapToObj(i ->
                between(isWrapper ? path : path + "[" + i + "]", element(a, i), element(b, i))));
  }

  /// An entry in a list is compared as a whole, with its key.
  private static @Nullable PrintedState element(List<PrintedState> parts, int index) {
    if (index >= parts.size()) {
      return null;
    }
    var part = parts.get(index);
    return part.key().isEmpty()
        ? part
        : new PrintedState("", List.of(part.key() + part.value()), List.of());
  }

  private static String step(String key, boolean isOfMap) {
    var name = key.replaceFirst(" ?(?:: |=)$", "");
    return isOfMap ? "[" + name + "]" : "." + name;
  }

  private static Map<String, PrintedState> byKey(List<PrintedState> parts) {
    var keyed = new HashMap<String, PrintedState>();
    parts.stream()
        .filter(part -> !part.key().isEmpty())
        .forEach(part -> keyed.put(part.key(), part));
    return keyed;
  }

  /// Returns the first element that a set holds more often than another, or an empty string.
  private static String surplus(List<PrintedState> set, List<PrintedState> other) {
    var left = new HashMap<String, Integer>();
    other.forEach(part -> left.merge(part.key() + part.value(), 1, Integer::sum));
    for (var part : set) {
      var text = part.key() + part.value();
      if (left.merge(text, -1, Integer::sum) < 0) {
        return text;
      }
    }
    return "";
  }

  private static Optional<Mismatch> first(Stream<Optional<Mismatch>> found) {
    return found.flatMap(Optional::stream).findFirst();
  }
}
