package hearsay.ui.shell.menu;

import hearsay.base.text.Texts;
import hearsay.ui.model.Presets;
import hearsay.ui.model.StartChoice;
import hearsay.ui.model.settings.Appearance;
import hearsay.ui.model.settings.WindowPreset;
import hearsay.ui.shell.action.Action;
import hearsay.ui.shell.action.ActionGroup;
import hearsay.ui.shell.action.MenuEntry;
import java.util.ArrayList;
import java.util.HashSet;
import java.util.List;
import javafx.stage.FileChooser;
import javafx.stage.FileChooser.ExtensionFilter;
import javafx.stage.Stage;

/// The actions that open and save window presets and hide toolbar buttons. JavaFX thread only.
record PresetMenu(StartChoice start, Appearance appearance, Stage stage) {
  private static final Texts TEXTS = Texts.of(PresetMenu.class);

  List<MenuEntry> entries() {
    var presets = start.presets();
    var entries = new ArrayList<MenuEntry>();
    for (var known : presets.known()) {
      entries.add(Action.named(Presets.name(known), () -> presets.open(known)));
    }
    entries.add(ActionGroup.dynamic("preset.buttons", this::buttons));
    entries.add(Action.of("preset.save", this::save));
    entries.add(Action.of("preset.open", this::open));
    return entries;
  }

  private List<Action> buttons() {
    return WindowPreset.PARTS.stream()
        .filter(part -> !WindowPreset.MENU_ONLY.contains(part))
        .map(part ->
            Action.named(TEXTS.get("preset.show", TEXTS.get("name." + part)), () -> toggle(part))
                .checkedIf(() -> !appearance.hiddenProperty().get().contains(part)))
        .toList();
  }

  private void toggle(String part) {
    var hidden = new HashSet<>(appearance.hiddenProperty().get());
    if (!hidden.remove(part)) {
      hidden.add(part);
    }
    appearance.hiddenProperty().set(hidden);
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
