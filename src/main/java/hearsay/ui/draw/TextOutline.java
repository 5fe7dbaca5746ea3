package hearsay.ui.draw;

import java.util.stream.Collectors;
import javafx.scene.shape.CubicCurveTo;
import javafx.scene.shape.LineTo;
import javafx.scene.shape.MoveTo;
import javafx.scene.shape.Path;
import javafx.scene.shape.QuadCurveTo;
import javafx.scene.shape.Shape;
import javafx.scene.text.Font;
import javafx.scene.text.FontWeight;
import javafx.scene.text.Text;

/// Converts a line of text to the data of an SVG path.
final class TextOutline {
  private TextOutline() {}

  static String path(
      String line, double x, double y, Surface.Anchor anchor, double size, boolean isBold) {
    var font = Font.font("Inter", isBold ? FontWeight.BOLD : FontWeight.NORMAL, size);
    var text = new ShapedText();
    text.face().setFont(font);
    text.show(line);
    var width = text.width();
    text.setLayoutX(
        x
            - (anchor == Surface.Anchor.START
                ? 0
                : anchor == Surface.Anchor.END ? width : width / 2));
    text.setLayoutY(y);
    return text.getChildren().stream().map(it -> path((Text) it)).collect(Collectors.joining());
  }

  private static String path(Text text) {
    var data = new StringBuilder();
    for (var element : ((Path) Shape.union(text, new Path())).getElements()) {
      data.append(
          switch (element) {
            case MoveTo to -> "M" + at(to.getX(), to.getY());
            case LineTo to -> "L" + at(to.getX(), to.getY());
            case QuadCurveTo to ->
                "Q" + at(to.getControlX(), to.getControlY()) + at(to.getX(), to.getY());
            case CubicCurveTo to ->
                "C"
                    + at(to.getControlX1(), to.getControlY1())
                    + at(to.getControlX2(), to.getControlY2())
                    + at(to.getX(), to.getY());
            default -> "Z";
          });
    }
    return data.toString();
  }

  private static String at(double x, double y) {
    return SvgSurface.number(x) + " " + SvgSurface.number(y) + " ";
  }
}
