package hearsay.ui.control;

import hearsay.ui.draw.ShapedText;
import hearsay.ui.draw.TextLines;
import java.util.List;
import java.util.Objects;
import javafx.geometry.HPos;
import javafx.geometry.Pos;
import javafx.geometry.Rectangle2D;
import javafx.scene.Node;
import javafx.scene.control.ContentDisplay;
import javafx.scene.control.Labeled;
import javafx.scene.layout.VBox;
import javafx.scene.text.Text;
import javafx.scene.text.TextBoundsType;
import org.jspecify.annotations.Nullable;

/// Measures and draws a control's text for one of the [Skins], whenever JavaFX cannot be left to.
/// JavaFX thread only.
final class ShapedLabel {
  /// Allows for the rounding of a control's size, in pixels.
  private static final double TOLERANCE = 0.5;

  /// A text without wrapping, which is kept because a layout asks for it many times.
  private record Measured(String text, TextLines lines, double javaFxWidth) {}

  private final Labeled control;
  private final List<Node> children;
  private @Nullable ShapedText shaped;
  private @Nullable Measured measured;

  /// @param children the skin's own list
  ShapedLabel(Labeled control, List<Node> children) {
    this.control = control;
    this.children = children;
  }

  boolean isNeeded() {
    return TextLines.isComplex(text())
        && control.getContentDisplay() != ContentDisplay.GRAPHIC_ONLY;
  }

  /// Returns what must be added to the preferred width that JavaFX computes, in pixels.
  double extraWidth() {
    return isNeeded() ? unwrapped().width() - measured().javaFxWidth() : 0;
  }

  /// Returns the height that wrapping adds in a control of this width, in pixels.
  ///
  /// @param prefWidth the control's width without wrapping, as its skin computes it
  double extraHeight(double width, double prefWidth) {
    if (!control.isWrapText() || width < 0) {
      return 0;
    }
    var whole = unwrapped();
    double room = width - (prefWidth - whole.width());
    int added = wrapped(room, Integer.MAX_VALUE).lines().size() - whole.lines().size();
    return added * (shaped().lineHeight() + control.getLineSpacing());
  }

  /// Whether the control must fill its column, so that its paragraph starts at the right.
  boolean fillsColumn() {
    return isNeeded()
        && control.isWrapText()
        && control.getParent() instanceof VBox column
        && column.getAlignment().getHpos() == HPos.LEFT
        && unwrapped().isRightToLeft();
  }

  /// Places the text and the graphic in an area. Returns false if that is left to JavaFX.
  boolean layOut(double x, double y, double width, double height, @Nullable Pos alignment) {
    if (!isNeeded()) {
      if (shaped != null) {
        children.remove(shaped);
        shaped = null;
        showOwnText(true);
      }
      return false;
    }
    showOwnText(false);
    if (!children.contains(shaped())) {
      children.add(shaped());
    }
    var padding = control.getLabelPadding();
    place(
        new Rectangle2D(
            x + padding.getLeft(),
            y + padding.getTop(),
            Math.max(0, width - padding.getLeft() - padding.getRight()),
            Math.max(0, height - padding.getTop() - padding.getBottom())),
        Objects.requireNonNullElse(alignment, control.getAlignment()));
    return true;
  }

  private void place(Rectangle2D area, Pos alignment) {
    var graphic = control.getGraphic();
    double beside = 0;
    if (graphic != null && graphic.isManaged() && children.contains(graphic)) {
      graphic.autosize();
      beside = graphic.getLayoutBounds().getWidth() + control.getGraphicTextGap();
    }
    var text = shaped();
    double room = area.getWidth() - beside;
    double spacing = control.getLineSpacing();
    double pitch = text.lineHeight() + spacing;
    var lines =
        control.isWrapText()
            ? wrapped(room, (int) ((area.getHeight() + spacing + TOLERANCE) / pitch))
            : TextLines.shortened(text(), control.getFont(), room + TOLERANCE);
    boolean isLeft = alignment.getHpos() == HPos.LEFT;
    double boxWidth = isLeft ? Math.max(room, lines.width()) : lines.width();
    double left =
        area.getMinX()
            + (room - boxWidth) * (isLeft ? 0 : alignment.getHpos() == HPos.RIGHT ? 1 : 0.5);
    double height = lines.lines().size() * pitch - spacing;
    double top =
        area.getMinY()
            + (area.getHeight() - height)
                * switch (alignment.getVpos()) {
                  case TOP -> 0;
                  case CENTER, BASELINE -> 0.5;
                  case BOTTOM -> 1;
                };
    boolean isGraphicRight =
        control.getContentDisplay() == ContentDisplay.RIGHT
            || (control.isWrapText() && lines.isRightToLeft());
    text.show(lines, boxWidth);
    text.setLayoutX(control.snapPositionX(isGraphicRight ? left : left + beside));
    text.setLayoutY(control.snapPositionY(top) + text.face().getBaselineOffset());
    if (graphic != null && beside > 0) {
      graphic.relocate(
          control.snapPositionX(
              isGraphicRight ? left + boxWidth + control.getGraphicTextGap() : left),
          control.snapPositionY(top + (height - graphic.getLayoutBounds().getHeight()) / 2));
    }
  }

  /// Shows or hides the node in which JavaFX still has the last simple text.
  private void showOwnText(boolean isShown) {
    for (var child : children) {
      if (child instanceof Text own && !own.equals(control.getGraphic())) {
        own.setVisible(isShown);
      }
    }
  }

  private ShapedText shaped() {
    if (shaped == null) {
      shaped = new ShapedText();
      shaped.setManaged(false);
      var face = shaped.face();
      face.setBoundsType(TextBoundsType.LOGICAL_VERTICAL_CENTER); // as in a label
      face.fontProperty().bind(control.fontProperty());
      face.fillProperty().bind(control.textFillProperty());
      face.underlineProperty().bind(control.underlineProperty());
      face.lineSpacingProperty().bind(control.lineSpacingProperty());
      face.textAlignmentProperty().bind(control.textAlignmentProperty());
    }
    return shaped;
  }

  private TextLines wrapped(double room, int maxLines) {
    return TextLines.wrapped(text(), control.getFont(), room + TOLERANCE, maxLines);
  }

  private TextLines unwrapped() {
    return measured().lines();
  }

  private Measured measured() {
    var font = control.getFont();
    if (measured == null
        || !measured.text().equals(text())
        || !measured.lines().font().equals(font)) {
      var ruler = new Text(text());
      ruler.setFont(font);
      measured =
          new Measured(text(), TextLines.of(text(), font), ruler.getLayoutBounds().getWidth());
    }
    return measured;
  }

  private String text() {
    return Objects.requireNonNullElse(control.getText(), "");
  }
}
