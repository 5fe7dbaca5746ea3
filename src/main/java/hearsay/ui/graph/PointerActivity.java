package hearsay.ui.graph;

import hearsay.ui.graph.card.NodeCard;
import hearsay.ui.graph.style.Ancestors;
import java.util.List;
import java.util.function.LongSupplier;
import javafx.event.EventHandler;
import javafx.scene.Cursor;
import javafx.scene.Node;
import javafx.scene.input.KeyEvent;
import javafx.scene.input.MouseEvent;

/// Tells whether the user is clicking in the graph or about to, so that cards can wait before they
/// move. JavaFX thread only.
final class PointerActivity {
  private static final long REST_NANOS = 1_000_000_000;

  /// How long the pointer may rest on a card before it no longer seems about to click.
  private static final long HOVER_NANOS = 3_000_000_000L;

  private final Node graph;
  private final List<Node> fixed;
  private final LongSupplier nanos;
  private boolean isClicking;
  private boolean isOnBackground;
  private boolean isOnCard;
  private long movedNanos;

  /// @param fixed the parts that never move with the cards, and so count as background
  /// @param onKey runs when a key other than a modifier is pressed anywhere in the window
  PointerActivity(Node graph, List<Node> fixed, LongSupplier nanos, Runnable onKey) {
    this.graph = graph;
    this.fixed = fixed;
    this.nanos = nanos;
    // Filters, because cards consume their mouse events.
    graph.addEventFilter(MouseEvent.MOUSE_MOVED, this::moved);
    graph.addEventFilter(
        MouseEvent.MOUSE_PRESSED,
        event -> {
          isClicking = true;
          moved(event);
        });
    graph.addEventHandler(MouseEvent.MOUSE_EXITED, _ -> leave());
    EventHandler<KeyEvent> keyPressed =
        event -> {
          if (!event.getCode().isModifierKey()) {
            leave();
            onKey.run();
          }
        };
    graph
        .sceneProperty()
        .subscribe((before, scene) -> {
          if (before != null) {
            before.removeEventFilter(KeyEvent.KEY_PRESSED, keyPressed);
          }
          if (scene != null) {
            scene.addEventFilter(KeyEvent.KEY_PRESSED, keyPressed);
          }
        });
  }

  private void leave() {
    isClicking = false;
    isOnCard = false;
  }

  private void moved(MouseEvent event) {
    var path = Ancestors.of(event.getTarget()).toList();
    isOnBackground = graph.equals(event.getTarget()) || path.stream().anyMatch(fixed::contains);
    isOnCard = path.stream().anyMatch(NodeCard.class::isInstance);
    movedNanos = nanos.getAsLong();
  }

  /// Whether a click is likely to follow. Unlike [#isClicking], this ends when the pointer rests on
  /// a link, where a heal leaves it.
  boolean isAiming() {
    long restNanos = nanos.getAsLong() - movedNanos;
    return isClickingOnCard()
        || (isOnCard ? restNanos < HOVER_NANOS : isClicking && restNanos < REST_NANOS);
  }

  boolean isClickingOnCard() {
    return isClicking && isOnCard;
  }

  /// Clicking begins with a press, and ends when the pointer leaves, rests on the background, or
  /// gives way to the keyboard.
  boolean isClicking() {
    var isOnLink = Cursor.HAND.equals(graph.getCursor());
    return isClicking
        && (!isOnBackground || isOnLink || nanos.getAsLong() - movedNanos < REST_NANOS);
  }
}
