package hearsay.cli.support;

import hearsay.base.text.StoredTextTranslator;
import hearsay.base.text.Texts;
import java.util.Arrays;
import org.jspecify.annotations.Nullable;

/// Localised command-line messages. The messages use unformatted numbers and ASCII apostrophes, so
/// that users can paste parts of a message into a shell.
public final class CommandTexts {
  private static final Texts TEXTS = Texts.of(CommandTexts.class);

  /// Translates the messages of picocli and of packages that are not localised.
  private static final StoredTextTranslator OTHERS =
      StoredTextTranslator.of(CommandTexts.class, "others");

  private CommandTexts() {}

  public static String get(String key, @Nullable Object... parts) {
    var words = Arrays.stream(parts).map(String::valueOf).toArray();
    return withAsciiQuotes(TEXTS.get(key, words));
  }

  /// Translates an English error message, or leaves it in English if no translation is known.
  static String translated(String message) {
    return withAsciiQuotes(OTHERS.translate(message));
  }

  public static String withAsciiQuotes(String text) {
    return text.replace('‘', '\'').replace('’', '\'');
  }
}
