package hearsay.base.text;

import java.text.Normalizer;
import java.util.Comparator;
import java.util.List;
import java.util.Locale;
import java.util.Optional;
import java.util.function.Supplier;
import java.util.function.UnaryOperator;
import java.util.regex.Matcher;
import java.util.regex.Pattern;
import java.util.stream.Collectors;
import java.util.stream.IntStream;
import java.util.stream.Stream;

/// The names that a story gives to n1, n2 and so on. Only this type turns a node's ID into its
/// name, or a typed word into an ID.
///
/// Sentences are written with IDs, and a view passes all its finished text through [#in], so that
/// no sentence needs to know the names. A sentence that quotes the user, such as an event's name or
/// a rule's output, wraps that part in [#verbatim]. Without names, no text is searched.
///
/// In notation a name is one word, such as `New_York`. People read it as "New York".
public record ProcessNames(List<String> list) {
  public static final ProcessNames NONE = new ProcessNames(List.of());

  /// A regular expression for a name, in any alphabet.
  public static final String WORD = "\\p{L}[\\p{L}\\p{M}\\p{Nd}_]*+";

  /// An ID that is no part of a longer word, such as the file `n1.wal` or the event in `P=n1`.
  private static final Pattern ID =
      Pattern.compile(
          "(?<![\\p{L}\\p{M}\\p{N}_=])n([1-9]\\d{0,3})(?![\\p{L}\\p{M}\\p{N}_]|\\.\\p{Ll})");

  /// An underscore between two words. One before an ID stays, so that [#ID] never finds that.
  private static final Pattern GAP = Pattern.compile("(?<=[^_])_(?=[^_])(?!n\\d)");

  /// The start of an ID that must stay. The word joiner is invisible, and hides it from [#ID].
  private static final String KEPT = "n\u2060";

  private static final ScopedValue<Boolean> DRAFTING = ScopedValue.newInstance();

  public ProcessNames {
    list = List.copyOf(list);
  }

  /// The user's own words as an argument of a [Phrase], which is formatted later.
  public record Verbatim(String text) {
    @Override
    public String toString() {
      return verbatim(text);
    }
  }

  public boolean isEmpty() {
    return list.isEmpty();
  }

  /// Returns the name to display for a node, which is its ID if it has no other.
  public String name(String node) {
    return name(node, ProcessNames::displayed);
  }

  private String name(String node, UnaryOperator<String> form) {
    for (int i = 0; i < list.size(); i++) {
      if (node.equals(id(i))) {
        return form.apply(list.get(i));
      }
    }
    return node;
  }

  /// Prepares the name of a node or a side for people: `New_York` becomes "New York".
  public static String displayed(String name) {
    return marked(spaced(name));
  }

  /// Like [#displayed], but without direction marks.
  public static String spaced(String name) {
    return name.contains("_") ? GAP.matcher(name).replaceAll(" ") : name;
  }

  /// A Hebrew or Arabic name gets direction marks, or the two names in "n1→n2" would change places.
  private static String marked(String name) {
    return Direction.hasRightToLeft(name)
        ? Direction.LEFT_TO_RIGHT + name + Direction.LEFT_TO_RIGHT
        : name;
  }

  /// Turns the displayed names in a typed text back into words: "crash New York" becomes `crash
  /// New_York`. Words that all name nodes of their own stay apart, and so do those in `clock P 1 s
  /// fast`.
  public String joined(String text) {
    var names =
        list.stream()
            .map(ProcessNames::spaced)
            .filter(it -> it.contains(" "))
            .filter(it -> Stream.of(it.split(" ")).anyMatch(word -> node(word).isEmpty()))
            .sorted(Comparator.comparingInt(String::length).reversed())
            .map(it -> it.replace(" ", "(?:_|\\h++)"))
            .collect(Collectors.joining("|"));
    return names.isEmpty()
        ? text
        : Pattern.compile(
                "(?iU)(?<![\\w=])(?:" + names + ")(?!\\w|\\h++\\p{L}++\\h++(?:fast|slow)\\b)")
            .matcher(text)
            .replaceAll(it -> it.group().replaceAll("\\h+", "_"));
  }

  /// Returns the ID of the node with this name, in any case and Unicode normal form. IŞIK finds
  /// Işık and GROSS finds Groß, unless they fit several names equally well.
  public Optional<String> node(String word) {
    return only(word, ProcessNames::lowerCase).or(() -> only(word, ProcessNames::capitals));
  }

  /// Writes a text, with names in place of the IDs outside its [#verbatim] parts.
  public String in(Supplier<String> writer) {
    return in(draft(writer));
  }

  /// Puts names in place of the IDs in a text that quotes no user, or that comes from a [#draft].
  public String in(String text) {
    return in(text, ProcessNames::displayed);
  }

  /// Like [#in(String)], for notation or a text that suggests some. Each name stays one word.
  public String inNotation(String text) {
    return in(text, ProcessNames::marked);
  }

  private String in(String text, UnaryOperator<String> form) {
    if (isEmpty()) {
      return text;
    }
    var named = ID.matcher(text).replaceAll(id -> Matcher.quoteReplacement(name(id.group(), form)));
    return DRAFTING.isBound() ? named : named.replace(KEPT, "n");
  }

  /// Builds a value with several texts, each of which must then pass through [#in(String)].
  public <T> T draft(Supplier<T> writer) {
    return isEmpty() ? writer.get() : ScopedValue.where(DRAFTING, true).call(writer::get);
  }

  /// Protects the user's own words from the names of the text that this thread is drafting, if any,
  /// and from the direction of their sentence.
  public static String verbatim(String text) {
    return Direction.quoted(DRAFTING.isBound() ? ID.matcher(text).replaceAll(KEPT + "$1") : text);
  }

  private Optional<String> only(String word, UnaryOperator<String> fold) {
    var found =
        IntStream.range(0, list.size())
            .filter(i -> fold.apply(list.get(i)).equals(fold.apply(word)))
            .toArray();
    return found.length == 1 ? Optional.of(id(found[0])) : Optional.empty();
  }

  private static String id(int index) {
    return "n" + (index + 1);
  }

  private static String lowerCase(String word) {
    return Normalizer.normalize(word.replaceAll("\\p{Cf}", ""), Normalizer.Form.NFKC)
        .replace(' ', '_')
        .toLowerCase(Locale.ROOT)
        .replace("i\u0307", "i");
  }

  /// Greek capitals are written without their accents.
  private static String capitals(String word) {
    return Normalizer.normalize(lowerCase(word).toUpperCase(Locale.ROOT), Normalizer.Form.NFD)
        .replaceAll("(?<=\\p{IsGreek})\\p{M}+", "");
  }
}
