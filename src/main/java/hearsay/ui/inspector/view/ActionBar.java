package hearsay.ui.inspector.view;

import hearsay.base.text.Texts;
import hearsay.ui.control.MenuItems;
import hearsay.ui.control.Visibility;
import hearsay.ui.inspector.InspectorViewModel;
import hearsay.ui.inspector.content.Action;
import java.util.List;
import javafx.geometry.Side;
import javafx.scene.Node;
import javafx.scene.control.Button;
import javafx.scene.control.ContextMenu;
import javafx.scene.control.MenuItem;
import javafx.scene.layout.TilePane;

/// The buttons at the bottom of the inspector, rebuilt only when the actions change.
final class ActionBar extends TilePane {
  private static final Texts TEXTS = Texts.of(ActionBar.class);

  private final InspectorViewModel viewModel;
  private List<Action> shown = List.of();

  ActionBar(InspectorViewModel viewModel) {
    this.viewModel = viewModel;
    getStyleClass().add("actions");
    setPrefColumns(1);
  }

  void show(List<Action> actions) {
    if (!actions.equals(shown)) {
      shown = actions;
      getChildren().setAll(actions.stream().map(this::button).toList());
      Visibility.set(this, !actions.isEmpty());
    }
  }

  private Node button(Action action) {
    var button = new Button(action.label());
    button.setMnemonicParsing(false); // a name may contain an underscore
    button.setMaxWidth(Double.MAX_VALUE);
    button.setDisable(!action.isEnabled());
    button.setOnAction(event -> perform(button, action.command()));
    return button;
  }

  private void perform(Button button, Action.Command command) {
    if (command instanceof Action.Command.Compare(var others)) {
      menu(others).show(button, Side.TOP, 0, 0);
    } else {
      viewModel.perform(command);
    }
  }

  private ContextMenu menu(List<String> others) {
    var menu = new ContextMenu();
    if (!viewModel.compared().isEmpty()) {
      menu.getItems().add(item(TEXTS.get("do.compare.none"), ""));
    }
    others.stream()
        .map(other -> item(TEXTS.get("do.compare.with", viewModel.names().name(other)), other))
        .forEach(menu.getItems()::add);
    return menu;
  }

  private MenuItem item(String text, String node) {
    return MenuItems.item(text, () -> viewModel.compare(node));
  }
}
