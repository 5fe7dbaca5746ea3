package hearsay.ui.graph;

import java.util.function.LongSupplier;
import javafx.event.EventHandler;
import javafx.scene.Cursor;
import javafx.scene.Node;
import javafx.scene.input.KeyEvent;
import javafx.scene.input.MouseEvent;

/// Tells whether the user is clicking in the graph, so that cards can wait before they move. That
/// begins with a press, and ends when the pointer leaves, rests on the background, or gives way to
/// the keyboard. JavaFX thread only.
final class PointerActivity {
  private static final long REST_NANOS = 1_000_000_000;

  private final Node graph;
  private final LongSupplier nanos;
  private boolean isClicking;
  private boolean isOnBackground;
  private long movedNanos;

  /// @param onKey runs when a key other than a modifier is pressed anywhere in the window
  PointerActivity(Node graph, LongSupplier nanos, Runnable onKey) {
    this.graph = graph;
    this.nanos = nanos;
    // Filters, because cards consume their mouse events.
    graph.addEventFilter(MouseEvent.MOUSE_MOVED, this::moved);
    graph.addEventFilter(
        MouseEvent.MOUSE_PRESSED,
        event -> {
          isClicking = true;
          moved(event);
        });
    graph.addEventHandler(MouseEvent.MOUSE_EXITED, _ -> isClicking = false);
    EventHandler<KeyEvent> keyPressed =
        event -> {
          if (!event.getCode().isModifierKey()) {
            isClicking = false;
            onKey.run();
          }
        };
    graph
        .sceneProperty()
        .subscribe(
            (before, scene) -> {
              if (before != null) {
                before.removeEventFilter(KeyEvent.KEY_PRESSED, keyPressed);
              }
              if (scene != null) {
                scene.addEventFilter(KeyEvent.KEY_PRESSED, keyPressed);
              }
            });
  }

  private void moved(MouseEvent event) {
    isOnBackground = graph.equals(event.getTarget());
    movedNanos = nanos.getAsLong();
  }

  boolean isClicking() {
    var isOnLink = Cursor.HAND.equals(graph.getCursor());
    return isClicking
        && (!isOnBackground || isOnLink || nanos.getAsLong() - movedNanos < REST_NANOS);
  }
}
