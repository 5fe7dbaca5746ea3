package hearsay.ui.graph.navigate;

import hearsay.ui.graph.card.CardPane;
import hearsay.ui.graph.card.NodeCard;
import hearsay.ui.graph.geometry.Box;
import hearsay.ui.graph.layout.Camera;
import hearsay.ui.graph.style.Ancestors;
import java.util.HashMap;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.function.Supplier;
import javafx.scene.Node;
import javafx.scene.control.Button;
import javafx.scene.control.TextInputControl;
import javafx.scene.input.KeyEvent;
import javafx.scene.layout.Pane;

/// Arrow key navigation between the cards, the waiting messages and the discovery server.
///
/// @param controls panes whose buttons are also targets
/// @param relayout must redraw the graph after the viewport has moved
public record GraphFocus(
    Node graph,
    CardPane cards,
    List<Pane> controls,
    Supplier<Map<String, Box>> places,
    Camera camera,
    Runnable relayout) {

  public void attach() {
    // A filter, to override the buttons' default arrow key traversal.
    graph.addEventFilter(KeyEvent.KEY_PRESSED, this::onKeyPressed);
  }

  private void onKeyPressed(KeyEvent event) {
    if (event.getTarget() instanceof TextInputControl) {
      return;
    }
    switch (event.getCode()) {
      case LEFT -> move(event, -1, 0);
      case RIGHT -> move(event, 1, 0);
      case UP -> move(event, 0, -1);
      case DOWN -> move(event, 0, 1);
      default -> {}
    }
  }

  private void move(KeyEvent event, int dx, int dy) {
    var boxes = new LinkedHashMap<>(places.get());
    var buttons = new HashMap<String, Node>();
    var from = focused();
    for (var node : controls.stream().flatMap(it -> it.getChildren().stream()).toList()) {
      if (node instanceof Button it && it.isVisible()) {
        boxes.put(
            it.getId(), new Box(it.getLayoutX(), it.getLayoutY(), it.getWidth(), it.getHeight()));
        buttons.put(it.getId(), it);
        from = it.isFocused() ? it.getId() : from;
      }
    }
    FocusTraversal.next(boxes, from, dx, dy)
        .ifPresent(name -> {
          var button = buttons.get(name);
          if (button == null) {
            focus(name);
          } else {
            button.requestFocus();
          }
        });
    event.consume();
  }

  private void focus(String name) {
    // A card outside the viewport is not in the scene graph.
    if (camera.reveal(places.get().getOrDefault(name, camera.area()))) {
      relayout.run();
    }
    cards.focus(name);
  }

  private String focused() {
    var scene = graph.getScene();
    var owner = scene == null ? null : scene.getFocusOwner();
    return Ancestors.innermost(owner, NodeCard.class).map(NodeCard::name).orElse("");
  }
}
