package hearsay.base.text;

import java.text.ChoiceFormat;
import java.text.MessageFormat;
import java.util.Date;
import java.util.List;
import java.util.Locale;
import java.util.Map;
import java.util.ResourceBundle;
import java.util.concurrent.ConcurrentHashMap;
import java.util.stream.DoubleStream;
import java.util.stream.Stream;

/// The localized texts of a package, from `texts.properties` and its translations. Each text is a
/// whole sentence with numbered placeholders, so translators can change the word order.
/// Thread-safe.
public final class Texts {
  private record Localized(
      Locale language, ResourceBundle texts, Map<String, MessageFormat> formats) {}

  /// Holds one instance per bundle, because phrases from different instances are never equal.
  private static final Map<String, Texts> INSTANCES = new ConcurrentHashMap<>();

  /// Finding a bundle searches the module's resources, which is too slow to do for each sentence.
  private static final Map<Map.Entry<Class<?>, String>, Texts> FOUND = new ConcurrentHashMap<>();

  private final String bundle;
  private final Map<Locale, Localized> localized = new ConcurrentHashMap<>();

  private Texts(String bundle) {
    this.bundle = bundle;
  }

  /// Returns the default bundle for a class; see [#bundleName].
  public static Texts of(Class<?> owner) {
    return of(owner, "texts");
  }

  public static Texts of(Class<?> owner, String name) {
    return FOUND.computeIfAbsent(Map.entry(owner, name), _ -> named(bundleName(owner, name)));
  }

  /// Returns the full name of a bundle, searching the package of `owner` and then its parents.
  public static String bundleName(Class<?> owner, String name) {
    var scope = owner.getName();
    for (int end = scope.lastIndexOf('.'); end > 0; end = scope.lastIndexOf('.', end - 1)) {
      var bundle = scope.substring(0, end + 1) + name;
      if (INSTANCES.containsKey(bundle)
          || Texts.class.getResource("/" + bundle.replace('.', '/') + ".properties") != null) {
        return bundle;
      }
    }
    throw new IllegalArgumentException("no bundle '" + name + "' for " + scope);
  }

  static Texts named(String bundle) {
    return INSTANCES.computeIfAbsent(bundle, Texts::new);
  }

  /// Creates a phrase, which is not translated until it is displayed.
  public Phrase phrase(String key, Object... arguments) {
    return new Phrase(this, key, List.of(arguments));
  }

  /// Formats a text in the current language, using [MessageFormat] if there are arguments.
  ///
  /// @throws java.util.MissingResourceException if the key is missing even in English
  public String get(String key, Object... arguments) {
    var present = localized();
    if (arguments.length == 0) {
      return text(present, key);
    }
    var sentence = present.formats().computeIfAbsent(key, _ -> format(present, key));
    var quoted = Stream.of(arguments).map(Texts::quoted).toArray();
    synchronized (sentence) { // MessageFormat is not thread-safe
      return sentence.format(quoted);
    }
  }

  /// Keeps a right-to-left argument from changing the order of its sentence.
  private static Object quoted(Object argument) {
    return argument instanceof Number || argument instanceof Date
        ? argument
        : Direction.quoted(String.valueOf(argument));
  }

  /// A choice that begins with the singular takes its plural for 0. Otherwise, no updates would
  /// read as "1 update".
  private static MessageFormat format(Localized present, String key) {
    var sentence = new MessageFormat(text(present, key), present.language());
    for (var format : sentence.getFormats()) {
      if (format instanceof ChoiceFormat choice && choice.getLimits()[0] == 1) {
        var texts = Stream.of(choice.getFormats()).map(String.class::cast).toList();
        choice.setChoices(
            DoubleStream.concat(DoubleStream.of(0), DoubleStream.of(choice.getLimits())).toArray(),
            Stream.concat(Stream.of(texts.getLast()), texts.stream()).toArray(String[]::new));
      }
    }
    return sentence;
  }

  private static String text(Localized present, String key) {
    var text = present.texts().getString(key);
    return present.language().equals(Language.PSEUDO) ? PseudoText.of(text) : text;
  }

  private Localized localized() {
    return localized.computeIfAbsent(
        Language.current(),
        language ->
            new Localized(
                language, ResourceBundle.getBundle(bundle, language), new ConcurrentHashMap<>()));
  }
}
