package hearsay.ui.shell.action;

import hearsay.ui.shell.action.ActionSearch.Result;
import java.text.Normalizer;
import java.util.Collections;
import java.util.List;
import java.util.Locale;
import java.util.Optional;
import java.util.regex.MatchResult;
import java.util.regex.Pattern;
import java.util.stream.Stream;

/// What the user has typed into the search, and how well it matches an action.
final class Query {
  private static final Pattern ACCENTS = Pattern.compile("\\p{M}");

  /// A word, a number such as 8.3, or the sign of an update.
  private static final Pattern WORD = Pattern.compile("[\\p{L}\\d]+(\\.\\d+)?|\\+|-(?=\\d)");

  /// A remark, as in "Halves (left and right)".
  private static final Pattern REMARK = Pattern.compile(" \\(.*\\)");

  /// What explains a name, as in "Majority (W=3, R=3): a minority must wait".
  private static final Pattern EXPLANATION = Pattern.compile("( \\(|: ).*");

  /// The endings of plurals in the three languages, which a typed word may add to a longer word.
  private static final Pattern PLURAL = Pattern.compile("(?<=\\p{L}{4})(s|er?|l[ae]r)$");

  /// The kinds of match, best first. In all but the last, each typed word begins a word of the
  /// action, and each typed number is a whole one.
  enum Match {
    /// The action's name, word for word.
    NAME,
    /// Every word of the name, perhaps shortened, and perhaps other words of the title.
    WHOLE_NAME,
    START_OF_SUBMENU,
    /// One whole keyword of an action that is not generated from data.
    KEYWORD,
    START_OF_NAME,
    /// Whole words of the name and the path.
    TITLE,
    SHORTENED_TITLE,
    /// Words of the title, the keywords and the menu.
    WORDS,
    /// Parts of words, or words of a remark or summary, or only the menu's name.
    WEAK
  }

  private final String text;
  private final List<String> typed;

  Query(String text) {
    this.text = normalize(text);
    typed = words(text);
  }

  Optional<Match> match(Result result) {
    if (text.isEmpty()) {
      return Optional.of(Match.WEAK);
    }
    var name = words(EXPLANATION.matcher(result.name()).replaceFirst(""));
    if (!name.isEmpty()
        && name.stream().allMatch(word -> typed.stream().anyMatch(it -> fits(it, word)))
        && isAllIn(words(result.title()))) {
      return Optional.of(name.equals(typed) ? Match.NAME : Match.WHOLE_NAME);
    }
    var title = REMARK.matcher(result.title()).replaceAll("");
    var own = words(title + " " + result.keywords());
    var withMenu = Stream.concat(own.stream(), words(result.menu()).stream()).toList();
    if (!isAllIn(withMenu) || typed.stream().noneMatch(word -> isIn(word, own))) {
      var all =
          String.join(" ", result.menu(), result.title(), result.keywords(), result.summary());
      return occursIn(all) ? Optional.of(Match.WEAK) : Optional.empty();
    }
    return Optional.of(partialMatch(result, title));
  }

  private Match partialMatch(Result result, String title) {
    if (("› " + normalize(result.path())).contains("› " + text)) {
      return Match.START_OF_SUBMENU;
    }
    if (!result.action().id().isEmpty()
        && Stream.of(result.keywords().split(",")).map(Query::words).anyMatch(typed::equals)) {
      return Match.KEYWORD;
    }
    if (normalize(result.name()).startsWith(text)) {
      return Match.START_OF_NAME;
    }
    if (words(title).containsAll(typed)) {
      return Match.TITLE;
    }
    return isAllIn(words(title)) ? Match.SHORTENED_TITLE : Match.WORDS;
  }

  /// Whether the result's name has its words in the typed order, which tells n3 → n1 from n1 → n3.
  boolean hasOrderOf(Result result) {
    return typed.isEmpty() || Collections.indexOfSubList(typed, words(result.name())) >= 0;
  }

  /// Whether every typed word is in the text, even as part of a word.
  boolean occursIn(String other) {
    return Stream.of(text.split(" ")).allMatch(normalize(other)::contains);
  }

  private boolean isAllIn(List<String> words) {
    return typed.stream().allMatch(word -> isIn(word, words));
  }

  private static boolean isIn(String typed, List<String> words) {
    return words.stream().anyMatch(word -> fits(typed, word));
  }

  private static boolean fits(String typed, String word) {
    if (Character.isDigit(typed.charAt(typed.length() - 1))) {
      return word.equals(typed);
    }
    return word.startsWith(typed)
        || (typed.startsWith(word) && word.equals(PLURAL.matcher(typed).replaceFirst("")));
  }

  static List<String> words(String text) {
    return WORD.matcher(normalize(text)).results().map(MatchResult::group).toList();
  }

  private static String normalize(String text) {
    var decomposed =
        Normalizer.normalize(text.strip().toLowerCase(Locale.ROOT), Normalizer.Form.NFKD);
    return ACCENTS
        .matcher(decomposed)
        .replaceAll("")
        .replace('ı', 'i')
        .replace('–', '-')
        .replace('−', '-')
        .replace('’', '\'');
  }
}
