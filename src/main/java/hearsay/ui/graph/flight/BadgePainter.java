package hearsay.ui.graph.flight;

import hearsay.journal.description.Description.Cell;
import hearsay.ui.draw.Palette;
import hearsay.ui.draw.Surface;
import hearsay.ui.draw.TextWidth;
import hearsay.ui.graph.geometry.Box;
import hearsay.ui.graph.geometry.Point;
import hearsay.ui.graph.geometry.Segment;

/// Draws a message as a badge: its [MessageContent] in a frame, with an arrowhead that points to
/// the receiver. A redundant message is smaller and has no colour. Constants are in ems.
public final class BadgePainter {
  private static final double CELL_HEIGHT = 1.45;
  private static final double CELL_PADDING = 0.3;
  private static final double FRAME = 0.14;
  private static final double CORNER = 0.3;
  private static final double ARROW = 0.85;
  private static final double LABEL_SIZE = 0.8;
  private static final double FIGURE_SIZE = 1.1;
  private static final double NAME_SIZE = 1.15;
  private static final double BAR_WIDTH = 3.6;

  /// The relative size of a badge that is redundant or has several entries.
  private static final double REDUCED_SCALE = 0.8;

  /// The width of a bold digit. Text is not measured, so that layout needs no JavaFX toolkit.
  private static final double CHARACTER_WIDTH = 0.64;

  /// The average width of a character in a line of words, and the height of the line.
  private static final double LETTER_WIDTH = 0.54;

  private static final double LINE_HEIGHT = 1.2;

  private static final int MAX_SINGLE_COLUMN = 3;

  private final Palette palette;
  private final double fontSize;

  public BadgePainter(Palette palette, double fontSize) {
    this.palette = palette;
    this.fontSize = fontSize;
  }

  /// Returns a painter for the largest badge that takes, with its arrowhead, at most `length` along
  /// a link and `breadth` across it. It is never smaller than this one.
  BadgePainter enlarged(
      MessageContent content, Segment heading, double length, double breadth, double maxFontSize) {
    var size = bounds(content, true, heading.start());
    var isLevel =
        Math.abs(heading.end().x() - heading.start().x())
            >= Math.abs(heading.end().y() - heading.start().y());
    var along = (isLevel ? size.width() : size.height()) + arrowLength();
    var scale = Math.min(length / along, breadth / (isLevel ? size.height() : size.width()));
    return new BadgePainter(
        palette, Math.max(fontSize, Math.floor(Math.min(scale * fontSize, maxFontSize))));
  }

  /// How far the arrowhead extends beyond the frame, in pixels.
  double arrowLength() {
    return ARROW * fontSize;
  }

  /// The bounds of a badge's frame.
  public Box bounds(MessageContent content, boolean hasNewState, Point center) {
    var em = em(content, hasNewState);
    if (content.isBar()) {
      return Box.around(center, BAR_WIDTH * em, em);
    }
    if (content.form() == MessageContent.Form.NAME) {
      var width = TextWidth.of(content.cells().getFirst().figure(), em);
      return Box.around(center, width + 2 * CELL_PADDING * em, CELL_HEIGHT * em);
    }
    if (content.form() == MessageContent.Form.LINES) {
      var letters =
          content.cells().stream()
              .mapToDouble(it -> FIGURE_SIZE * it.figure().length() + it.label().length())
              .max()
              .orElse(0);
      return Box.around(
          center,
          em * (LETTER_WIDTH * letters + 4 * CELL_PADDING),
          em * (LINE_HEIGHT * content.cells().size() + CELL_PADDING));
    }
    var text = 0.0;
    for (var cell : content.cells()) {
      text =
          Math.max(text, LABEL_SIZE * cell.label().length() + FIGURE_SIZE * cell.figure().length());
    }
    return Box.around(
        center,
        em * (FRAME + columns(content) * (CHARACTER_WIDTH * text + 3 * CELL_PADDING + FRAME)),
        em * (FRAME + rows(content) * (CELL_HEIGHT + FRAME)));
  }

  /// Draws the frame and content of a badge.
  public void paint(Surface surface, MessageContent content, boolean hasNewState, Box bounds) {
    var em = em(content, hasNewState);
    // Text is drawn at whole pixels, and would shake inside a frame that is not.
    var frame = bounds.snapped();
    if (content.form() == MessageContent.Form.NAME) {
      name(surface, content.cells().getFirst(), hasNewState, frame, em);
      return;
    }
    var outline = hasNewState ? palette.ink() : palette.muted();
    box(surface, frame, (CORNER + FRAME) * em, 0, palette.surface());
    box(surface, frame, (CORNER + FRAME) * em, 1.2, outline);
    if (content.isBar()) {
      bar(surface, content, hasNewState, frame.grown(-1.6 * FRAME * em));
      return;
    }
    if (content.form() == MessageContent.Form.LINES) {
      lines(surface, content, hasNewState, frame, em);
      return;
    }
    var grid = frame.grown(-FRAME * em / 2);
    var columns = columns(content);
    var width = grid.width() / columns;
    var height = grid.height() / rows(content);
    for (var i = 0; i < content.cells().size(); i++) {
      int row = i / columns;
      var slot = new Box(grid.x() + (i % columns) * width, grid.y() + row * height, width, height);
      cell(surface, content.cells().get(i), hasNewState, slot.grown(-FRAME * em / 2), em);
    }
  }

