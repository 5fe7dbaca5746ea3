package hearsay.ui.timeline;

import static hearsay.ui.control.MenuItems.item;

import hearsay.base.text.Direction;
import hearsay.base.text.Texts;
import hearsay.journal.Bookmark;
import hearsay.ui.control.LocalizedBindings;
import hearsay.ui.control.MenuItems;
import hearsay.ui.control.Tooltips;
import hearsay.ui.model.history.Timeline;
import java.util.ArrayList;
import java.util.List;
import javafx.scene.control.Menu;
import javafx.scene.control.MenuButton;
import javafx.scene.control.MenuItem;
import javafx.scene.control.SeparatorMenuItem;

/// The menu for adding, visiting, editing and deleting bookmarks. JavaFX thread only.
final class BookmarkMenu extends MenuButton {
  private static final Texts TEXTS = Texts.of(BookmarkMenu.class);

  private final Timeline timeline;

  BookmarkMenu(Timeline timeline) {
    this.timeline = timeline;
    setId("bookmarks");
    LocalizedBindings.bind(textProperty(), () -> TEXTS.get("bookmarks"));
    LocalizedBindings.bindAccessibleText(this);
    Tooltips.install(this, () -> TEXTS.get("bookmarks.tip"));
    getItems().setAll(items());
    setOnShowing(event -> getItems().setAll(items()));
  }

  Menu asMenu() {
    return MenuItems.menu(TEXTS.get("bookmarks"), items());
  }

  private List<MenuItem> items() {
    var items = new ArrayList<MenuItem>();
    items.add(item(TEXTS.get("bookmark.add"), timeline::editBookmark));
    if (!timeline.bookmarks().isEmpty()) {
      items.add(new SeparatorMenuItem());
    }
    timeline.bookmarks().forEach(mark -> items.add(menu(mark)));
    return items;
  }

  private Menu menu(Bookmark mark) {
    return new Menu(
        timeline.timeTextAt(mark.position()) + " · " + Direction.isolated(mark.name()),
        null,
        item(TEXTS.get("bookmark.go"), () -> timeline.seek(mark.position())),
        item(
            TEXTS.get("bookmark.rename"),
            () -> timeline.bookmarkModel().beginEdit(mark.position())),
        item(TEXTS.get("bookmark.remove"), () -> timeline.bookmarkModel().remove(mark)));
  }
}
