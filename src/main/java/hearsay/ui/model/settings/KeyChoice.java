package hearsay.ui.model.settings;

import hearsay.base.platform.OperatingSystem;
import hearsay.base.text.Texts;
import hearsay.ui.model.format.CurrentLanguage;
import java.util.HashMap;
import java.util.Locale;
import java.util.Map;
import java.util.Optional;
import java.util.regex.MatchResult;
import java.util.regex.Matcher;
import java.util.regex.Pattern;
import java.util.stream.Stream;

/// Key bindings, shared by all windows of the process. Keys are identified by their JavaFX names,
/// such as "Page Down". Only bindings that differ from the defaults are stored.
public record KeyChoice(Map<KeyCommand, String> changed) {
  public static final KeyChoice DEFAULT = new KeyChoice(Map.of());

  private static final Texts TEXTS = Texts.of(KeyChoice.class);
  private static final Pattern PLACEHOLDER = Pattern.compile("\\{([a-z_]+)}");
  private static final String BACK_QUOTE_ALIAS = "V";

  private static volatile KeyChoice current = DEFAULT;

  public KeyChoice {
    changed = Map.copyOf(changed);
  }

  /// Returns the active bindings. Thread-safe.
  public static KeyChoice current() {
    return current;
  }

  /// Activates the bindings and refreshes all texts that mention a key. Application thread only.
  static void use(KeyChoice choice) {
    current = choice;
    CurrentLanguage.refresh();
  }

  public String key(KeyCommand command) {
    return changed.getOrDefault(command, command.defaultKey());
  }

  public Optional<KeyCommand> find(String key) {
    return Stream.of(KeyCommand.values()).filter(each -> key(each).equals(key)).findFirst();
  }

  /// Whether this key also acts as the key left of 1, as V does unless it is bound to a command. On
  /// some layouts the key left of 1 is a dead key, for which Windows sends no events.
  public boolean isBackQuoteAlias(String key) {
    return key.equals(BACK_QUOTE_ALIAS) && find(key).isEmpty();
  }

  public KeyChoice with(KeyCommand command, String key) {
    var other = new HashMap<>(changed);
    if (key.equals(command.defaultKey())) {
      other.remove(command);
    } else {
      other.put(command, key);
    }
    return new KeyChoice(other);
  }

  /// Replaces command placeholders such as `{blank}` with the names of their keys.
  public static String expandKeys(String text) {
    return text.indexOf('{') < 0
        ? text
        : PLACEHOLDER.matcher(text).replaceAll(named -> Matcher.quoteReplacement(nameOf(named)));
  }

  private static String nameOf(MatchResult named) {
    return Stream.of(KeyCommand.values())
        .filter(each -> each.name().toLowerCase(Locale.ROOT).equals(named.group(1)))
        .findFirst()
        .map(command -> nameOf(current.key(command)))
        .orElse(named.group());
  }

  /// Returns the label of a key in the current language.
  public static String nameOf(String key) {
    return switch (key) {
      case "Space" -> TEXTS.get("key.space");
      case "Page Down" -> TEXTS.get("key.page_down");
      case "Page Up" -> TEXTS.get("key.page_up");
      case "Enter" -> TEXTS.get("key.enter");
      case "Home" -> TEXTS.get("key.home");
      case "End" -> TEXTS.get("key.end");
      case "Back Quote" ->
          TEXTS.get("key.left_of_1")
              + (current.isBackQuoteAlias(BACK_QUOTE_ALIAS) ? " / " + BACK_QUOTE_ALIAS : "");
      case "F11" -> OperatingSystem.MAC.isCurrent() ? "⌃⌘F" : key;
      case "Period" -> ".";
      case "Plus" -> "+";
      case "Minus" -> "−";
      case "Comma" -> ",";
      default -> key;
    };
  }
}