  /// A name is being told even if its message is redundant, so it is hollow but not grey.
  private void name(Surface surface, Cell name, boolean hasNewState, Box frame, double em) {
    var colour = hasNewState ? argb(name, palette) : palette.ink();
    box(surface, frame.grown(2), CORNER * em + 2, 0, palette.background());
    box(surface, frame, CORNER * em, 0, hasNewState ? colour : palette.surface());
    box(surface, frame, CORNER * em, 2, colour);
    var at = frame.center();
    var ink = hasNewState ? palette.onNode() : colour;
    surface.text(name.figure(), at.x(), at.y() + 0.36 * em, Surface.Anchor.MIDDLE, em, true, ink);
  }

  private void cell(Surface surface, Cell cell, boolean hasNewState, Box box, double em) {
    if (hasNewState) {
      box(surface, box, CORNER * em, 0, argb(cell, palette));
    }
    var ink = hasNewState ? palette.onNode() : palette.muted();
    var y = box.center().y() + 0.4 * em;
    if (cell.label().isEmpty()) {
      surface.text(
          cell.figure(), box.center().x(), y, Surface.Anchor.MIDDLE, FIGURE_SIZE * em, true, ink);
      return;
    }
    var left = box.x() + CELL_PADDING * em;
    var right = box.right() - CELL_PADDING * em;
    surface.text(cell.label(), left, y, Surface.Anchor.START, LABEL_SIZE * em, false, ink);
    surface.text(cell.figure(), right, y, Surface.Anchor.END, FIGURE_SIZE * em, true, ink);
  }

  private void lines(
      Surface surface, MessageContent content, boolean hasNewState, Box frame, double em) {
    if (hasNewState) {
      box(surface, frame, (CORNER + FRAME) * em, 0, argb(content.cells().getFirst(), palette));
    }
    var ink = hasNewState ? palette.onNode() : palette.muted();
    var inner = frame.grown(-CELL_PADDING * em);
    var y = inner.y() + 0.8 * em;
    for (var line : content.cells()) {
      if (line.label().isEmpty()) {
        surface.text(
            line.figure(),
            inner.center().x(),
            y,
            Surface.Anchor.MIDDLE,
            FIGURE_SIZE * em,
            true,
            ink);
      } else if (line.figure().isEmpty()) {
        surface.text(line.label(), inner.center().x(), y, Surface.Anchor.MIDDLE, em, false, ink);
      } else {
        surface.text(
            line.figure(), inner.x(), y, Surface.Anchor.START, FIGURE_SIZE * em, true, ink);
        surface.text(line.label(), inner.right(), y, Surface.Anchor.END, em, false, ink);
      }
      y += LINE_HEIGHT * em;
    }
  }

  private void bar(Surface surface, MessageContent content, boolean hasNewState, Box box) {
    var total = content.cells().stream().mapToDouble(Cell::updates).sum();
    var x = box.x();
    for (var cell : content.cells()) {
      var width = box.width() * cell.updates() / Math.max(1, total);
      var color = hasNewState ? argb(cell, palette) : palette.line();
      surface.fill(x, box.y(), width - 1, box.height(), color);
      x += width;
    }
  }

  /// Draws the arrowhead of a badge that travels along `link`.
  public void paintArrowhead(Surface surface, boolean hasNewState, Box bounds, Segment link) {
    var frame = bounds.snapped();
    var length = arrowLength() * (hasNewState ? 1 : REDUCED_SCALE);
    var argb = hasNewState ? palette.ink() : palette.muted();
    var dx = (link.end().x() - link.start().x()) / link.length();
    var dy = (link.end().y() - link.start().y()) / link.length();
    var center = frame.center();
    var far = frame.width() + frame.height();
    var at =
        frame
            .grown(0.1 * length)
            .exitToward(new Point(center.x() + far * dx, center.y() + far * dy));
    surface.arrowhead(at.x(), at.y(), length * dx, length * dy, 0.45 * length, argb);
  }

  public static void box(Surface surface, Box box, double radius, double thickness, int argb) {
    var at = box.center();
    surface.box(at.x(), at.y(), box.width() / 2, box.height() / 2, radius, thickness, argb);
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
  private double em(MessageContent content, boolean hasNewState) {
    if (content.form() == MessageContent.Form.NAME) {
      return Math.rint(NAME_SIZE * fontSize);
    }
    return Math.rint(
        hasNewState && content.cells().size() == 1 ? fontSize : REDUCED_SCALE * fontSize);
  }

  private static int columns(MessageContent content) {
    return content.cells().size() <= MAX_SINGLE_COLUMN ? 1 : 2;
  }

  private static int rows(MessageContent content) {
    return Math.ceilDiv(content.cells().size(), columns(content));
  }
}
