package hearsay.base.text;

import java.util.Comparator;
import java.util.List;
import java.util.Locale;
import java.util.Map;
import java.util.ResourceBundle;
import java.util.concurrent.ConcurrentHashMap;
import java.util.regex.Matcher;
import java.util.regex.Pattern;
import java.util.stream.Collectors;
import java.util.stream.IntStream;
import java.util.stream.Stream;

/// A translator for English text stored in recordings and other files. Text that matches none of a
/// bundle's English templates is left unchanged. Thread-safe.
public final class StoredTextTranslator {
  /// Maximum number of cached translations. The limit keeps untrusted files from exhausting memory.
  private static final int MAX_CACHED = 4_096;

  private static final Pattern PLACEHOLDER = Pattern.compile("\\{\\d}");

  /// An English message template, compiled to a regex with one group per placeholder. The
  /// placeholders must appear in numeric order.
  private record Template(String key, Pattern english) {}

  private record Cache(Locale language, Map<String, String> translations) {}

  private final Texts texts;
  private final String bundle;
  private volatile List<Template> templates = List.of();
  private volatile Cache cache = new Cache(Locale.ENGLISH, Map.of());

  private StoredTextTranslator(Class<?> owner, String name) {
    texts = Texts.of(owner, name);
    bundle = Texts.bundleName(owner, name);
  }

  public static StoredTextTranslator of(Class<?> owner, String name) {
    return new StoredTextTranslator(owner, name);
  }

  /// Translates English text, including the values of its placeholders, into the current language.
  public String translate(String english) {
    var language = Language.current();
    if (english.isEmpty() || isEnglish(language)) {
      return english;
    }
    var present = cache;
    if (!present.language().equals(language) || present.translations().size() >= MAX_CACHED) {
      present = new Cache(language, new ConcurrentHashMap<>());
      cache = present;
    }
    var translation = present.translations().get(english);
    if (translation == null) {
      translation = matchTemplate(english);
      present.translations().put(english, translation);
    }
    return translation;
  }

  private static boolean isEnglish(Locale language) {
    return language.getLanguage().equals("en") && !language.equals(Language.PSEUDO);
  }

  private String matchTemplate(String english) {
    for (var sentence : templates()) {
      var match = sentence.english().matcher(english.replace('\'', '’'));
      if (match.matches()) {
        return texts.get(sentence.key(), parts(match));
      }
    }
    return english;
  }

  private Object[] parts(Matcher match) {
    return IntStream.rangeClosed(1, match.groupCount())
        .mapToObj(group -> translate(match.group(group)))
        .toArray();
  }

  /// Returns the templates, longest first, so that the most specific match wins.
  private List<Template> templates() {
    if (templates.isEmpty()) {
      var english = ResourceBundle.getBundle(bundle, Locale.ENGLISH);
      templates =
          english.keySet().stream()
              .sorted(Comparator.comparingInt((String key) -> -english.getString(key).length()))
              .map(key -> new Template(key, pattern(english.getString(key))))
              .toList();
    }
    return templates;
  }

  /// Compiles a template. [#matchTemplate] turns every plain quote into ’, so ‘ matches that too.
  private static Pattern pattern(String english) {
    return Pattern.compile(
        Stream.of(PLACEHOLDER.split(english, -1))
            .map(text -> Pattern.quote(text).replace("‘", "\\E[‘’]\\Q"))
            .collect(Collectors.joining("(.+)")),
        Pattern.DOTALL);
  }
}
