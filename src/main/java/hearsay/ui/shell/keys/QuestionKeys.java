package hearsay.ui.shell.keys;

import hearsay.ui.model.message.Confirmation;
import java.util.List;
import java.util.Optional;
import java.util.stream.Stream;
import javafx.scene.Node;
import javafx.scene.Scene;
import javafx.scene.control.Button;
import javafx.scene.input.KeyEvent;

/// The keys of a pending question. Esc and Tab work wherever the focus is. The arrows, Enter and
/// Space work while one of the question's buttons has the focus.
record QuestionKeys(Confirmation confirmation) {
  /// Returns what a key does, or empty if the question has no use for it.
  Optional<Runnable> action(Scene scene, KeyEvent event) {
    if (confirmation.questionProperty().get().isEmpty()) {
      return Optional.empty();
    }
    var card = scene.lookup("#question");
    var buttons =
        Stream.of("#restart", "#discard", "#keep")
            .map(id -> (Button) card.lookup(id))
            .filter(Node::isVisible)
            .toList();
    int focused = buttons.indexOf(scene.getFocusOwner());
    int last = buttons.size() - 1;
    if (focused < 0) {
      return switch (event.getCode()) {
        case ESCAPE -> Optional.of(confirmation::dismiss);
        case TAB -> focus(buttons, last);
        default -> Optional.empty();
      };
    }
    return switch (event.getCode()) {
      case ESCAPE -> Optional.of(confirmation::dismiss);
      case TAB -> focus(buttons, focused + (event.isShiftDown() ? -1 : 1));
      case LEFT, KP_LEFT, UP, KP_UP -> focus(buttons, Math.max(0, focused - 1));
      case RIGHT, KP_RIGHT, DOWN, KP_DOWN -> focus(buttons, Math.min(last, focused + 1));
      case ENTER, SPACE -> Optional.of(buttons.get(focused)::fire);
      default -> Optional.empty();
    };
  }

  private static Optional<Runnable> focus(List<Button> buttons, int index) {
    return Optional.of(buttons.get(Math.floorMod(index, buttons.size()))::requestFocus);
  }
}
