package hearsay.ui.draw;

import static hearsay.ui.draw.SvgSurface.format;

import hearsay.base.text.Direction;
import hearsay.ui.draw.Surface.Anchor;
import java.util.List;
import java.util.Optional;
import javafx.geometry.Insets;
import javafx.scene.Node;
import javafx.scene.Parent;
import javafx.scene.Scene;
import javafx.scene.control.ButtonBase;
import javafx.scene.layout.CornerRadii;
import javafx.scene.layout.Region;
import javafx.scene.shape.Line;
import javafx.scene.shape.Polygon;
import javafx.scene.shape.SVGPath;
import javafx.scene.shape.Shape;
import javafx.scene.text.Font;
import javafx.scene.text.Text;

/// A converter from a styled JavaFX scene to SVG, so that exports need no drawing code of their
/// own. Plain colours and repeating gradients are supported, but effects and transforms are not.
/// JavaFX thread only.
public final class SvgScene {
  private final SvgSurface svg;

  private SvgScene(SvgSurface svg) {
    this.svg = svg;
  }

  /// Converts the scene to an SVG document. The title is the accessible text of the scene's root.
  public static String document(Scene scene) {
    var root = scene.getRoot();
    var svg = new SvgSurface(scene.getWidth(), scene.getHeight(), name(root));
    new SvgScene(svg).content(root);
    return svg.document();
  }

  private static String name(Node node) {
    return Optional.ofNullable(node.getAccessibleText()).orElse("");
  }

  private void node(Node node) {
    if (!node.isVisible() || node.getOpacity() == 0) {
      return;
    }
    // A button's accessible text describes an action, which an image cannot perform.
    var name = node instanceof ButtonBase ? "" : name(node);
    if (name.isEmpty() && node.getOpacity() == 1) {
      content(node);
    } else {
      svg.group(name, node.getOpacity(), () -> content(node));
    }
  }

  private void content(Node node) {
    var at = node.localToScene(0, 0);
    switch (node) {
      case PixelLayer layer -> svg.translated(at.getX(), at.getY(), () -> layer.drawOn(svg));
      case ShapedText text when !text.shapedLines().isEmpty() -> lines(text, at.getX(), at.getY());
      case Text text -> text(text, at.getX(), at.getY());
      case SVGPath path -> {
        var scale = path.getLocalToSceneTransform();
        svg.path(path.getContent())
            .transform(at.getX(), at.getY(), scale.getMxx(), scale.getMyy())
            .paint("fill", Argb.of(path.getFill()))
            .stroke(path.getStrokeWidth(), Argb.of(path.getStroke()), path.getStrokeDashArray())
            .end();
      }
      case Shape shape -> shape(shape, at.getX(), at.getY());
      case Region region -> {
        region(region, at.getX(), at.getY());
        region.getChildrenUnmodifiable().forEach(this::node);
      }
      case Parent parent -> parent.getChildrenUnmodifiable().forEach(this::node);
      default -> throw new IllegalArgumentException("Cannot export as SVG: " + node);
    }
  }

  private void region(Region region, double x, double y) {
    if (region.getBackground() != null) {
      for (var fill : region.getBackground().getFills()) {
        if (Argb.of(fill.getFill()) != 0) {
          outline(region, x, y, fill.getInsets(), 0, fill.getRadii())
              .paint("fill", Argb.of(fill.getFill()))
              .end();
        }
      }
    }
    if (region.getBorder() != null) {
      for (var stroke : region.getBorder().getStrokes()) {
        var thickness = stroke.getWidths().getTop();
        outline(region, x, y, stroke.getInsets(), thickness / 2, stroke.getRadii())
            .paint("fill", 0)
            .stroke(
                thickness / scale(region),
                Argb.of(stroke.getTopStroke()),
                stroke.getTopStyle().getDashArray())
            .end();
      }
    }
  }

