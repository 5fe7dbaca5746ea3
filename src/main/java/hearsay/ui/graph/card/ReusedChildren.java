package hearsay.ui.graph.card;

import java.util.ArrayList;
import java.util.List;
import java.util.function.Supplier;
import javafx.scene.Group;
import javafx.scene.Node;

/// A group of like nodes that are kept from one update to the next, because JavaFX takes far longer
/// to style a new node than to change an old one.
final class ReusedChildren<T extends Node> extends Group {
  private final Supplier<T> factory;
  private final List<T> nodes = new ArrayList<>();

  ReusedChildren(Supplier<T> factory) {
    this.factory = factory;
    setManaged(false);
  }

  /// Adds or removes nodes at the end until there are `count`, and returns them.
  List<T> take(int count) {
    while (nodes.size() < count) {
      nodes.add(factory.get());
      getChildren().add(nodes.getLast());
    }
    while (nodes.size() > count) {
      getChildren().remove(nodes.removeLast());
    }
    return List.copyOf(nodes);
  }
}
