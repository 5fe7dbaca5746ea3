package hearsay.ui.graph.card;

import hearsay.engine.crdt.Item;
import hearsay.ui.graph.style.Styles;
import javafx.scene.Group;
import javafx.scene.shape.SVGPath;
import javafx.scene.transform.Scale;

/// A drawing of an item: a milk carton, two eggs or a loaf. The style sheet colours its parts.
final class ItemPicture extends Group {
  /// The side of the square in which the paths are drawn.
  private static final double UNITS = 24;

  private final Scale scale = new Scale();

  ItemPicture(Item item) {
    switch (item) {
      case MILK -> {
        add("M8 1h8v3l3 5v14H5V9l3-5z", "milk");
        add("M8 1h8v3H8zM5 13h14v6H5z", "milk-label");
      }
      case EGGS -> {
        add("M16 2c4 0 7 7 7 11a7 7 0 0 1-14 0c0-4 3-11 7-11z", "brown-egg");
        add("M8 5c4 0 7 7 7 11a7 7 0 0 1-14 0c0-4 3-11 7-11z", "white-egg");
      }
      case BREAD -> {
        add("M0 15c0-6 5-9 12-9s12 3 12 9q0 5-4 5H4q-4 0-4-5z", "bread");
        add("M8 10l-2 4M13 9.5l-2 4.5M18 10l-2 4", "bread-cuts");
      }
    }
    add("M2 3l20 19M22 3L2 22", "cross");
    getStyleClass().add("item-picture");
    getTransforms().add(scale);
    setManaged(false);
  }

  /// @param size the side of the picture's square, in pixels
  void show(boolean isCrossedOut, double x, double y, double size) {
    var parts = getChildren();
    parts.subList(0, parts.size() - 1).forEach(part -> part.setOpacity(isCrossedOut ? 0.45 : 1));
    parts.getLast().setVisible(isCrossedOut);
    scale.setX(size / UNITS);
    scale.setY(size / UNITS);
    setLayoutX(x);
    setLayoutY(y);
  }

  private void add(String path, String style) {
    var part = new SVGPath();
    part.setContent(path);
    getChildren().add(Styles.styled(part, "part", style));
  }
}
