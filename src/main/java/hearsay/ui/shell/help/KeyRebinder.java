package hearsay.ui.shell.help;

import hearsay.base.text.Texts;
import hearsay.ui.model.settings.Appearance;
import hearsay.ui.model.settings.KeyChoice;
import hearsay.ui.model.settings.KeyCommand;
import java.util.Locale;
import javafx.beans.property.ReadOnlyObjectProperty;
import javafx.beans.property.ReadOnlyObjectWrapper;
import javafx.beans.property.ReadOnlyStringProperty;
import javafx.beans.property.ReadOnlyStringWrapper;
import javafx.scene.input.KeyCode;
import org.jspecify.annotations.Nullable;

/// The state of rebinding a shortcut. After the user chooses a command, the next key pressed
/// becomes the command's shortcut, unless the key is reserved or already assigned.
public final class KeyRebinder {
  private static final Texts TEXTS = Texts.of(KeyRebinder.class);

  private final Appearance appearance;
  private final ReadOnlyObjectWrapper<@Nullable KeyCommand> chosen = new ReadOnlyObjectWrapper<>();
  private final ReadOnlyStringWrapper message = new ReadOnlyStringWrapper("");

  KeyRebinder(Appearance appearance) {
    this.appearance = appearance;
  }

  /// The command that is waiting for a new key, or null.
  ReadOnlyObjectProperty<@Nullable KeyCommand> chosenProperty() {
    return chosen.getReadOnlyProperty();
  }

  /// The prompt, confirmation or error to display; empty when no shortcut is being changed.
  ReadOnlyStringProperty messageProperty() {
    return message.getReadOnlyProperty();
  }

  /// Whether the next key will be assigned to a command.
  public boolean isWaiting() {
    return chosen.get() != null;
  }

  void choose(KeyCommand command) {
    chosen.set(command);
    message.set(TEXTS.get("change.ask", name(command)));
  }

  void reset() {
    appearance.setKeys(KeyChoice.DEFAULT);
    cancel();
  }

  void cancel() {
    chosen.set(null);
    message.set("");
  }

  /// Handles a key press and returns whether a pending rebinding consumed it.
  public boolean handleKey(KeyCode code) {
    var command = chosen.get();
    if (command == null) {
      return false;
    }
    if (code == KeyCode.ESCAPE) {
      cancel();
    } else if (!code.isModifierKey()) {
      assign(command, code);
    }
    return true;
  }

  private void assign(KeyCommand command, KeyCode code) {
    var present = appearance.keysProperty().get();
    var key = code.getName();
    var owner = present.find(key).filter(other -> other != command);
    if (isReserved(code)) {
      message.set(TEXTS.get("change.fixed", KeyChoice.nameOf(key)));
    } else if (owner.isPresent()) {
      message.set(TEXTS.get("change.taken", KeyChoice.nameOf(key), name(owner.get())));
    } else {
      appearance.setKeys(present.with(command, key));
      chosen.set(null);
      message.set(TEXTS.get("change.done", KeyChoice.nameOf(key), name(command)));
    }
  }

  /// Whether the key is reserved for updating nodes or operating controls.
  private static boolean isReserved(KeyCode code) {
    return code.isDigitKey()
        || code.isArrowKey()
        || switch (code) {
          case UNDEFINED, ENTER, TAB, BACK_SPACE, DELETE, CONTEXT_MENU, F5, F10, PLUS, MINUS ->
              true;
          default -> false;
        };
  }

  public static String name(KeyCommand command) {
    return TEXTS.get("command." + command.name().toLowerCase(Locale.ROOT));
  }
}
