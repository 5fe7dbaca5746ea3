package hearsay.ui.shell.action;

import hearsay.base.text.Texts;
import hearsay.ui.model.settings.KeyCommand;
import java.util.List;
import java.util.Locale;
import java.util.function.BooleanSupplier;
import java.util.function.Consumer;
import java.util.function.Function;
import java.util.function.Supplier;
import javafx.beans.property.BooleanProperty;
import org.jspecify.annotations.Nullable;

/// A user command. Its text and state are evaluated whenever it is displayed.
///
/// @param id the key of the action's text; empty for an action generated from data
/// @param checked the state of the check mark; null if the action has none
/// @param shortcuts the keys that run the action; only the first is displayed
public record Action(
    String id,
    Supplier<String> text,
    Runnable handler,
    BooleanSupplier enabled,
    @Nullable BooleanSupplier checked,
    List<Shortcut> shortcuts)
    implements MenuEntry {
  private static final Texts TEXTS = Texts.of(Action.class);

  public static Action of(String key, Runnable handler) {
    return new Action(key, () -> TEXTS.get(key), handler, () -> true, null, List.of());
  }

  /// Creates the action of a rebindable shortcut.
  public static Action of(KeyCommand command, Runnable handler) {
    return of("command." + command.name().toLowerCase(Locale.ROOT), handler)
        .withKeys(Shortcut.of(command));
  }

  public static Action named(String text, Runnable handler) {
    return of("", handler).withText(() -> text);
  }

  public static Action toggle(String key, BooleanProperty property) {
    return of(key, () -> property.set(!property.get())).checkedIf(property::get);
  }

  /// Creates one action per value, with a check mark on the current value.
  public static <T> List<Action> choices(
      List<T> values, T current, Function<T, String> name, Consumer<T> choose) {
    return values.stream()
        .map(value ->
            named(name.apply(value), () -> choose.accept(value))
                .checkedIf(() -> value.equals(current)))
        .toList();
  }

  public Action withText(Supplier<String> newText) {
    return new Action(id, newText, handler, enabled, checked, shortcuts);
  }

  public Action withKeys(Shortcut... keys) {
    return new Action(id, text, handler, enabled, checked, List.of(keys));
  }

  /// Adds a condition to those that must hold for the action to be enabled.
  public Action enabledIf(BooleanSupplier condition) {
    return new Action(
        id, text, handler, () -> isEnabled() && condition.getAsBoolean(), checked, shortcuts);
  }

  public Action checkedIf(BooleanSupplier condition) {
    return new Action(id, text, handler, enabled, condition, shortcuts);
  }

  public boolean isEnabled() {
    return enabled.getAsBoolean();
  }

  public boolean isChecked() {
    return checked != null && checked.getAsBoolean();
  }

  /// The name of the shortcut; empty if there is none.
  public String shortcutText() {
    return shortcuts.isEmpty() ? "" : shortcuts.getFirst().text();
  }

  public void run() {
    handler.run();
  }
}
