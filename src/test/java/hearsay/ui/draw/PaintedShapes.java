package hearsay.ui.draw;

import hearsay.ui.graph.geometry.Box;
import hearsay.ui.graph.geometry.Point;
import java.lang.reflect.InvocationHandler;
import java.lang.reflect.Proxy;
import java.util.ArrayList;
import java.util.List;
import java.util.function.Consumer;

/// The bounds of the filled boxes and texts that something paints, however faintly.
public final class PaintedShapes {
  /// @param text empty unless the shape is a text
  public record Shape(Box box, String text) {}

  private PaintedShapes() {}

  public static List<Shape> of(PixelLayer layer) {
    return of(layer::drawOn);
  }

  public static List<Shape> of(Consumer<Surface> painter) {
    var shapes = new ArrayList<Shape>();
    InvocationHandler handler =
        (surface, method, with) -> {
          switch (method.getName()) {
            case "box" -> {
              if ((double) with[5] == 0) {
                shapes.add(shape(with, (double) with[2], (double) with[3]));
              }
            }
            case "text" -> shapes.add(text(with));
            case "faded" -> {
              if ((double) with[0] > 0) {
                ((Runnable) with[1]).run();
              }
            }
            default -> {
              if (method.isDefault()) {
                InvocationHandler.invokeDefault(surface, method, with);
              }
            }
          }
          return null;
        };
    var type = new Class<?>[] {Surface.class};
    painter.accept((Surface) Proxy.newProxyInstance(Surface.class.getClassLoader(), type, handler));
    return shapes;
  }

  private static Shape shape(Object[] with, double halfWidth, double halfHeight) {
    var center = new Point((double) with[0], (double) with[1]);
    return new Shape(Box.around(center, 2 * halfWidth, 2 * halfHeight), "");
  }

  private static Shape text(Object[] with) {
    var text = (String) with[0];
    double size = (double) with[4];
    double width = TextWidth.of(text, size);
    double left =
        (double) with[1]
            - switch ((Surface.Anchor) with[3]) {
              case START -> 0;
              case MIDDLE -> width / 2;
              case END -> width;
            };
    return new Shape(new Box(left, (double) with[2] - 0.72 * size, width, 0.72 * size), text);
  }
}
