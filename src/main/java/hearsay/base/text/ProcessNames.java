package hearsay.base.text;

import java.text.Normalizer;
import java.util.List;
import java.util.Locale;
import java.util.Optional;
import java.util.function.Supplier;
import java.util.function.UnaryOperator;
import java.util.regex.Matcher;
import java.util.regex.Pattern;
import java.util.stream.IntStream;

/// The names that a story gives to n1, n2 and so on. Only this type turns a node's ID into its
/// name, or a typed word into an ID.
///
/// Sentences are written with IDs, and a view passes all its finished text through [#in], so that
/// no sentence needs to know the names. A sentence that quotes the user, such as an event's name or
/// a rule's output, wraps that part in [#verbatim]. Without names, no text is searched.
public record ProcessNames(List<String> list) {
  public static final ProcessNames NONE = new ProcessNames(List.of());

  /// A regular expression for a name, in any alphabet.
  public static final String WORD = "\\p{L}[\\p{L}\\p{M}\\p{Nd}_]*+";

  /// An ID that is no part of a longer word, such as the file `n1.wal` or the event in `P=n1`.
  private static final Pattern ID =
      Pattern.compile(
          "(?<![\\p{L}\\p{M}\\p{N}_=])n([1-9]\\d{0,3})(?![\\p{L}\\p{M}\\p{N}_]|\\.\\p{Ll})");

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
    for (int i = 0; i < list.size(); i++) {
      if (node.equals(id(i))) {
        return displayed(list.get(i));
      }
    }
    return node;
  }

  /// Prepares the name of a node or a side for a sentence. A Hebrew or Arabic name gets direction
  /// marks, or the two names in "n1→n2" would change places on the screen.
  public static String displayed(String name) {
    return Direction.hasRightToLeft(name)
        ? Direction.LEFT_TO_RIGHT + name + Direction.LEFT_TO_RIGHT
        : name;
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
    if (isEmpty()) {
      return text;
    }
    var named = ID.matcher(text).replaceAll(id -> Matcher.quoteReplacement(name(id.group())));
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
        .toLowerCase(Locale.ROOT)
        .replace("i\u0307", "i");
  }

  /// Greek capitals are written without their accents.
  private static String capitals(String word) {
    return Normalizer.normalize(lowerCase(word).toUpperCase(Locale.ROOT), Normalizer.Form.NFD)
        .replaceAll("(?<=\\p{IsGreek})\\p{M}+", "");
  }
}
