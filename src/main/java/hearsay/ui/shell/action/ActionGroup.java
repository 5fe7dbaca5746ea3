package hearsay.ui.shell.action;

import hearsay.base.text.Texts;
import java.util.List;
import java.util.function.BooleanSupplier;
import java.util.function.Predicate;
import java.util.function.Supplier;
import java.util.stream.Stream;

/// A menu, a submenu, or a category of the search.
///
/// @param isDynamic whether the entries are generated from data, such as one for each node
public record ActionGroup(
    String id,
    Supplier<String> text,
    Supplier<List<? extends MenuEntry>> entries,
    BooleanSupplier enabled,
    boolean isDynamic)
    implements MenuEntry {
  private static final Texts TEXTS = Texts.of(ActionGroup.class);

  public static ActionGroup of(String key, MenuEntry... entries) {
    return new ActionGroup(key, () -> TEXTS.get(key), () -> List.of(entries), () -> true, false);
  }

  /// Creates a group whose entries depend on the window's state, but may still have shortcuts.
  public static ActionGroup varying(String key, Supplier<List<? extends MenuEntry>> entries) {
    return new ActionGroup(key, () -> TEXTS.get(key), entries, () -> true, false);
  }

  /// Creates a group whose entries are generated each time it is displayed.
  public static ActionGroup dynamic(String key, Supplier<List<? extends MenuEntry>> entries) {
    return new ActionGroup(key, () -> TEXTS.get(key), entries, () -> true, true);
  }

  public ActionGroup withText(Supplier<String> newText) {
    return new ActionGroup(id, newText, entries, enabled, isDynamic);
  }

  /// Returns this group without those of its own entries that `applies` rejects at the time.
  public ActionGroup keeping(Predicate<MenuEntry> applies) {
    return new ActionGroup(
        id, text, () -> entries.get().stream().filter(applies).toList(), enabled, isDynamic);
  }

  public ActionGroup enabledIf(BooleanSupplier condition) {
    return new ActionGroup(id, text, entries, condition, isDynamic);
  }

  /// Returns the entries that this group shows as a menu.
  List<? extends MenuEntry> listedEntries() {
    return entries.get().stream().takeWhile(entry -> !entry.equals(SEARCH_ONLY)).toList();
  }

  /// Returns the actions at any depth, except those in dynamic groups.
  public Stream<Action> fixedActions() {
    return isDynamic
        ? Stream.empty()
        : entries.get().stream()
            .flatMap(entry ->
                switch (entry) {
                  case Action action -> Stream.of(action);
                  case ActionGroup group -> group.fixedActions();
                  case MenuEntry.Separator _ -> Stream.empty();
                });
  }
}
