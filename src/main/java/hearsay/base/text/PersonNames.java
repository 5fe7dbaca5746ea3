package hearsay.base.text;

import java.text.Collator;
import java.text.Normalizer;
import java.util.Arrays;
import java.util.Comparator;
import java.util.List;
import java.util.Locale;
import java.util.function.BiPredicate;
import java.util.regex.Pattern;
import java.util.stream.IntStream;

/// Sorts and compares people's names.
public final class PersonNames {
  private static final Pattern WORD_BREAK = Pattern.compile("[^\\p{L}\\p{M}\\p{N}]+");
  private static final Pattern APOSTROPHE = Pattern.compile("['’]");
  private static final Pattern ACCENT = Pattern.compile("\\p{InCombiningDiacriticalMarks}");

  private PersonNames() {}

  /// Returns the order of a class list: word by word, in the alphabet of the display language.
  public static Comparator<String> order() {
    var language = Language.current();
    var collator = Collator.getInstance(language);
    collator.setStrength(Collator.PRIMARY);
    collator.setDecomposition(Collator.CANONICAL_DECOMPOSITION);
    return Comparator.comparing(
            (String name) -> split(name, language),
            (one, other) -> Arrays.compare(one, other, collator))
        .thenComparing(Comparator.naturalOrder());
  }

  /// Whether two names differ at most in case, accents, punctuation and the order of their words.
  /// One may be written as a single word, as `hazelben` is for `Ben Hazel`.
  public static boolean areSame(String one, String other) {
    return inAnySpelling(
        one, other, (a, b) -> sorted(a).equals(sorted(b)) || joinsTo(a, b) || joinsTo(b, a));
  }

  /// Whether two names are [the same][#areSame], or one only adds words to the other.
  public static boolean areCompatible(String one, String other) {
    return areSame(one, other)
        || inAnySpelling(one, other, (a, b) -> a.containsAll(b) || b.containsAll(a));
  }

  /// `Müller` may be written `Muller` or `Mueller`.
  private static boolean inAnySpelling(
      String one, String other, BiPredicate<List<String>, List<String>> test) {
    for (var umlaut : List.of("", "e")) {
      var first = words(one, umlaut);
      var second = words(other, umlaut);
      if (!first.isEmpty() && !second.isEmpty() && test.test(first, second)) {
        return true;
      }
    }
    return false;
  }

  /// Whether the words give the other name's letters when some move from the end to the front.
  private static boolean joinsTo(List<String> words, List<String> other) {
    var letters = String.join("", other);
    return IntStream.range(0, words.size())
        .mapToObj(i ->
            String.join("", words.subList(i, words.size())) + String.join("", words.subList(0, i)))
        .anyMatch(letters::equals);
  }

  private static List<String> sorted(List<String> words) {
    return words.stream().sorted().toList();
  }

  private static List<String> words(String name, String umlaut) {
    var decomposed = Normalizer.normalize(name, Normalizer.Form.NFKD).replace("\u0308", umlaut);
    return List.of(split(ACCENT.matcher(decomposed).replaceAll(""), Locale.ROOT));
  }

  /// Returns the words in lower case. It replaces the letters that Unicode does not decompose into
  /// a letter and an accent, which a [Collator] would put after `z`.
  private static String[] split(String name, Locale language) {
    var letters =
        name.toLowerCase(language)
            .replace('ł', 'l')
            .replace('ø', 'o')
            .replace('đ', 'd')
            .replace('ħ', 'h')
            .replace('ə', 'e')
            .replace("æ", "ae")
            .replace("ß", "ss")
            .replace('ı', language.getLanguage().equals("tr") ? 'ı' : 'i');
    return WORD_BREAK
        .splitAsStream(APOSTROPHE.matcher(letters).replaceAll(""))
        .filter(word -> !word.isEmpty())
        .toArray(String[]::new);
  }
}
