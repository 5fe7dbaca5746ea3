package hearsay.ui.shell.action;

/// An action, a group of entries or a separator.
public sealed interface MenuEntry permits Action, ActionGroup, MenuEntry.Separator {
  MenuEntry SEPARATOR = Separator.LINE;

  /// Ends the part of a group that the menu bar shows. The search and the shortcuts also reach the
  /// entries after it.
  MenuEntry SEARCH_ONLY = Separator.END_OF_MENU;

  /// The key of the entry's text; empty if it has none.
  String id();

  enum Separator implements MenuEntry {
    LINE,
    END_OF_MENU;

    @Override
    public String id() {
      return "";
    }
  }
}
