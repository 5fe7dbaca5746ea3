package hearsay.journal.file.migration;

import hearsay.base.text.Detail;
import java.util.Comparator;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.ResourceBundle;
import java.util.regex.Matcher;
import java.util.regex.Pattern;

/// Converts the fixed English sentences in `legacy-details.properties` to details.
public final class LegacyDetails {
  /// The first recording format version that stores translation keys instead of English sentences.
  public static final int KEYED_VERSION = 5;

  /// Maximum length of a sentence to parse. The limit bounds the cost of regex matching.
  private static final int MAX_CHARS = 1_000;

  private static final int MAX_DEPTH = 5;

  private static final Pattern PLACEHOLDER = Pattern.compile("\\{(\\d)(\\*?)}");
  private static final ResourceBundle TABLE =
      ResourceBundle.getBundle("hearsay.journal.file.migration.legacy-details");

  /// The sentence templates in the order they are tried, longest first. Templates that start with a
  /// placeholder come last. Otherwise, one of them could wrongly match a sentence of another
  /// template, if its wording appeared in an argument of that sentence.
  private static final List<Template> TEMPLATES =
      TABLE.keySet().stream()
          .sorted()
          .map(Template::of)
          .sorted(
              Comparator.comparing((Template it) -> it.text().startsWith("{"))
                  .thenComparingInt(it -> -it.text().length()))
          .toList();

  private record Template(String key, String text, Pattern pattern) {
    static Template of(String key) {
      var text = TABLE.getString(key);
      var regex =
          PLACEHOLDER
              .matcher(Pattern.quote(text))
              .replaceAll(it ->
                  Matcher.quoteReplacement(it.group(2).isEmpty() ? "\\E(\\S+)\\Q" : "\\E(.+?)\\Q"));
      return new Template(key, text, Pattern.compile(regex, Pattern.DOTALL));
    }
  }

  /// The sentences that one reader has parsed. A Jackson reader has this as an attribute only if
  /// its file may contain sentences.
  public static final class Cache {
    private static final int MAX_CACHED = 4_096;

    private final Map<String, Detail> parsed = new HashMap<>();

    public Detail parse(String sentence) {
      if (parsed.size() == MAX_CACHED) {
        parsed.clear();
      }
      return parsed.computeIfAbsent(sentence, LegacyDetails::parse);
    }
  }

  private LegacyDetails() {}

  /// Converts a legacy sentence to a detail. An unknown sentence becomes a literal detail.
  public static Detail parse(String sentence) {
    return parse(sentence, MAX_DEPTH);
  }

  private static Detail parse(String sentence, int depth) {
    if (depth == 0 || sentence.isEmpty() || sentence.length() > MAX_CHARS) {
      return Detail.literal(sentence);
    }
    for (var template : TEMPLATES) {
      var match = template.pattern().matcher(sentence);
      if (match.matches()) {
        var arguments = new Object[match.groupCount()];
        for (int i = 0; i < arguments.length; i++) {
          boolean isNested = template.text().contains("{" + i + "*}");
          arguments[i] = parse(match.group(i + 1), isNested ? depth - 1 : 0);
        }
        return Detail.of(template.key(), arguments);
      }
    }
    return Detail.literal(sentence);
  }
}
