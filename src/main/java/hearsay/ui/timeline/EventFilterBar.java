package hearsay.ui.timeline;

import hearsay.base.text.Texts;
import hearsay.journal.snapshot.ClusterSnapshot;
import hearsay.journal.text.EventText;
import hearsay.ui.control.LocalizedBindings;
import hearsay.ui.control.MenuItems;
import hearsay.ui.control.Visibility;
import hearsay.ui.model.selection.SelectionState;
import hearsay.ui.model.settings.PaneChoice;
import java.util.EnumSet;
import java.util.Locale;
import java.util.Map;
import java.util.TreeMap;
import java.util.function.Supplier;
import javafx.scene.control.CheckMenuItem;
import javafx.scene.control.Label;
import javafx.scene.control.MenuButton;
import javafx.scene.control.TextField;
import javafx.scene.control.ToggleButton;
import javafx.scene.input.KeyCode;
import javafx.scene.input.KeyEvent;
import javafx.scene.layout.HBox;
import javafx.scene.layout.Priority;

/// The controls that filter events by kind, node and text. JavaFX thread only.
final class EventFilterBar extends HBox {
  private static final Texts TEXTS = Texts.of(EventFilterBar.class);

  private final SelectionState selection;

  /// The event kinds to list. Discovery events are excluded by default, because they include
  /// heartbeats, which would flood the list.
  private final EnumSet<EventText.Kind> kinds =
      EnumSet.complementOf(EnumSet.of(EventText.Kind.DISCOVERY));

  private final MenuButton kindMenu = new MenuButton();
  private final ToggleButton onlyNode = new ToggleButton();
  private final TextField search = new TextField();
  private final Label count = new Label();

  EventFilterBar(SelectionState selection, PaneChoice panes, Supplier<ClusterSnapshot> latest) {
    this.selection = selection;
    getStyleClass().add("event-filters");
    kindMenu.setId("eventKinds");
    LocalizedBindings.bindAccessibleText(kindMenu);
    LocalizedBindings.bind(kindMenu.accessibleHelpProperty(), () -> TEXTS.get("kinds.help"));
    for (var kind : EventText.Kind.values()) {
      kindMenu.getItems().add(item(kind));
    }
    LocalizedBindings.onLanguageChange(this, this::updateKindsText);
    var selected = selection.selectedNodeProperty();
    onlyNode.setId("eventsOfNode");
    LocalizedBindings.bind(
        onlyNode.textProperty(),
        () ->
            selected.get().isEmpty()
                ? TEXTS.get("node.selected")
                : TEXTS.get(
                    "node.only",
                    latest.get().names().name(latest.get().displayName(selected.get()))),
        selected);
    onlyNode.setMnemonicParsing(false); // a name may contain an underscore
    onlyNode.disableProperty().bind(selected.isEmpty().and(onlyNode.selectedProperty().not()));
    count.setId("eventCount");
    count.getStyleClass().add("quiet");
    count.setMinWidth(USE_PREF_SIZE);
    search.setId("eventSearch");
    LocalizedBindings.bind(search.promptTextProperty(), () -> TEXTS.get("search"));
    LocalizedBindings.bind(search.accessibleTextProperty(), () -> TEXTS.get("search.events"));
    search.addEventHandler(KeyEvent.KEY_PRESSED, this::clearOnEscape);
    HBox.setHgrow(search, Priority.SOMETIMES);
    getChildren().addAll(kindMenu, onlyNode, search, savedFilters(panes.filters()), count);
  }

  /// Escape clears the search field, or leaves it if it is already empty.
  private void clearOnEscape(KeyEvent event) {
    if (event.getCode() == KeyCode.ESCAPE) {
      if (search.getText().isEmpty()) {
        kindMenu.requestFocus();
      }
      search.clear();
      event.consume();
    }
  }

  /// Creates the menu of the search texts in the settings file, which is hidden if there are none.
  private MenuButton savedFilters(Map<String, String> filters) {
    var menu = new MenuButton();
    menu.setId("eventFilters");
    LocalizedBindings.bind(menu.textProperty(), () -> TEXTS.get("filters"));
    LocalizedBindings.bindAccessibleText(menu);
    new TreeMap<>(filters)
        .forEach(
            (name, text) -> menu.getItems().add(MenuItems.item(name, () -> search.setText(text))));
    Visibility.set(menu, !filters.isEmpty());
    return menu;
  }

  private CheckMenuItem item(EventText.Kind kind) {
    var item = new CheckMenuItem();
    LocalizedBindings.bind(
        item.textProperty(), () -> TEXTS.get("kinds." + kind.name().toLowerCase(Locale.ROOT)));
    item.setSelected(kinds.contains(kind));
    item.selectedProperty()
        .addListener((property, before, isChosen) -> {
          if (isChosen) {
            kinds.add(kind);
          } else {
            kinds.remove(kind);
          }
          updateKindsText();
        });
    return item;
  }

  private void updateKindsText() {
    var all = EventText.Kind.values().length;
    kindMenu.setText(
        kinds.size() == all ? TEXTS.get("kinds.all") : TEXTS.get("kinds.some", kinds.size(), all));
  }

  EventFilter filter() {
    return new EventFilter(
        kinds,
        onlyNode.isSelected() ? selection.selectedNodeProperty().get() : "",
        search.getText());
  }

  void showCount(int events) {
    count.setText(TEXTS.get("events", events));
  }
}
