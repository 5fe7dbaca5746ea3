package hearsay.ui.shell.keys;

import hearsay.ui.model.settings.KeyCommand;
import hearsay.ui.shell.action.Action;
import hearsay.ui.shell.action.ActionList;
import hearsay.ui.shell.action.Modifiers;
import hearsay.ui.shell.action.Shortcut;
import hearsay.ui.shell.help.KeyTranslator;
import hearsay.ui.shell.help.Overlays;
import hearsay.ui.shell.presenter.Projection;
import java.util.Optional;
import java.util.Set;
import javafx.scene.Scene;
import javafx.scene.input.KeyCode;
import javafx.scene.input.KeyEvent;
import javafx.stage.Window;

/// The keys of presentation remotes, and their effect on the main window while the notes window has
/// the focus.
public final class RemoteKeys {
  private static final Set<String> FORWARDED =
      Set.of(
          "command.forward",
          "command.back",
          "command.blank",
          "command.notes",
          "name.projector",
          "present.swap");

  private final ActionList actions;
  private final Overlays panels;
  private final Projection projection;
  private final KeyTranslator reader = new KeyTranslator();
  private final HeldKeys held = new HeldKeys();

  public RemoteKeys(ActionList actions, Overlays panels, Projection projection) {
    this.actions = actions;
    this.panels = panels;
    this.projection = projection;
  }

  /// Returns the command that remotes mean by a key. With a modifier, the key keeps its usual use
  /// in the window.
  static Optional<KeyCommand> meaning(KeyEvent event, KeyCode code) {
    if (event.isShiftDown() || Modifiers.of(event) != Modifiers.NONE) {
      return Optional.empty();
    }
    return switch (code) {
      case RIGHT, DOWN, PAGE_DOWN -> Optional.of(KeyCommand.FORWARD);
      case LEFT, UP, PAGE_UP -> Optional.of(KeyCommand.BACK);
      case B, PERIOD -> Optional.of(KeyCommand.BLANK);
      default -> Optional.empty();
    };
  }

  /// Makes a remote control the main window from another window's scene.
  public void install(Scene scene) {
    scene.addEventFilter(KeyEvent.KEY_PRESSED, this::pressed);
    scene.addEventFilter(KeyEvent.KEY_RELEASED, held::release);
    // A key released in another window sends no event here.
    scene.windowProperty().flatMap(Window::focusedProperty).subscribe(_ -> held.clear());
  }

  private void pressed(KeyEvent event) {
    if (Modifiers.of(event) == Modifiers.OTHER) {
      return;
    }
    var code = reader.translate(event);
    boolean isRepeat = held.press(event, code);
    action(event, code)
        .ifPresent(action -> {
          event.consume();
          if (!isRepeat && !panels.unblank()) {
            action.run();
          }
        });
  }

  /// A remote's start button sends F5 and Esc in turn.
  private Optional<Runnable> action(KeyEvent event, KeyCode code) {
    if (Modifiers.of(event) == Modifiers.NONE && (code == KeyCode.F5 || code == KeyCode.ESCAPE)) {
      return Optional.of(code == KeyCode.F5 ? projection::start : projection::end);
    }
    var pressed = meaning(event, code).map(Shortcut::of).orElse(Shortcut.of(event, code));
    return actions
        .find(pressed)
        .filter(action -> FORWARDED.contains(action.id()) && action.isEnabled())
        .map(Action::handler);
  }
}
