package hearsay.ui.graph.merge;

import static hearsay.ui.graph.merge.MergeLayout.CELL;
import static hearsay.ui.graph.merge.MergeLayout.HEADING;
import static hearsay.ui.graph.merge.MergeLayout.HEADING_FONT;
import static hearsay.ui.graph.merge.MergeLayout.MARGIN;
import static hearsay.ui.graph.merge.MergeLayout.NAME_FONT;
import static hearsay.ui.graph.merge.MergeLayout.PADDING;
import static hearsay.ui.graph.merge.MergeLayout.PART_FONT;
import static hearsay.ui.graph.merge.MergeLayout.PART_GAP;
import static hearsay.ui.graph.merge.MergeLayout.ROW;
import static hearsay.ui.graph.merge.MergeLayout.SIGN;

import hearsay.journal.merge.MergeTable;
import hearsay.journal.merge.MergeTable.Cell;
import hearsay.journal.merge.MergeTable.Column;
import hearsay.journal.merge.MergeTable.Fate;
import hearsay.journal.merge.MergeTable.Row;
import hearsay.ui.draw.Palette;
import hearsay.ui.draw.Surface;
import hearsay.ui.draw.Surface.Anchor;
import hearsay.ui.draw.TextWidth;
import hearsay.ui.graph.geometry.Box;

/// Draws a [MergeTable]: a tinted row for each side, and the result beneath them. Equal painters
/// draw the same picture.
public record MergePainter(MergeTable table, Palette palette) {
  private static final double MAX_SHARE_OF_HEIGHT = 1 / 3.0;
  private static final double MAX_FONT_EMS = 2.3;

  /// The smallest font size, in pixels.
  private static final double MIN_FONT = 9;

  /// The space around the table, as a multiple of its font size.
  private static final double GAP = 0.2;

  /// The distance from the middle of a figure to its baseline, as a multiple of its font size.
  private static final double BASELINE = 0.36;

  /// Returns the height to reserve at the top of `area`, which is the same throughout one merge. It
  /// is at most a third of the area, and 0 if the table would be too small to read.
  ///
  /// @param em the font size of other text on the stage
  public static double height(MergeTable table, Box area, double em) {
    var layout = new MergeLayout(table);
    var room = Math.floor(area.height() * MAX_SHARE_OF_HEIGHT);
    var font = Math.min(MAX_FONT_EMS * em, font(layout, area.width(), room));
    return font < MIN_FONT ? 0 : Math.min(room, Math.ceil(font * (layout.height() + 2 * GAP)));
  }

  private static double font(MergeLayout layout, double width, double height) {
    return Math.min(width / (layout.minWidth() + 2 * GAP), height / (layout.height() + 2 * GAP));
  }

  /// Draws the table in the middle of `box`, which has the area's width and the reserved [#height].
  public void paint(Surface surface, Box box) {
    var layout = new MergeLayout(table);
    var font = font(layout, box.width(), box.height());
    if (font > 0) {
      var width = Math.min(box.width() - 2 * GAP * font, layout.maxWidth() * font);
      var panel = Box.around(box.center(), width, layout.height() * font);
      surface.named(table::text, new Drawing(surface, palette, layout, font, panel)::paint);
    }
  }

