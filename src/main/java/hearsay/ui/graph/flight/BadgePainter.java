package hearsay.ui.graph.flight;

import hearsay.journal.description.Description.Cell;
import hearsay.ui.draw.Palette;
import hearsay.ui.draw.Surface;
import hearsay.ui.draw.TextWidth;
import hearsay.ui.graph.geometry.Box;
import hearsay.ui.graph.geometry.Point;
import hearsay.ui.graph.geometry.Segment;
import java.util.ArrayList;
import java.util.List;

/// Draws a message's [MessageContent] as tiles that look like the entries on a card, and the labels
/// that go with them. Text is not measured, so that layout needs no JavaFX. Constants are in ems.
public record BadgePainter(Palette palette, double em) {
  private static final double TILE_WIDTH = 1.9;
  private static final double TILE_HEIGHT = 2.3;
  private static final double WORD_HEIGHT = 1.7;
  private static final double TITLE_HEIGHT = 1.2;
  private static final double PADDING = 0.3;
  private static final double GAP = 0.1;
  private static final double CORNER = 0.3;
  private static final double ARROW = 0.6;
  private static final double LABEL_SIZE = 0.75;
  private static final double FIGURE_SIZE = 1.35;
  private static final double TITLE_SIZE = 0.9;
  private static final double BAR_WIDTH = 3.6;

  /// The font size of words, and the height of a line of them.
  private static final double LINE_SIZE = 0.85;

  private static final double LINE_HEIGHT = 1.05;
  private static final int MAX_COLUMNS = 3;

  /// The most messages that a stack shows, and the distance between their edges.
  private static final int MAX_STACKED = 3;

  private static final double STACK_SHIFT = 0.2;

  /// Returns a painter whose titles have a height, in pixels.
  static BadgePainter ofTitles(Palette palette, double height) {
    return new BadgePainter(palette, height / TITLE_HEIGHT);
  }

  /// How far the arrowhead extends beyond a message, in pixels.
  double arrowLength() {
    return ARROW * em;
  }

  public Box bounds(MessageContent content, Point center) {
    var cells = content.cells();
    if (cells.isEmpty()) {
      return Box.around(center, 0, 0);
    }
    return switch (content.form()) {
      case BAR -> Box.around(center, BAR_WIDTH * em, em);
      case LINES ->
          Box.around(
              center,
              cells.stream().mapToDouble(this::lineWidth).max().orElseThrow() + 2 * PADDING * em,
              em * (LINE_HEIGHT * cells.size() + PADDING));
      case GRID -> {
        var tiles = cells.stream().map(this::tileBounds).toList();
        double width = tiles.stream().mapToDouble(Box::width).max().orElseThrow();
        double height = tiles.stream().mapToDouble(Box::height).max().orElseThrow();
        double gap = GAP * em;
        yield Box.around(
            center, columns(content) * (width + gap) - gap, rows(content) * (height + gap) - gap);
      }
    };
  }

  private double lineWidth(Cell line) {
    var gap = line.figure().isEmpty() || line.label().isEmpty() ? "" : "  ";
    return TextWidth.of(line.figure() + gap + line.label(), font(LINE_SIZE));
  }

  /// The least size of a cell's tile.
  private Box tileBounds(Cell cell) {
    double text =
        Math.max(
            TextWidth.of(cell.label(), font(LABEL_SIZE)),
            TextWidth.of(cell.figure(), figureFont(cell)));
    return new Box(
        0,
        0,
        Math.max(TILE_WIDTH * em, text + 2 * PADDING * em),
        em * (cell.label().isEmpty() ? WORD_HEIGHT : TILE_HEIGHT));
  }

  private double figureFont(Cell cell) {
    return font(cell.label().isEmpty() ? 1 : FIGURE_SIZE);
  }

  /// Returns the bounds of each cell of a grid.
  List<Box> cells(MessageContent content, Box bounds) {
    int columns = columns(content);
    double gap = GAP * em;
    double width = (bounds.width() + gap) / columns;
    double height = (bounds.height() + gap) / rows(content);
    var cells = new ArrayList<Box>();
    for (int i = 0; i < content.cells().size(); i++) {
      int row = i / columns;
      double x = bounds.x() + (i % columns) * width;
      cells.add(new Box(x, bounds.y() + row * height, width - gap, height - gap));
    }
    return cells;
  }

  public void paint(Surface surface, MessageContent content, Box bounds) {
    if (content.cells().isEmpty()) {
      return;
    }
    switch (content.form()) {
      case BAR -> bar(surface, content, bounds.snapped());
      case LINES -> lines(surface, content, bounds.snapped());
      case GRID -> {
        var places = cells(content, bounds);
        for (int i = 0; i < places.size(); i++) {
          paintTile(surface, content.cells().get(i), places.get(i));
        }
      }
    }
  }

  void paintTile(Surface surface, Cell cell, Box bounds) {
    // Text is drawn at whole pixels, and would shake inside a frame that is not.
    var box = bounds.snapped();
    int ink = frame(surface, box, argb(cell, palette), true);
    var at = box.center();
    if (cell.label().isEmpty()) {
      surface.centred(cell.figure(), at.x(), at.y(), figureFont(cell), true, ink);
    } else {
      surface.centred(cell.label(), at.x(), at.y() - 0.62 * em, font(LABEL_SIZE), false, ink);
      surface.centred(cell.figure(), at.x(), at.y() + 0.4 * em, figureFont(cell), true, ink);
    }
  }

