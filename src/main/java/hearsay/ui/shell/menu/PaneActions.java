package hearsay.ui.shell.menu;

import hearsay.ui.model.LabViewModel;
import hearsay.ui.model.presentation.Concealed;
import hearsay.ui.model.settings.DetailLevel;
import hearsay.ui.model.settings.KeyCommand;
import hearsay.ui.shell.action.Action;
import hearsay.ui.shell.action.ActionGroup;
import hearsay.ui.shell.action.Shortcut;
import java.util.function.BooleanSupplier;
import javafx.scene.input.KeyCode;
import javafx.stage.Stage;

/// The actions for the panes and the history. An action that needs a pane raises the detail level.
record PaneActions(LabViewModel lab, Stage stage) {

  ActionGroup panes() {
    var panes = lab.panes();
    return ActionGroup.of(
        "view.panes",
        toggle(KeyCommand.INSPECTOR, panes.rightVisible()::get, panes::toggleRight),
        toggle(KeyCommand.TIMELINE, panes.bottomProperty()::get, panes::toggleBottom),
        bottomTab("tab.values", 1),
        bottomTab("tab.traffic", 2),
        bottomTab("tab.events", 3));
  }

  ActionGroup history(Action copyLink) {
    var timeline = lab.timeline();
    return ActionGroup.of(
        "view.history",
        Action.of(KeyCommand.START, inHistory(timeline::toStart)),
        Action.of(KeyCommand.LIVE, timeline::backToLive).enabledIf(() -> !timeline.isLive()),
        Action.of(KeyCommand.FLIP, timeline::toggleLive).enabledIf(this::hasPanes),
        Action.of("bookmark.previous", inHistory(() -> timeline.toBookmark(false)))
            .withKeys(Shortcut.control(KeyCode.PAGE_UP)),
        Action.of("bookmark.next", inHistory(() -> timeline.toBookmark(true)))
            .withKeys(Shortcut.control(KeyCode.PAGE_DOWN)),
        addBookmark(),
        copyLink);
  }

  /// Keeps the detail level, because the panes show the future. History is closed while a lesson
  /// hides the setup, and [#openPanes] then tells the user so.
  private Runnable inHistory(Runnable handler) {
    return () -> {
      if (!lab.presentation().hides(Concealed.SETUP) || openPanes()) {
        handler.run();
      }
    };
  }

  private Action addBookmark() {
    return Action.of(
        KeyCommand.BOOKMARK,
        withPanes(() -> {
          lab.panes().bottomProperty().set(true);
          layOut();
          lab.timeline().editBookmark();
        }));
  }

  Action rightTab(String key, int index) {
    return Action.of(key, withPanes(() -> lab.panes().showRightTab(index)));
  }

  private Action bottomTab(String key, int index) {
    return Action.of(key, withPanes(() -> lab.panes().showBottomTab(index)));
  }

  /// Creates an action that shows or hides a part which is one of the details.
  private Action toggle(KeyCommand command, BooleanSupplier isOn, Runnable toggle) {
    BooleanSupplier isVisible = () -> hasPanes() && isOn.getAsBoolean();
    return Action.of(
            command,
            () -> {
              var wasVisible = isVisible.getAsBoolean();
              if (openPanes() && isVisible.getAsBoolean() == wasVisible) {
                toggle.run();
              }
            })
        .checkedIf(isVisible);
  }

  private boolean hasPanes() {
    return lab.appearance().levelProperty().get() != DetailLevel.LECTURE;
  }

  /// Shows the details, and returns false if a lesson prevents that.
  private boolean openPanes() {
    if (!hasPanes()) {
      lab.appearance().levelProperty().set(DetailLevel.EXPLORE);
      layOut(); // determines which panes fit
    }
    return hasPanes();
  }

  private void layOut() {
    stage.getScene().getRoot().applyCss();
    stage.getScene().getRoot().layout();
  }

  private Runnable withPanes(Runnable handler) {
    return () -> {
      if (openPanes()) {
        handler.run();
      }
    };
  }
}
