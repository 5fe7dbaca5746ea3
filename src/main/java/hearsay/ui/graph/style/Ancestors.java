package hearsay.ui.graph.style;

import java.util.Objects;
import java.util.Optional;
import java.util.stream.Stream;
import javafx.event.EventTarget;
import javafx.scene.Node;
import org.jspecify.annotations.Nullable;

/// Searches upwards in the scene graph.
public final class Ancestors {
  private Ancestors() {}

  /// Returns a node and its ancestors, innermost first; nothing if `start` is not a node.
  public static Stream<Node> of(@Nullable EventTarget start) {
    return start instanceof Node node
        ? Stream.iterate(node, Objects::nonNull, Node::getParent)
        : Stream.empty();
  }

  public static <T> Optional<T> innermost(@Nullable EventTarget start, Class<T> type) {
    return of(start).filter(type::isInstance).map(type::cast).findFirst();
  }
}
