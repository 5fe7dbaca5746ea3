package hearsay.ui.shell.menu;

import static hearsay.ui.control.MenuItems.choices;
import static hearsay.ui.control.MenuItems.item;
import static hearsay.ui.control.MenuItems.menu;

import hearsay.base.text.Texts;
import hearsay.cluster.settings.EngineOption;
import hearsay.ui.control.FormControls;
import hearsay.ui.control.LocalizedBindings;
import hearsay.ui.control.Visibility;
import hearsay.ui.model.setup.EngineChoice;
import hearsay.ui.shell.action.ActionMenus;
import java.util.ArrayList;
import javafx.geometry.Pos;
import javafx.scene.control.Label;
import javafx.scene.control.MenuButton;
import javafx.scene.control.MenuItem;
import javafx.scene.control.SeparatorMenuItem;
import javafx.scene.layout.HBox;

/// A banner that describes a third-party replication engine and offers its settings. The banner is
/// hidden while the built-in engine is in use.
public final class EngineBanner extends HBox {
  private static final Texts TEXTS = Texts.of(EngineBanner.class);

  private final EngineChoice engine;
  private final ClusterMenus menus;
  private final MenuButton tune = new MenuButton();

  public EngineBanner(EngineChoice engine, ClusterMenus menus) {
    this.menus = menus;
    this.engine = engine;
    var label = new Label();
    label.setId("engineWords");
    label.getStyleClass().add("quiet");
    label.setMinWidth(0);
    label.setWrapText(true);
    tune.setId("engineSettings");
    LocalizedBindings.bind(tune.textProperty(), () -> TEXTS.get("engine.settings"));
    tune.getStyleClass().add("flat");
    tune.setMinWidth(USE_PREF_SIZE);
    tune.setOnShowing(event -> fill());
    tune.getItems().add(new MenuItem()); // an empty menu would not open
    getStyleClass().add("engine-line");
    setAlignment(Pos.CENTER_LEFT);
    getChildren().addAll(label, FormControls.spacer(), tune);
    LocalizedBindings.bind(label.textProperty(), engine::text, engine.abilitiesProperty());
    label.textProperty().subscribe(text -> Visibility.set(this, !text.isEmpty()));
  }

  /// Fills the engine menu. The menu omits engine settings during a side-by-side comparison,
  /// because both clusters must receive the same updates.
  private void fill() {
    var items = new ArrayList<MenuItem>();
    if (menus.lab().comparison().shownProperty().get() == null) {
      var abilities = engine.abilitiesProperty().get();
      items.add(item(TEXTS.get("engine.usual", abilities.name()), engine::askForDefaults));
      items.add(item(TEXTS.get("engine.fastest"), engine::askForFastest));
      items.add(new SeparatorMenuItem());
      abilities.options().forEach(tuning -> items.add(values(tuning)));
      items.add(new SeparatorMenuItem());
    }
    items.add(ActionMenus.item(menus.comparison()));
    tune.getItems().setAll(items);
  }

  private MenuItem values(EngineOption tuning) {
    var label = tuning.label();
    return menu(
        Character.toUpperCase(label.charAt(0)) + label.substring(1),
        choices(
            tuning.values(),
            tuning.chosen(),
            value -> value,
            value -> engine.askFor(tuning, value)));
  }
}
