package hearsay.ui.shell.steps;

import hearsay.base.text.Direction;
import hearsay.ui.control.FormControls;
import hearsay.ui.control.LocalizedBindings;
import hearsay.ui.control.MenuItems;
import hearsay.ui.control.Visibility;
import hearsay.ui.model.steps.SceneList;
import hearsay.ui.model.steps.Steps;
import java.util.stream.IntStream;
import javafx.geometry.Side;
import javafx.scene.Group;
import javafx.scene.control.ContextMenu;
import javafx.scene.control.Label;
import javafx.scene.control.MenuButton;
import javafx.scene.control.MenuItem;

/// The button that names the current scene and lists all of them. JavaFX thread only.
final class SceneMenu extends MenuButton {
  /// The share of the window's width at which a title in the list wraps.
  private static final double LIST_SHARE = 0.85;

  private final Steps steps;

  /// Apart from the button's text, so that a long title is shortened and the position is not.
  private final Label title = new Label();

  SceneMenu(Steps steps) {
    this.steps = steps;
    setId("sceneMenu");
    getStyleClass().add("flat");
    setPopupSide(Side.TOP);
    setMinWidth(USE_PREF_SIZE);
    title.setId("sceneTitle");
    setGraphic(new Group(title));

    setOnShowing(_ -> fill());
    setOnShown(_ -> arrange(getItems().getFirst().getParentPopup()));
    steps.scenesProperty().subscribe((_, _) -> update());
    LocalizedBindings.onLanguageChange(this, this::update);
  }

  void limitTitle(double width) {
    title.setMaxWidth(width);
  }

  private void update() {
    var list = steps.scenesProperty().get();
    if (isShowing()) {
      hide();
    }
    Visibility.set(this, list.isShown());
    if (list.isShown()) {
      title.setText(list.name(list.index()));
      setText("· " + list.position());
      setAccessibleText(list.heading());
    }
  }

  private void fill() {
    var list = steps.scenesProperty().get();
    getItems()
        .setAll(
            IntStream.range(0, list.scenes().size()).mapToObj(index -> item(list, index)).toList());
  }

  private void arrange(ContextMenu list) {
    // JavaFX places a menu by the height that it would have without scrolling.
    list.setY(localToScreen(0, 0).getY() - list.getHeight());
  }

  /// The title is a graphic, because an item's own text cannot wrap.
  private MenuItem item(SceneList list, int index) {
    var name =
        FormControls.label((index + 1) + ". " + Direction.isolated(list.name(index)), "scene-name");
    name.setMaxWidth(LIST_SHARE * getScene().getWidth());
    var item = MenuItems.choice("", index == list.index(), () -> steps.goToScene(index));
    item.setGraphic(new Group(name));
    item.getGraphic().setAccessibleText(name.getText());
    return item;
  }
}
