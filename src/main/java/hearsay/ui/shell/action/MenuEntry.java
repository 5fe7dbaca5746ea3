package hearsay.ui.shell.action;

/// An action, a group of entries or a separator.
public sealed interface MenuEntry permits Action, ActionGroup, MenuEntry.Separator {
  MenuEntry SEPARATOR = new Separator();

  record Separator() implements MenuEntry {}
}
