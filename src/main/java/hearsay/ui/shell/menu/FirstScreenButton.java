package hearsay.ui.shell.menu;

import hearsay.base.text.Texts;
import hearsay.engine.node.InjectedBug;
import hearsay.ui.control.FormControls;
import hearsay.ui.control.Tooltips;
import hearsay.ui.model.LabViewModel;
import hearsay.ui.model.mode.WindowMode;
import javafx.scene.control.Button;

/// The way back to the first screen, in the menu row and in Practice. JavaFX thread only.
public final class FirstScreenButton {
  private static final Texts TEXTS = Texts.of(FirstScreenButton.class);

  private FirstScreenButton() {}

  public static Button create(LabViewModel lab, String id) {
    var button = FormControls.button(() -> TEXTS.get("name.resetAll"), id, lab.run()::resetAll);
    button.setGraphic(FormControls.icon("home-icon"));
    button.setMinWidth(Button.USE_PREF_SIZE);
    button.disableProperty().bind(lab.gate().progressProperty().isNotEmpty());
    Tooltips.describe(button, () -> TEXTS.get("tip.resetAll"));
    return button;
  }

  /// Whether anything but the first demo is open. Its steps, such as adding nodes, do not count.
  static boolean isNeeded(LabViewModel lab) {
    var shown = lab.snapshotProperty().get();
    var setup = lab.setupProperty().get();
    return !(lab.modes().get() instanceof WindowMode.Lab)
        || lab.comparison().shownProperty().get() != null
        || !setup.rule().isDefault()
        || setup.bug() != InjectedBug.NONE
        || shown.rounds().isOn()
        || !shown.consistency().isEventual();
  }
}
