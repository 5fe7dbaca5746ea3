package hearsay.ui.graph.style;

import java.util.Locale;
import javafx.scene.Node;
import javafx.scene.Scene;

/// Helpers for style classes and inline styles.
public final class Styles {
  private Styles() {}

  /// Formats a CSS font size in pixels. The decimal separator is a point, regardless of the locale.
  public static String fontSize(double size) {
    return String.format(Locale.ROOT, "-fx-font-size: %.2fpx;", size);
  }

  /// Caches a JavaFX node as a bitmap, which is cheaper to repaint on top of an animation.
  /// Offscreen nodes are not cached, because an image taken of them could show a stale bitmap.
  public static void keepAsBitmapInWindow(Node node) {
    node.cacheProperty()
        .bind(
            node.sceneProperty().flatMap(Scene::windowProperty).map(window -> true).orElse(false));
  }

  public static <T extends Node> T styled(T node, String... styleClasses) {
    node.getStyleClass().addAll(styleClasses);
    return node;
  }

  public static void toggle(Node node, String styleClass, boolean isOn) {
    var classes = node.getStyleClass();
    if (classes.contains(styleClass) == isOn) {
      return;
    }
    if (isOn) {
      classes.add(styleClass);
    } else {
      classes.remove(styleClass);
    }
  }
}
