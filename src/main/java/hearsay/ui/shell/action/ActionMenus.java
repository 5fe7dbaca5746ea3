package hearsay.ui.shell.action;

import java.util.List;
import javafx.scene.control.CheckMenuItem;
import javafx.scene.control.Menu;
import javafx.scene.control.MenuItem;
import javafx.scene.control.SeparatorMenuItem;
import javafx.scene.input.KeyCombination;
import javafx.scene.input.KeyEvent;

/// Converts actions to JavaFX menus. A menu is filled each time it opens, so it is always current
/// and costs little at startup.
public final class ActionMenus {
  private ActionMenus() {}

  public static Menu menu(ActionGroup group) {
    var menu = new Menu(group.text().get());
    menu.getItems().add(new MenuItem()); // JavaFX does not open an empty menu
    menu.setOnShowing(event -> menu.getItems().setAll(items(group.listedEntries())));
    return menu;
  }

  public static List<MenuItem> items(List<? extends MenuEntry> entries) {
    return entries.stream().map(ActionMenus::item).toList();
  }

  public static MenuItem item(MenuEntry entry) {
    var item =
        switch (entry) {
          case Action action -> actionItem(action);
          case ActionGroup group -> {
            var menu = menu(group);
            menu.setDisable(!group.enabled().getAsBoolean() || group.listedEntries().isEmpty());
            yield menu;
          }
          case MenuEntry.Separator _ -> new SeparatorMenuItem();
        };
    item.setMnemonicParsing(false); // file and node names may contain underscores
    return item;
  }

  private static MenuItem actionItem(Action action) {
    var item = action.checked() == null ? new MenuItem() : new CheckMenuItem();
    if (item instanceof CheckMenuItem check) {
      check.setSelected(action.isChecked());
    }
    item.setText(action.text().get());
    item.setDisable(!action.isEnabled());
    item.setOnAction(event -> action.run());
    var keys = action.shortcutText();
    if (!keys.isEmpty()) {
      item.setAccelerator(new ShortcutLabel(keys));
    }
    return item;
  }

  /// An accelerator that is displayed but never fires. The window dispatches keys itself, because
  /// their meaning depends on the keyboard layout, the focus and the current lesson question.
  private static final class ShortcutLabel extends KeyCombination {
    private final String text;

    ShortcutLabel(String text) {
      this.text = text;
    }

    @Override
    public boolean match(KeyEvent event) {
      return false;
    }

    @Override
    public String getDisplayText() {
      return text;
    }
  }
}
