package hearsay.ui.shell.help;

import hearsay.base.platform.OperatingSystem;
import hearsay.ui.shell.action.Modifiers;
import java.util.List;
import java.util.Locale;
import java.util.function.BiPredicate;
import java.util.stream.Stream;
import javafx.scene.input.KeyCharacterCombination;
import javafx.scene.input.KeyCode;
import javafx.scene.input.KeyCombination;
import javafx.scene.input.KeyEvent;

/// A translator from key events on any keyboard layout to Latin key codes. The typed character
/// takes precedence over the JavaFX key code. A non-Latin letter maps to the key at the same
/// position on a QWERTY keyboard.
public final class KeyTranslator {
  private static final String LATIN = "qwertyuiopasdfghjklzxcvbnm";

  /// The characters that Russian, Ukrainian, Greek, Hebrew and Arabic keyboard layouts assign to
  /// the keys listed in [#LATIN].
  private static final List<String> NON_LATIN_LAYOUTS =
      List.of(
          "йцукенгшщзфывапролдячсмить",
          "йцукенгшщзфівапролдячсмить",
          ";ςερτυθιοπασδφγηξκλζχψωβνμ",
          "/'קראטוןםפשדגכעיחלךזסבהנמצ",
          "ضصثقفغعهخحشسيبلاتنمئءؤرﻻىة");

  /// The characters that the digit keys of a French keyboard produce without Shift. Only on Windows
  /// and macOS does JavaFX report these keys as digits.
  private static final String FRENCH_DIGITS = "&é\"'(-è_çà";

  /// The characters that various keyboard layouts produce with the key to the left of the 1 key.
  private static final String LEFT_OF_1 = "²§ё\"";

  /// Whether the keyboard layout is French, as guessed from the locale and then from key presses.
  /// The keys `'` and `-` count as digits only on the French layout.
  private boolean isFrench = "fr".equals(System.getProperty("user.language"));

  private final BiPredicate<KeyEvent, String> layout;

  public KeyTranslator() {
    this(KeyTranslator::isOnKey);
  }

  /// @param layout tests whether the keyboard layout has a character on the pressed key
  KeyTranslator(BiPredicate<KeyEvent, String> layout) {
    this.layout = layout;
  }

  private static boolean isOnKey(KeyEvent event, String character) {
    try {
      return new KeyCharacterCombination(
              character, KeyCombination.SHIFT_ANY, KeyCombination.CONTROL_ANY)
          .match(event);
    } catch (UnsupportedOperationException _) {
      return false; // the headless platform has no keyboard layout
    }
  }

  /// Returns the character of a key press. Windows reports it without applying Shift, so the layout
  /// decides there whether a shifted digit is + or ?.
  public String character(KeyEvent event) {
    if (OperatingSystem.WINDOWS.isCurrent()
        && event.isShiftDown()
        && event.getCode().isDigitKey()) {
      return Stream.of("+", "?")
          .filter(sign -> layout.test(event, sign))
          .findFirst()
          .orElse(event.getText());
    }
    return event.getText();
  }

  public KeyCode translate(KeyEvent event) {
    if (Modifiers.isMacFullScreen(event)) {
      return KeyCode.F11;
    }
    var code = event.getCode();
    var text = character(event).toLowerCase(Locale.ROOT);
    detectLayout(code, event.isShiftDown());
    return switch (text) {
      case "+" -> KeyCode.PLUS;
      case "." -> KeyCode.PERIOD;
      case "ı" -> KeyCode.I; // the Turkish dotless i is labelled I
      case "" -> isDeadKey(code) ? KeyCode.BACK_QUOTE : code;
      default -> code.isKeypadKey() ? code : translate(code, text, Modifiers.isShortcut(event));
    };
  }

  /// Whether this is a dead key, which has no text and, on Linux, no key code.
  private static boolean isDeadKey(KeyCode code) {
    return code == KeyCode.UNDEFINED || code == KeyCode.DEAD_CIRCUMFLEX;
  }

  private void detectLayout(KeyCode code, boolean isShiftDown) {
    if (code.isDigitKey() && !code.isKeypadKey()) {
      isFrench = false;
    } else if (!isShiftDown && (code == KeyCode.AMPERSAND || code == KeyCode.LEFT_PARENTHESIS)) {
      isFrench = true;
    }
  }

  private KeyCode translate(KeyCode code, String text, boolean isShortcut) {
    int french = isFrench && !(isShortcut && text.equals("-")) ? FRENCH_DIGITS.indexOf(text) : -1;
    if (french >= 0) {
      return digit((french + 1) % 10);
    }
    if (text.matches("[0-9]")) {
      return digit(text.charAt(0) - '0');
    }
    if (!code.isDigitKey() && LEFT_OF_1.contains(text)) {
      return KeyCode.BACK_QUOTE;
    }
    return code == KeyCode.UNDEFINED ? byPosition(text) : code;
  }

  private static KeyCode digit(int digit) {
    return KeyCode.getKeyCode(Integer.toString(digit));
  }

  private static KeyCode byPosition(String text) {
    return NON_LATIN_LAYOUTS.stream()
        .map(letters -> letters.indexOf(text))
        .filter(place -> place >= 0)
        .findFirst()
        .map(
            place -> KeyCode.getKeyCode(LATIN.substring(place, place + 1).toUpperCase(Locale.ROOT)))
        .orElse(KeyCode.UNDEFINED);
  }
}
