package hearsay.ui.shell.presenter;

import hearsay.ui.model.Kiosk;
import hearsay.ui.model.lesson.Lessons;
import hearsay.ui.model.settings.Appearance;
import hearsay.ui.model.settings.WindowPreset;
import hearsay.ui.shell.action.Modifiers;
import hearsay.ui.shell.help.Overlays;
import java.util.List;
import java.util.Set;
import java.util.function.Supplier;
import java.util.stream.Collectors;
import java.util.stream.Stream;
import javafx.event.Event;
import javafx.event.EventHandler;
import javafx.scene.Cursor;
import javafx.scene.input.ContextMenuEvent;
import javafx.scene.input.DragEvent;
import javafx.scene.input.InputEvent;
import javafx.scene.input.KeyCode;
import javafx.scene.input.KeyEvent;
import javafx.scene.input.MouseButton;
import javafx.scene.input.MouseEvent;
import javafx.stage.Stage;

/// The input filter for kiosk mode. The window fills the screen, hides its settings and closes only
/// when the user types `quit`. JavaFX thread only.
public final class KioskGuard {
  private static final List<KeyCode> EXIT_SEQUENCE =
      List.of(KeyCode.Q, KeyCode.U, KeyCode.I, KeyCode.T);

  /// The IDs of the toolbar controls that visitors may use.
  private static final Set<String> ALLOWED_CONTROLS = Set.of("partition", "healAll");

  private final Stage stage;
  private final Kiosk kiosk;
  private final EventHandler<InputEvent> filter = this::filter;
  private int typed;

  /// Whether the current click only wakes the kiosk from its idle demo.
  private boolean isWaking;

  private KioskGuard(Stage stage, Kiosk kiosk) {
    this.stage = stage;
    this.kiosk = kiosk;
  }

  public static void install(
      Stage stage,
      Appearance appearance,
      Lessons lessons,
      Supplier<Kiosk> newKiosk,
      Overlays panels) {
    appearance
        .hiddenProperty()
        .set(
            Stream.concat(WindowPreset.PARTS.stream(), Stream.of("menus"))
                .filter(part -> !ALLOWED_CONTROLS.contains(part))
                .collect(Collectors.toUnmodifiableSet()));
    appearance.kioskProperty().set(true);
    appearance.projectorProperty().set(true);
    lessons.close(); // the lesson chooser opens on a first start
    var kiosk = newKiosk.get();
    var guard = new KioskGuard(stage, kiosk);
    stage.addEventFilter(InputEvent.ANY, guard.filter);
    stage.setOnCloseRequest(Event::consume);
    stage.setFullScreen(true);
    kiosk
        .unattendedProperty()
        .subscribe(isAlone -> {
          panels.closeTopmost();
          stage.getScene().setCursor(isAlone ? Cursor.NONE : null);
        });
  }

  private void filter(InputEvent event) {
    switch (event) {
      case KeyEvent key -> filter(key);
      case MouseEvent mouse -> filter(mouse);
      case DragEvent _, ContextMenuEvent _ -> event.consume();
      default -> {}
    }
  }

  private void filter(MouseEvent mouse) {
    if (mouse.getEventType() == MouseEvent.MOUSE_PRESSED) {
      isWaking = kiosk.unattendedProperty().get();
      kiosk.onInput();
    }
    if (isWaking
        || kiosk.unattendedProperty().get()
        || mouse.getButton() == MouseButton.SECONDARY) {
      mouse.consume();
    }
  }

  private void filter(KeyEvent key) {
    if (key.getEventType() == KeyEvent.KEY_PRESSED) {
      typed =
          key.getCode() == EXIT_SEQUENCE.get(typed)
              ? typed + 1
              : key.getCode() == KeyCode.Q ? 1 : 0;
      if (typed == EXIT_SEQUENCE.size()) {
        key.consume(); // otherwise the final T would toggle the timeline and be saved
        stage.removeEventFilter(InputEvent.ANY, filter);
        stage.close();
        return;
      }
      kiosk.onInput();
    }
    if (!isAllowed(key)) {
      key.consume();
    }
  }

  private static boolean isAllowed(KeyEvent key) {
    var code = key.getCode();
    return Modifiers.of(key) == Modifiers.NONE
        && (code.isDigitKey() || code.isArrowKey() || code == KeyCode.TAB || code == KeyCode.ENTER);
  }
}
