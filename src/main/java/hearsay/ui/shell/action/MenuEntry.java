package hearsay.ui.shell.action;

/// An action, a group of entries or a separator.
public sealed interface MenuEntry permits Action, ActionGroup, MenuEntry.Separator {
  MenuEntry SEPARATOR = new Separator();

  /// The key of the entry's text; empty if it has none.
  String id();

  record Separator() implements MenuEntry {
    @Override
    public String id() {
      return "";
    }
  }
}
