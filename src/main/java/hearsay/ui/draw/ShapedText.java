package hearsay.ui.draw;

import hearsay.base.text.Paragraph;
import java.util.List;
import java.util.stream.Collectors;
import javafx.geometry.BoundingBox;
import javafx.geometry.Bounds;
import javafx.scene.Group;
import javafx.scene.text.Text;
import javafx.scene.text.TextAlignment;
import org.jspecify.annotations.Nullable;

/// The node that draws a user's text, in place of a [Text]. Its origin is the left end of the first
/// baseline. JavaFX thread only.
///
/// The [#face] has the font, the fill and the style classes, and shows a simple text itself. A
/// complex text is drawn as the pieces of its [TextLines], which look like the face.
public class ShapedText extends Group {
  private final Text face = new Text();
  private String text = "";

  /// The lines that the pieces show, or null if the face shows the text.
  private @Nullable TextLines shaped;

  private double width;

  /// The distance between two baselines, in pixels.
  private double pitch;

  @SuppressWarnings("this-escape") // no subclass overrides what it calls
  public ShapedText() {
    setAutoSizeChildren(false);
    getChildren().add(face);
  }

  public final Text face() {
    return face;
  }

  /// Returns the text in the order in which it is read, with a line feed after each line.
  public final String text() {
    return text;
  }

  /// Shows a text without wrapping it. Call it again after changing the face's font.
  public final void show(String words) {
    if (TextLines.isComplex(words)) {
      var lines = TextLines.of(words, face.getFont());
      show(lines, lines.width());
    } else {
      showOnFace(words);
    }
  }

  /// Shows lines in a box of `boxWidth` pixels, each at the side from which it is read.
  public final void show(TextLines lines, double boxWidth) {
    var words = lines.lines().stream().map(Paragraph.Line::text).collect(Collectors.joining("\n"));
    if (!TextLines.isComplex(words)) {
      showOnFace(words);
    } else if (!lines.equals(shaped) || boxWidth != width) {
      showOnFace("");
      face.setVisible(false);
      text = words;
      shaped = lines;
      width = boxWidth;
      pitch = lineHeight() + face.getLineSpacing();
      for (int row = 0; row < lines.lines().size(); row++) {
        var line = lines.lines().get(row);
        double y = row * pitch;
        lines.draw(line, (piece, x) -> add(piece, left(line) + x, y));
      }
    }
  }

  /// Returns the width of the longest line, in pixels.
  public final double width() {
    return shaped == null ? face.getLayoutBounds().getWidth() : shaped.width();
  }

  /// Returns the room that the text takes, as [Text#getLayoutBounds] does.
  public final Bounds box() {
    var first = face.getLayoutBounds();
    return shaped == null
        ? first
        : new BoundingBox(0, first.getMinY(), width, shaped.lines().size() * pitch);
  }

  /// Returns the height of one line in the face's font, in pixels.
  public final double lineHeight() {
    var ruler = new Text();
    ruler.setFont(face.getFont());
    ruler.setBoundsType(face.getBoundsType());
    return ruler.getLayoutBounds().getHeight();
  }

  /// Returns the lines that are drawn in pieces, if any.
  final List<Paragraph.Line> shapedLines() {
    return shaped == null ? List.of() : shaped.lines();
  }

  final double pitch() {
    return pitch;
  }

  final double left(Paragraph.Line line) {
    double spare = width - line.width();
    if (face.getTextAlignment() == TextAlignment.CENTER) {
      return spare / 2;
    }
    return line.isRightToLeft() || face.getTextAlignment() == TextAlignment.RIGHT ? spare : 0;
  }

  private void showOnFace(String words) {
    text = words;
    face.setText(words);
    if (shaped != null) {
      shaped = null;
      face.setVisible(true);
      getChildren().remove(1, getChildren().size());
    }
  }

  private void add(String words, double x, double y) {
    var piece = new Text(x, y, words);
    // CSS leaves a bound property alone.
    piece.fontProperty().bind(face.fontProperty().map(font -> TextLines.fontOf(words, font)));
    piece.fillProperty().bind(face.fillProperty());
    piece.underlineProperty().bind(face.underlineProperty());
    piece.setTextOrigin(face.getTextOrigin());
    getChildren().add(piece);
  }
}
