package hearsay.ui.control;

import hearsay.base.text.ProcessNames;
import hearsay.ui.model.settings.KeyChoice;
import java.util.List;
import java.util.function.Consumer;
import java.util.function.Function;
import javafx.scene.control.Menu;
import javafx.scene.control.MenuItem;
import javafx.scene.control.RadioMenuItem;

/// Factory methods for menu items. Menus are rebuilt each time they open, so check marks and
/// shortcut names ([KeyChoice#expandKeys]) are always current.
public final class MenuItems {
  private MenuItems() {}

  public static MenuItem item(String text, Runnable action) {
    return withAction(new MenuItem(KeyChoice.expandKeys(text)), action);
  }

  public static MenuItem choice(String text, boolean isChosen, Runnable action) {
    var item = new RadioMenuItem(KeyChoice.expandKeys(text));
    item.setSelected(isChosen);
    return withAction(item, action);
  }

  public static <T> List<MenuItem> choices(
      List<T> values, T current, Function<T, String> name, Consumer<T> chosen) {
    return values.stream()
        .map(value -> choice(name.apply(value), value.equals(current), () -> chosen.accept(value)))
        .toList();
  }

  public static Menu menu(String text, List<MenuItem> items) {
    var menu = new Menu(text);
    menu.setMnemonicParsing(false); // a name may contain an underscore
    menu.getItems().setAll(items);
    return menu;
  }

  /// Puts a story's names into the texts of the items and their submenus.
  public static void rename(List<MenuItem> items, ProcessNames names) {
    for (var item : items) {
      if (item.getText() != null) {

        item.setMnemonicParsing(false);
        item.setText(names.in(item.getText()));
      }
      if (item instanceof Menu menu) {
        rename(menu.getItems(), names);
      }
    }
  }

  private static MenuItem withAction(MenuItem item, Runnable action) {
    item.setMnemonicParsing(false); // a name may contain an underscore
    item.setOnAction(event -> action.run());
    return item;
  }
}
