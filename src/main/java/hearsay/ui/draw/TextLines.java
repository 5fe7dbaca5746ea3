package hearsay.ui.draw;

import hearsay.base.text.Direction;
import hearsay.base.text.Paragraph;
import java.util.ArrayList;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.function.ObjDoubleConsumer;
import javafx.scene.text.Font;
import javafx.scene.text.FontWeight;
import javafx.scene.text.Text;

/// A text in any script, broken into lines for one font. JavaFX thread only.
///
/// JavaFX 27 can draw one word of a complex script, but on Linux its `PangoGlyphLayout` fails at
/// anything more:
/// - After a line break has split a run, it shapes the whole run again from a stale copy. The line
///   is then too long or, from right to left, throws an `ArrayIndexOutOfBoundsException`.
/// - It does not reverse the parts of a right-to-left run that use different fonts, such as Hebrew
///   words and Inter's punctuation.
/// - It draws a box for a direction mark or a non-joiner.
///
/// So [Paragraph] breaks and orders such a text on every system, and JavaFX only draws its pieces.
public record TextLines(List<Paragraph.Line> lines, Font font) {
  /// The first and last code points of the combining marks, of the scripts that need shaping or are
  /// read from the right, and of their controls, in ascending order.
  private static final int[] COMPLEX = {
    0x300, 0x36f, 0x590, 0x1cff, 0x200c, 0x200f, 0x202a, 0x202e, 0x2066, 0x206f, 0xab70, 0xabff,
    0xfb1d, 0xfdff, 0xfe70, 0xfefc, 0x10800, 0x12fff, 0x1e800, 0x1efff
  };

  private static final int MAX_WIDTHS = 10_000;

  /// The widths of recent pieces, because shaping is slow. It is emptied when it is full.
  private static final Map<Map.Entry<String, Font>, Double> WIDTHS = new HashMap<>();

  public TextLines {
    lines = List.copyOf(lines);
  }

  /// Whether JavaFX cannot be left to wrap and order a text.
  public static boolean isComplex(String text) {
    for (int i = 0; i < text.length(); i++) {
      int point = text.codePointAt(i);
      for (int range = 0; range < COMPLEX.length && point >= COMPLEX[range]; range += 2) {
        if (point <= COMPLEX[range + 1]) {
          return true;
        }
      }
    }
    return false;
  }

  /// Breaks a text only at its line feeds.
  public static TextLines of(String text, Font font) {
    return wrapped(text, font, Double.MAX_VALUE, Integer.MAX_VALUE);
  }

  /// Wraps a text to a width in pixels, and shortens it to `maxLines`, but to no less than one.
  public static TextLines wrapped(String text, Font font, double width, int maxLines) {
    var lines = new ArrayList<Paragraph.Line>();
    for (var paragraph : paragraphs(text, font)) {
      if (lines.size() < Math.max(1, maxLines)) {
        lines.addAll(paragraph.lines(width, maxLines - lines.size()));
      }
    }
    return new TextLines(lines, font);
  }

  /// Shortens each line of a text to a width in pixels.
  public static TextLines shortened(String text, Font font, double width) {
    return new TextLines(
        paragraphs(text, font).stream().map(it -> it.lines(width, 1).getFirst()).toList(), font);
  }

  /// Returns the width of a text's longest line, in pixels.
  public static double width(String text, Font font) {
    return isComplex(text) ? of(text, font).width() : pieceWidth(text, font);
  }

  /// Returns the width of the longest line, in pixels.
  public double width() {
    return lines.stream().mapToDouble(Paragraph.Line::width).max().orElse(0);
  }

  /// Whether the first paragraph is read from the right.
  public boolean isRightToLeft() {
    return !lines.isEmpty() && lines.getFirst().isRightToLeft();
  }

  /// Passes each visible piece of a line to `pen`, with its distance from the line's left end.
  public void draw(Paragraph.Line line, ObjDoubleConsumer<String> pen) {
    double x = 0;
    for (var piece : line.pieces()) {
      if (!piece.isBlank()) {
        pen.accept(piece, x);
      }
      x += pieceWidth(piece, font);
    }
  }

  /// Returns the font for a piece. JavaFX takes the semi-bold family for a regular one, and would
  /// draw the right-to-left letters, which it lacks, thinner than the rest.
  static Font fontOf(String piece, Font font) {
    return font.getName().contains("Semi") && Direction.hasRightToLeft(piece)
        ? Font.font("Inter", FontWeight.BOLD, font.getSize())
        : font;
  }

  private static List<Paragraph> paragraphs(String text, Font font) {
    return text.lines().map(it -> new Paragraph(it, piece -> pieceWidth(piece, font))).toList();
  }

  private static double pieceWidth(String piece, Font font) {
    if (WIDTHS.size() >= MAX_WIDTHS) {
      WIDTHS.clear();
    }
    return WIDTHS.computeIfAbsent(
        Map.entry(piece, font),
        _ -> {
          var ruler = new Text(piece);
          ruler.setFont(fontOf(piece, font));
          return ruler.getLayoutBounds().getWidth();
        });
  }
}
