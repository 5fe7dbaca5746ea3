package hearsay.ui.timeline;

import static hearsay.ui.control.MenuItems.item;

import hearsay.base.text.Texts;
import hearsay.engine.crdt.DataType;
import hearsay.ui.control.LocalizedBindings;
import hearsay.ui.control.Tooltips;
import hearsay.ui.model.settings.PaneChoice;
import java.util.ArrayList;
import java.util.List;
import java.util.Optional;
import java.util.function.Supplier;
import javafx.beans.property.ReadOnlyStringProperty;
import javafx.beans.property.ReadOnlyStringWrapper;
import javafx.scene.control.MenuButton;
import javafx.scene.control.MenuItem;
import javafx.scene.control.SeparatorMenuItem;
import javafx.scene.control.TextField;
import javafx.scene.input.KeyCode;
import javafx.scene.input.KeyEvent;
import org.jspecify.annotations.Nullable;

/// The event search field and its menu of examples and saved filters. JavaFX thread only.
final class EventSearch {
  private static final Texts TEXTS = Texts.of(EventSearch.class);

  private final PaneChoice panes;
  private final Supplier<DataType> type;
  private final TextField field = new TextField();
  private final MenuButton menu = new MenuButton();
  private final ReadOnlyStringWrapper problem = new ReadOnlyStringWrapper("");
  private EventQuery query = EventQuery.ALL;

  /// The query to save once the user has named it. Null if the search field is not asking for a
  /// name.
  private @Nullable String queryToSave;

  EventSearch(PaneChoice panes, Supplier<DataType> type) {
    this.type = type;
    this.panes = panes;
    field.setId("eventSearch");
    LocalizedBindings.onLanguageChange(field, this::prompt);
    LocalizedBindings.bind(field.accessibleTextProperty(), () -> TEXTS.get("search.events"));
    field.textProperty().subscribe(this::read);
    field.addEventHandler(KeyEvent.KEY_PRESSED, this::onKeyPressed);
    menu.setId("eventFilters");
    LocalizedBindings.bind(menu.textProperty(), () -> TEXTS.get("query"));
    Tooltips.describe(menu, () -> TEXTS.get("query.tip"));
    menu.getItems().setAll(items());
    menu.setOnShowing(event -> menu.getItems().setAll(items()));
  }

  TextField field() {
    return field;
  }

  MenuButton menu() {
    return menu;
  }

  /// Returns the last valid query.
  EventQuery query() {
    return query;
  }

  /// The error message for the field's text, or an empty string if the text is valid.
  ReadOnlyStringProperty problemProperty() {
    return problem.getReadOnlyProperty();
  }

  private void read(String text) {
    if (queryToSave != null) {
      return;
    }
    try {
      query = EventQuery.parse(text);
      problem.set("");
    } catch (IllegalArgumentException e) {
      problem.set(String.valueOf(e.getMessage()));
    }
  }

  private void prompt() {
    field.setPromptText(TEXTS.get(queryToSave == null ? "search" : "query.name"));
  }

  private List<MenuItem> items() {
    var items = new ArrayList<MenuItem>();
    panes.filters().forEach((name, text) -> items.add(item(name, () -> search(text))));
    var present = field.getText().strip();
    var kept = nameOf(present);
    if (kept.isPresent()) {
      items.add(
          item(TEXTS.get("query.forget", kept.get()), () -> panes.filters().remove(kept.get())));
    } else if (!present.isEmpty() && problem.get().isEmpty()) {
      items.add(item(TEXTS.get("query.keep"), () -> promptForName(present)));
    }
    if (!items.isEmpty()) {
      items.add(new SeparatorMenuItem());
    }
    var ofState =
        switch (type.get()) {
          case PN, VERSIONED, CUSTOM_COUNTER -> "value";
          case CART -> "item";
        };
    for (var example : List.of("lost", "node", "way", ofState, "not", "regex")) {
      var text = TEXTS.get("example." + example);
      items.add(
          item(TEXTS.get("example", text, TEXTS.get("finds." + example)), () -> search(text)));
    }
    return items;
  }

  private Optional<String> nameOf(String text) {
    return panes.filters().entrySet().stream()
        .filter(kept -> kept.getValue().equals(text))
        .map(kept -> kept.getKey())
        .findFirst();
  }

  private void search(String text) {
    queryToSave = null;
    prompt();
    field.setText(text);
    field.requestFocus();
    field.end();
  }

  private void promptForName(String text) {
    queryToSave = text;
    prompt();
    field.clear();
    field.requestFocus();
  }

  private void onKeyPressed(KeyEvent event) {
    var waiting = queryToSave;
    if (waiting != null
        && (event.getCode() == KeyCode.ENTER || event.getCode() == KeyCode.ESCAPE)) {
      var name = field.getText().strip();
      if (event.getCode() == KeyCode.ENTER && !name.isEmpty()) {
        panes.filters().put(name, waiting);
      }
      search(waiting);
      event.consume();
    } else if (event.getCode() == KeyCode.ESCAPE) {
      if (field.getText().isEmpty()) {
        menu.requestFocus();
      }
      field.clear();
      event.consume();
    }
  }
}