  private record Drawing(
      Surface surface, Palette palette, MergeLayout layout, double font, Box panel) {
    void paint() {
      box(panel, 0.45 * font, 0, palette.surface());
      box(panel, 0.45 * font, 1, palette.line());
      var inner = panel.grown(-MARGIN * font);
      var noteY = inner.bottom() - MergeLayout.NOTE * font / 2;
      text(
          layout.table().note(),
          inner.center().x(),
          noteY,
          Anchor.MIDDLE,
          MergeLayout.NOTE_FONT * font,
          palette.ink());
      if (layout.table().sides().isEmpty()) {
        return;
      }
      var top = inner.y() + (layout.hasColumns() ? HEADING * font : 0);
      for (var row : layout.table().sides()) {
        row(row, new Box(inner.x(), top, inner.width(), ROW * font));
        top += ROW * font;
      }
      row(layout.table().result(), new Box(inner.x(), top, inner.width(), ROW * font));
    }

    private void row(Row row, Box bounds) {
      var band = bounds.grown(-0.04 * font);
      if (row.side() == Row.RESULT) {
        box(band, 0.3 * font, Math.max(1, 0.06 * font), palette.ink());
      } else {
        box(band, 0.3 * font, 0, palette.side(row.side()));
      }
      var y = bounds.center().y();
      var left = bounds.x() + PADDING * font;
      var room = (layout.nameWidth() - PADDING) * font;
      var size = TextWidth.fittingSize(row.name(), NAME_FONT * font, room);
      text(row.name(), left, y, Anchor.START, size, palette.ink());
      left += layout.nameWidth() * font;
      if (layout.hasColumns()) {
        sum(row, left, bounds.right() - PADDING * font, y);
      } else {
        state(row, left, bounds.right() - PADDING * font, y);
      }
    }

    /// Draws "2 + 0 − 1 = 1". The result row also draws the headings.
    private void sum(Row row, double left, double right, double y) {
      var x = left;
      for (var i = 0; i < row.cells().size(); i++) {
        var column = layout.table().columns().get(i);
        var sign = column.isSubtracted() ? "−" : i == 0 ? "" : "+";
        text(sign, x + SIGN * font / 2, y, Anchor.MIDDLE, PART_FONT * font, palette.muted());
        var width = layout.columnWidth(i) * font;
        var bounds = new Box(x + SIGN * font, y - CELL * font / 2, width, CELL * font);
        cell(row.cells().get(i), bounds, font, colour(column));
        if (row.side() == Row.RESULT) {
          text(
              MergeLayout.heading(column),
              bounds.center().x(),
              panel.y() + (MARGIN + 0.45 * HEADING) * font,
              Anchor.MIDDLE,
              HEADING_FONT * font,
              colour(column));
        }
        x = bounds.right();
      }
      x += PADDING * font;
      text("=", x, y, Anchor.START, font, palette.ink());
      value(row, x + SIGN * font, y, right - x - SIGN * font);
    }

    /// Draws the value of a state, then its parts. The parts shrink first, and are cut off last.
    private void state(Row row, double left, double right, double y) {
      value(row, left, y, (layout.valueWidth() - PADDING) * font);
      var x = left + layout.valueWidth() * font;
      var fitting = (right - x) / MergeLayout.partsWidth(row.cells());
      var unit = Math.min(font, Math.max(fitting, MIN_FONT / PART_FONT));
      for (var cell : row.cells()) {
        var text = shortened(cell.text(), PART_FONT * unit, right - x - PADDING * unit);
        var width = MergeLayout.partWidth(text) * unit;
        var bounds = new Box(x, y - CELL * unit / 2, width, CELL * unit);
        cell(new Cell(text, cell.fate()), bounds, PART_FONT * unit, palette.accent());
        if (cell.fate() == Fate.DROPPED) {
          var inset = PADDING * unit / 2;
          surface.line(
              x + inset, y, bounds.right() - inset, y, Math.max(1, 0.05 * unit), palette.muted());
        }
        x = bounds.right() + PART_GAP * unit;
        if (!text.equals(cell.text())) {
          return;
        }
      }
    }

    private void value(Row row, double x, double y, double room) {
      if (row.value().isEmpty()) {
        text("?", x, y, Anchor.START, font, palette.muted());
      } else {
        text(
            row.value(),
            x,
            y,
            Anchor.START,
            TextWidth.fittingSize(row.value(), font, room),
            palette.ink());
      }
    }

    private void cell(Cell cell, Box bounds, double size, int colour) {
      if (cell.text().isEmpty()) {
        box(bounds, 0.22 * size, 1, palette.link());
      } else if (cell.fate() == Fate.KEPT) {
        box(bounds, 0.22 * size, 0, colour);
      }
      var ink =
          switch (cell.fate()) {
            case OPEN -> palette.ink();
            case KEPT -> palette.onNode();
            case DROPPED -> palette.muted();
            case LOST -> palette.cutText();
          };
      text(cell.text(), bounds.center().x(), bounds.center().y(), Anchor.MIDDLE, size, ink);
    }

    private int colour(Column column) {
      return column.colour() < 0 ? palette.accent() : palette.node(column.colour());
    }

    private void box(Box box, double radius, double thickness, int argb) {
      var at = box.center();
      surface.box(at.x(), at.y(), box.width() / 2, box.height() / 2, radius, thickness, argb);
    }

    /// Draws bold text whose middle is at `y`.
    private void text(String text, double x, double y, Anchor anchor, double size, int argb) {
      if (!text.isEmpty()) {
        surface.text(text, x, y + BASELINE * size, anchor, Math.floor(size), true, argb);
      }
    }
  }

  private static String shortened(String text, double size, double width) {
    var shown = text;
    for (var end = text.length(); end > 0 && TextWidth.of(shown, size) > width + 0.5; ) {
      end = text.offsetByCodePoints(end, -1);
      shown = text.substring(0, end) + "…";
    }
    return shown;
  }
}