  /// Draws a tile without its text, and returns the colour of that text.
  private int frame(Surface surface, Box box, int argb, boolean isFilled) {
    box.grown(1.5).draw(surface, CORNER * em + 1.5, 0, palette.surface());
    box.draw(surface, CORNER * em, isFilled ? 0 : 2, argb);
    return isFilled ? palette.onNode() : argb;
  }

  private void lines(Surface surface, MessageContent content, Box box) {
    int ink = frame(surface, box, argb(content.cells().getFirst(), palette), true);
    double size = font(LINE_SIZE);
    double left = box.x() + PADDING * em;
    double y = box.y() + (PADDING + LINE_HEIGHT) * em / 2;
    for (var line : content.cells()) {
      if (line.label().isEmpty() || line.figure().isEmpty()) {
        var words = line.figure() + line.label();
        surface.centred(words, box.center().x(), y, size, line.label().isEmpty(), ink);
      } else {
        double base = y + 0.36 * size;
        double right = box.right() - PADDING * em;
        surface.text(line.figure(), left, base, Surface.Anchor.START, size, true, ink);
        surface.text(line.label(), right, base, Surface.Anchor.END, size, false, ink);
      }
      y += LINE_HEIGHT * em;
    }
  }

  private void bar(Surface surface, MessageContent content, Box bounds) {
    frame(surface, bounds, palette.ink(), false);
    var box = bounds.grown(-0.2 * em);
    var total = content.cells().stream().mapToDouble(Cell::updates).sum();
    var x = box.x();
    for (var cell : content.cells()) {
      var width = box.width() * cell.updates() / Math.max(1, total);
      surface.fill(x, box.y(), width - 1, box.height(), argb(cell, palette));
      x += width;
    }
  }

  Box titleBounds(String title, Point center) {
    return Box.around(
        center, TextWidth.of(title, font(TITLE_SIZE)) + 2 * PADDING * em, TITLE_HEIGHT * em);
  }

  void paintTitle(Surface surface, String title, int argb, Box bounds) {
    var box = bounds.snapped();
    int ink = frame(surface, box, argb, false);
    surface.centred(title, box.center().x(), box.center().y(), font(TITLE_SIZE), true, ink);
  }

  /// Draws updates that have left a card, as a piece of their band.
  void paintReplaced(Surface surface, Cell updates, Point at) {
    var box = titleBounds(updates.figure(), at).snapped();
    box.draw(surface, CORNER * em, 0, palette.band(updates.colour()));
    box.draw(surface, CORNER * em, 2, palette.cut());
    var middle = box.center();
    surface.centred(
        updates.figure(), middle.x(), middle.y(), font(TITLE_SIZE), true, palette.ink());
  }

  /// Draws a word about something that is lost.
  void paintLoss(Surface surface, String word, Point at) {
    var box = titleBounds(word, at).snapped();
    int ink = frame(surface, box, palette.cutText(), true);
    surface.centred(word, box.center().x(), box.center().y(), font(TITLE_SIZE), true, ink);
  }

  /// Draws the edges of the messages that lie under the one in `bounds`.
  void paintStack(Surface surface, Cell cell, int messages, Box bounds) {
    for (int depth = Math.min(MAX_STACKED, messages) - 1; depth > 0; depth--) {
      double shift = Math.rint(STACK_SHIFT * em) * depth;
      frame(surface, bounds.snapped().moved(shift, -shift), argb(cell, palette), true);
    }
  }

  /// Draws one line of a message that has docked, or of its comparison.
  ///
  /// @param font in pixels
  void paintLine(
      Surface surface, String text, double font, int argb, boolean isFilled, Box bounds) {
    var box = bounds.snapped();
    double corner = 0.25 * box.height();
    box.draw(surface, corner, 0, isFilled ? argb : palette.surface());
    if (!isFilled) {
      box.grown(-0.75).draw(surface, corner, 1.5, argb);
    }
    var at = box.center();
    surface.centred(text, at.x(), at.y(), font, true, isFilled ? palette.onNode() : argb);
  }

  /// Draws the arrowhead of a message that travels along `link`.
  public void paintArrowhead(Surface surface, Box bounds, Segment link) {
    var frame = bounds.snapped();
    var length = arrowLength();
    var dx = (link.end().x() - link.start().x()) / link.length();
    var dy = (link.end().y() - link.start().y()) / link.length();
    var center = frame.center();
    var far = frame.width() + frame.height();
    var at = frame.grown(2).exitToward(new Point(center.x() + far * dx, center.y() + far * dy));
    surface.arrowhead(at.x(), at.y(), length * dx, length * dy, 0.55 * length, palette.ink());
  }

  static int argb(Cell cell, Palette palette) {
    return argb(cell.colour(), palette);
  }

  static int argb(int colour, Palette palette) {
    return switch (colour) {
      case Cell.EMPTY, Cell.NEUTRAL -> palette.ink();
      case Cell.REPLY -> palette.good();
      default -> palette.node(colour);
    };
  }

  /// A whole font size, so that cached text is reused while the cards are resized.
  private double font(double ems) {
    return Math.rint(ems * em);
  }

  private static int rows(MessageContent content) {
    return Math.ceilDiv(content.cells().size(), MAX_COLUMNS);
  }

  private static int columns(MessageContent content) {
    return Math.ceilDiv(content.cells().size(), rows(content));
  }
}