  private static double scale(Region region) {
    var shape = region.getShape();
    return shape == null ? 1 : region.getWidth() / shape.getLayoutBounds().getWidth();
  }

  /// @param within an additional inset, in pixels
  private SvgSurface outline(
      Region region, double x, double y, Insets insets, double within, CornerRadii radii) {
    var left = x + insets.getLeft();
    var top = y + insets.getTop();
    var width = region.getWidth() - insets.getLeft() - insets.getRight();
    var height = region.getHeight() - insets.getTop() - insets.getBottom();
    if (region.getShape() instanceof SVGPath shape) {
      var bounds = shape.getLayoutBounds();
      return svg.path(shape.getContent())
          .transform(
              left - bounds.getMinX() * width / bounds.getWidth(),
              top - bounds.getMinY() * height / bounds.getHeight(),
              width / bounds.getWidth(),
              height / bounds.getHeight());
    }
    var corners =
        new Corners(
            radii.getTopLeftHorizontalRadius(),
            radii.getTopRightHorizontalRadius(),
            radii.getBottomRightHorizontalRadius(),
            radii.getBottomLeftHorizontalRadius());
    return svg.path(
        corners.path(left + within, top + within, width - 2 * within, height - 2 * within, within));
  }

  private void shape(Shape shape, double x, double y) {
    var path =
        switch (shape) {
          case Polygon polygon -> polyline(polygon.getPoints(), x, y) + "Z";
          case Line line ->
              polyline(
                  List.of(line.getStartX(), line.getStartY(), line.getEndX(), line.getEndY()),
                  x,
                  y);
          default -> throw new IllegalArgumentException("Cannot export as SVG: " + shape);
        };
    svg.path(path)
        .paint("fill", Argb.of(shape.getFill()))
        .stroke(shape.getStrokeWidth(), Argb.of(shape.getStroke()), shape.getStrokeDashArray())
        .end();
  }

  private static String polyline(List<Double> points, double x, double y) {
    var path = new StringBuilder();
    for (var i = 0; i < points.size(); i += 2) {
      path.append(format(i == 0 ? "M%s %s" : "L%s %s", x + points.get(i), y + points.get(i + 1)));
    }
    return path.toString();
  }

  /// Writes a text node. Each line is anchored at its centre, so that it stays in place if the SVG
  /// viewer substitutes another font.
  private void text(Text text, double x, double y) {
    var lines = text.getLayoutInfo().getTextLines(false);
    var base = text.getLayoutBounds().getMinY() + text.getBaselineOffset();
    for (var line : lines) {
      var lineText = text.getText().substring(line.start(), line.end()).strip();
      var bounds = line.bounds();
      svg.text(
          lineText,
          x + text.getLayoutBounds().getMinX() + bounds.getMinX() + bounds.getWidth() / 2,
          y + base + bounds.getMinY() - lines.getFirst().bounds().getMinY(),
          Anchor.MIDDLE,
          text.getFont().getSize(),
          weight(text.getFont()),
          Argb.of(text.getFill()));
    }
  }

  /// Writes whole lines, which the SVG viewer orders itself.
  private void lines(ShapedText text, double x, double y) {
    var face = text.face();
    double baseline = y + face.getLayoutBounds().getMinY() + face.getBaselineOffset();
    for (var line : text.shapedLines()) {
      var words = line.text().strip();
      var mark = line.isRightToLeft() ? Direction.RIGHT_TO_LEFT : Direction.LEFT_TO_RIGHT;
      svg.text(
          Direction.isRightToLeft(words) == line.isRightToLeft() ? words : mark + words,
          x + text.left(line) + line.width() / 2,
          baseline,
          Anchor.MIDDLE,
          face.getFont().getSize(),
          weight(face.getFont()),
          Argb.of(face.getFill()));
      baseline += text.pitch();
    }
  }

  private static int weight(Font font) {
    return font.getName().contains("Semi") ? 600 : font.getName().contains("Bold") ? 700 : 400;
  }
}
