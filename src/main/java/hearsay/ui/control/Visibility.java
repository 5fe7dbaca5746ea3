package hearsay.ui.control;

import java.util.List;
import javafx.beans.value.ObservableValue;
import javafx.collections.ObservableList;
import javafx.scene.Node;
import javafx.scene.Scene;
import javafx.stage.Window;
import org.jspecify.annotations.Nullable;

/// Helpers that hide a node, and that tell whether and for how long it is shown.
public final class Visibility {
  private Visibility() {}

  public static void set(Node node, boolean isPresent) {
    node.setVisible(isPresent);
    node.setManaged(isPresent);
  }

  /// Keeps children out of the scene graph while they are invisible, because JavaFX still styles,
  /// skins and visits hidden nodes. No other children may be added afterwards.
  public static void detachWhileHidden(ObservableList<Node> children) {
    var all = List.copyOf(children);
    all.forEach(child -> child.visibleProperty().subscribe(() -> update(children, all, child)));
    children.removeIf(child -> !child.isVisible());
  }

  private static void update(ObservableList<Node> children, List<Node> all, Node child) {
    if (!child.isVisible()) {
      children.remove(child);
    } else if (!children.contains(child)) {
      all.subList(all.indexOf(child) + 1, all.size()).stream()
          .filter(children::contains)
          .findFirst()
          .ifPresentOrElse(
              next -> children.add(children.indexOf(next), child), () -> children.add(child));
    }
  }

  /// Whether the node is in a scene, is visible and has no invisible ancestor.
  public static boolean isShowing(Node node) {
    for (var each = node; each != null; each = each.getParent()) {
      if (!each.isVisible()) {
        return false;
      }
    }
    return node.getScene() != null;
  }

  /// Whether the node is in an open window. JavaFX discards the styles of a closed window, so
  /// applying CSS there logs a warning for every colour.
  public static boolean isInOpenWindow(Node node) {
    var scene = node.getScene();
    return scene != null && scene.getWindow() != null && scene.getWindow().isShowing();
  }

  /// Returns a value that follows `source` only while `view` is in an open window, and catches up
  /// when the view returns. A view must subscribe through this method to anything that outlives it.
  /// Otherwise the source keeps the closed view alive, and the view keeps reacting.
  public static <T extends @Nullable Object> ObservableValue<T> whileShown(
      Node view, ObservableValue<T> source) {
    return source.when(
        view.sceneProperty().flatMap(Scene::windowProperty).flatMap(Window::showingProperty));
  }

  public static void bind(Node node, ObservableValue<Boolean> isPresent) {
    node.visibleProperty().bind(isPresent);
    node.managedProperty().bind(isPresent);
  }
}
