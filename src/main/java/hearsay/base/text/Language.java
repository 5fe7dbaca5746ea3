package hearsay.base.text;

import java.util.List;
import java.util.Locale;
import java.util.Optional;
import java.util.stream.Stream;

/// The process-wide display language. The JVM's default locale is set to the root locale, so that
/// protocols and files do not depend on the user's settings. Thread-safe.
public final class Language {
  /// The supported languages, English first.
  public static final List<Locale> ALL =
      Stream.of("en", "de", "tr").map(Locale::forLanguageTag).toList();

  /// A pseudo-locale for finding untranslated or clipped text. In this locale, the English text is
  /// lengthened, accented and enclosed in brackets.
  public static final Locale PSEUDO = Locale.forLanguageTag("en-XA");

  private static final ScopedValue<Locale> OF_THREAD = ScopedValue.newInstance();

  private static volatile Locale system = Locale.ENGLISH;
  private static volatile Locale current = Locale.ENGLISH;
  private static volatile boolean isOverridden;

  private Language() {}

  /// Selects the system language if it is supported. Must be called before any text is formatted.
  public static void initialize() {
    system = Locale.getDefault(Locale.Category.DISPLAY);
    Locale.setDefault(Locale.ROOT);
    set(ofSystem());
  }

  /// Sets the language that was given on the command line, overriding the saved preference.
  public static void override(Locale language) {
    isOverridden = true;
    set(language);
  }

  public static boolean isOverridden() {
    return isOverridden;
  }

  /// Returns the system locale if its language is supported, or English otherwise.
  public static Locale ofSystem() {
    return ALL.stream().anyMatch(each -> isSame(each, system)) ? system : Locale.ENGLISH;
  }

  public static Locale current() {
    return OF_THREAD.orElse(current);
  }

  /// Runs an action with this thread's language set to English, the language of exports and stored
  /// text. The action must format all of its text before it returns.
  public static <T, X extends Throwable> T inEnglish(ScopedValue.CallableOp<T, X> action) throws X {
    return in(Locale.ENGLISH, action);
  }

  /// Like [#inEnglish], for any language.
  public static <T, X extends Throwable> T in(Locale language, ScopedValue.CallableOp<T, X> action)
      throws X {
    return ScopedValue.where(OF_THREAD, language).call(action);
  }

  /// Whether this thread is running an action of [#in], whose text is not for the window.
  static boolean isFixed() {
    return OF_THREAD.isBound();
  }

  /// Sets the display language. Untranslated texts fall back to English.
  public static void set(Locale language) {
    current = language;
    Locale.setDefault(Locale.Category.DISPLAY, language); // the toolkit's own menus
  }

  /// Parses a BCP 47 tag (`de-CH`) or POSIX locale (`de_CH.UTF-8`). Returns empty if the language
  /// is unsupported.
  public static Optional<Locale> find(String tag) {
    var wanted = Locale.forLanguageTag(tag.replaceFirst("[.@].*", "").replace('_', '-'));
    return wanted.equals(PSEUDO) || ALL.stream().anyMatch(each -> isSame(each, wanted))
        ? Optional.of(wanted)
        : Optional.empty();
  }

  /// Returns the language's native name, such as "Türkçe".
  public static String name(Locale language) {
    var name = language.getDisplayLanguage(language);
    return name.substring(0, 1).toUpperCase(language) + name.substring(1);
  }

  private static boolean isSame(Locale one, Locale other) {
    return one.getLanguage().equals(other.getLanguage());
  }
}
