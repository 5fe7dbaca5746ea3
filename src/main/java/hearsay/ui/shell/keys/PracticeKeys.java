package hearsay.ui.shell.keys;

import hearsay.ui.model.lesson.Practice;
import hearsay.ui.model.mode.ModeSwitch;
import hearsay.ui.shell.action.Action;
import hearsay.ui.shell.action.ActionList;
import hearsay.ui.shell.action.Modifiers;
import hearsay.ui.shell.action.Shortcut;
import hearsay.ui.shell.presenter.Projection;
import java.util.Optional;
import java.util.Set;
import javafx.scene.control.TextInputControl;
import javafx.scene.input.KeyCode;
import javafx.scene.input.KeyEvent;

/// The keys that still work while the practice screen hides the cluster: those for the window
/// itself, including a remote's start and blank buttons.
record PracticeKeys(
    ModeSwitch modes, Practice practice, ActionList actions, Projection projection) {
  private static final Set<String> FOR_WINDOW =
      Set.of("name.projector", "present.swap", "file.quit", "text.larger", "text.smaller");

  boolean isActive() {
    return modes.get().isSolving();
  }

  /// Returns what a key does, or empty if it is left to the practice screen and the system.
  Optional<Runnable> action(KeyEvent event, KeyCode code) {
    var modifiers = Modifiers.of(event);
    if (modifiers == Modifiers.OTHER) {
      return Optional.empty();
    } else if (code == KeyCode.F5 || (code == KeyCode.ESCAPE && projection.isOn())) {
      return Optional.of(code == KeyCode.F5 ? projection::start : projection::end);
    }
    boolean isCommand = modifiers == Modifiers.SHORTCUT || code.isFunctionKey();
    return actions
        .find(RemoteKeys.meaning(event, code).map(Shortcut::of).orElse(Shortcut.of(event, code)))
        .filter(it ->
            it.id().equals("command.blank")
                ? mayBlank(event, code)
                : isCommand && FOR_WINDOW.contains(it.id()))
        .map(Action::handler);
  }

  /// A key blanks only while presenting, and only if the focused field has no use for it.
  private boolean mayBlank(KeyEvent event, KeyCode code) {
    return projection.isOn()
        && !event.isShiftDown()
        && (!(event.getTarget() instanceof TextInputControl field)
            || (field.getStyleClass().contains("answer-box")
                && !(code.isLetterKey() && practice.takesWords())));
  }
}
