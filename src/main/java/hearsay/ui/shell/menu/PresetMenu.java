package hearsay.ui.shell.menu;

import static hearsay.ui.control.MenuItems.item;
import static hearsay.ui.control.MenuItems.menu;
import static hearsay.ui.control.MenuItems.stayOpenCheckItem;

import hearsay.base.text.Texts;
import hearsay.ui.control.FoldingBar;
import hearsay.ui.model.Presets;
import hearsay.ui.model.StartChoice;
import hearsay.ui.model.settings.Appearance;
import hearsay.ui.model.settings.WindowPreset;
import java.util.ArrayList;
import java.util.HashSet;
import java.util.List;
import java.util.Set;
import javafx.scene.control.MenuItem;
import javafx.scene.control.SeparatorMenuItem;
import javafx.stage.FileChooser;
import javafx.stage.FileChooser.ExtensionFilter;
import javafx.stage.Stage;

/// The menu that opens and saves window presets and hides toolbar buttons. JavaFX thread only.
record PresetMenu(StartChoice start, Appearance appearance, Stage stage) {
  private static final Texts TEXTS = Texts.of(PresetMenu.class);

  List<MenuItem> items() {
    var presets = start.presets();
    var items = new ArrayList<MenuItem>();
    for (var known : presets.known()) {
      items.add(item(Presets.name(known), () -> presets.open(known)));
    }
    if (!items.isEmpty()) {
      items.add(new SeparatorMenuItem());
    }
    items.add(menu(TEXTS.get("preset.buttons"), buttons()));
    items.add(item(TEXTS.get("preset.save"), this::save));
    items.add(item(TEXTS.get("preset.open"), this::open));
    return items;
  }

  private boolean isOffered(String part) {
    return stage.getScene() != null
        && stage.getScene().lookup("#bar") instanceof FoldingBar bar
        && bar.offers(part.equals("pace") ? "paceBox" : part);
  }

  private List<MenuItem> buttons() {
    var hidden = appearance.hiddenProperty();
    return WindowPreset.PARTS.stream()
        .filter(this::isOffered)
        .map(
            part ->
                stayOpenCheckItem(
                    TEXTS.get("name." + part),
                    !hidden.get().contains(part),
                    () -> {
                      var next = new HashSet<>(hidden.get());
                      if (!next.remove(part)) {
                        next.add(part);
                      }
                      hidden.set(next);
                    }))
        .toList();
  }

  /// Whether a toolbar control is hidden. `hidden` holds the hidden IDs from [WindowPreset#PARTS].
  static boolean isHidden(String id, Set<String> hidden) {
    return switch (id) {
      case "paceBox" -> hidden.contains("pace");
      // Hide the divider when its whole group is hidden.
      case "afterPace" -> hidden.containsAll(List.of("rule", "topology", "nodes", "log"));
      default -> hidden.contains(id);
    };
  }

  private void save() {
    start.presets().createDirectory();
    SaveDialog.show(dialog("preset.save"), "my-class" + WindowPreset.EXTENSION, stage)
        .ifPresent(start.presets()::save);
  }

  private void open() {
    var chosen = dialog("preset.open").showOpenDialog(stage);
    if (chosen != null) {
      start.presets().open(chosen.toPath());
    }
  }

  private FileChooser dialog(String title) {
    var dialog = new FileChooser();
    dialog.setTitle(TEXTS.get(title));
    dialog
        .getExtensionFilters()
        .setAll(new ExtensionFilter(TEXTS.get("presets"), "*" + WindowPreset.EXTENSION));
    var usual = start.presets().directory().toFile();
    if (usual.isDirectory()) {
      dialog.setInitialDirectory(usual);
    }
    return dialog;
  }
}
