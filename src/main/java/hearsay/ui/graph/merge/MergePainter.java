package hearsay.ui.graph.merge;

import static hearsay.ui.graph.merge.MergeLayout.CELL;
import static hearsay.ui.graph.merge.MergeLayout.DROP;
import static hearsay.ui.graph.merge.MergeLayout.HEADING;
import static hearsay.ui.graph.merge.MergeLayout.MARGIN;
import static hearsay.ui.graph.merge.MergeLayout.NAME_FONT;
import static hearsay.ui.graph.merge.MergeLayout.NOTE;
import static hearsay.ui.graph.merge.MergeLayout.NOTE_FONT;
import static hearsay.ui.graph.merge.MergeLayout.PADDING;
import static hearsay.ui.graph.merge.MergeLayout.PART_FONT;
import static hearsay.ui.graph.merge.MergeLayout.PART_GAP;
import static hearsay.ui.graph.merge.MergeLayout.ROW;
import static hearsay.ui.graph.merge.MergeLayout.SIGN;
import static hearsay.ui.graph.merge.MergeLayout.SMALL_FONT;

import hearsay.journal.merge.MergeTable;
import hearsay.journal.merge.MergeTable.Cell;
import hearsay.journal.merge.MergeTable.Fate;
import hearsay.journal.merge.MergeTable.Row;
import hearsay.ui.draw.Palette;
import hearsay.ui.draw.Surface;
import hearsay.ui.draw.Surface.Anchor;
import hearsay.ui.draw.TextWidth;
import hearsay.ui.graph.geometry.Box;
import java.util.Optional;

/// Draws a [MergeTable]: a grey row for each side, and the result beneath them. Equal painters draw
/// the same picture.
public record MergePainter(MergeTable table, Palette palette) {
  private static final double MAX_SHARE_OF_HEIGHT = 1 / 3.0;
  private static final double MAX_SHARE_OF_WIDTH = 0.38;
  private static final double MAX_FONT_EMS = 2.3;

  /// The smallest font size, in pixels.
  private static final double MIN_FONT = 9;

  /// The factor by which whole names may shrink the table.
  private static final double MIN_SCALE = 0.85;

  /// The factor by which a table may be smaller beside the cards than above them.
  private static final double MIN_SCALE_BESIDE = 0.65;

  /// The space around the table, as a multiple of its font size.
  static final double GAP = 0.2;

  /// The distance from the middle of a figure to its baseline, as a multiple of its font size.
  private static final double BASELINE = 0.36;

  /// Returns the height to reserve at the top of `area`. It is at most a third of the area, and 0
  /// if the table would be too small to read.
  ///
  /// @param em the font size of other text on the stage
  public static double height(MergeTable table, Box area, double em) {
    var layout = new MergeLayout(table.shortened());
    var room = Math.floor(area.height() * MAX_SHARE_OF_HEIGHT);
    var font = Math.min(MAX_FONT_EMS * em, font(layout, area.width(), room));
    return font < MIN_FONT ? 0 : Math.min(room, Math.ceil(font * (layout.height() + 2 * GAP)));
  }

  /// Returns the room beside the cards, unless the table would be much smaller there than above.
  static Optional<MergeRoom> beside(MergeTable table, Box area, double em) {
    var layout = new MergeLayout(table.shortened());
    var width = layout.maxWidth() + 2 * GAP;
    var height = layout.height() + 2 * GAP;
    var fitting = Math.min(MAX_SHARE_OF_WIDTH * area.width() / width, area.height() / height);
    var font = Math.min(MAX_FONT_EMS * em, fitting);
    return font < Math.max(MIN_FONT, MIN_SCALE_BESIDE * height(table, area, em) / height)
        ? Optional.empty()
        : Optional.of(new MergeRoom(Math.floor(font * height), Math.ceil(font * width)));
  }

  private static double font(MergeLayout layout, double width, double height) {
    return Math.min(width / (layout.minWidth() + 2 * GAP), height / (layout.height() + 2 * GAP));
  }

  /// Draws the table in the middle of `box`, which is that of its [MergeRoom].
  public void paint(Surface surface, Box box) {
    var whole = new MergeLayout(table);
    var brief = new MergeLayout(table.shortened());
    var least = MIN_SCALE * font(brief, box.width(), box.height());
    var layout = font(whole, box.width(), box.height()) >= least ? whole : brief;
    var font = font(layout, box.width(), box.height());
    if (font > 0) {
      var width = Math.min(box.width() - 2 * GAP * font, layout.maxWidth() * font);
      var panel = Box.around(box.center(), width, layout.height() * font);
      surface.named(table::text, new Drawing(surface, palette, layout, font, panel)::paint);
    }
  }

  /// Draws the ground of a side's row, or the frame of the result's.
  void paintBand(Surface surface, Row row, Box band, double font) {
    new Drawing(surface, palette, new MergeLayout(table), font, band).band(row, band);
  }

  /// Draws a part of a state as its fate requires.
  void paintPart(Surface surface, Cell cell, Box bounds, double font) {
    new Drawing(surface, palette, new MergeLayout(table), font, bounds)
        .part(cell, bounds, font, font);
  }

  private record Drawing(
      Surface surface, Palette palette, MergeLayout layout, double font, Box panel) {
    void paint() {
      panel.draw(surface, 0.45 * font, 0, palette.surface());
      panel.draw(surface, 0.45 * font, 1, palette.line());
      var table = layout.table();
      var inner = panel.grown(-MARGIN * font);
      var top = inner.y() + (layout.hasColumns() ? HEADING * font : 0);
      for (var row : table.rows()) {
        top += row.side() == Row.RESULT && layout.hasColumns() ? DROP * font : 0;
        row(row, new Box(inner.x(), top, inner.width(), ROW * font));
        top += ROW * font;
      }
      if (layout.hasColumns()) {
        headings(inner.y());
      }
      var room = inner.width() - 2 * PADDING * font;
      var size = TextWidth.fittingSize(table.note(), NOTE_FONT * font, room);
      text(
          table.note(),
          inner.center().x(),
          top + NOTE * font / 2,
          Anchor.MIDDLE,
          size,
          palette.ink());
    }

    private void band(Row row, Box band) {
      if (row.side() == Row.RESULT) {
        band.draw(surface, 0.3 * font, Math.max(1, 0.06 * font), palette.ink());
      } else {
        band.draw(surface, 0.3 * font, 0, palette.diagramPartition());
      }
    }

    private void row(Row row, Box bounds) {
      band(row, bounds.grown(-0.03 * font));
      var y = bounds.center().y();
      var left = bounds.x() + PADDING * font;
      var right = bounds.right() - PADDING * font;
      if (row.side() == Row.RESULT) {
        text(row.name(), left, y, Anchor.START, NAME_FONT * font, palette.ink());
      } else {
        var room = (layout.nameWidth() - PADDING) * font;
        var size = TextWidth.fittingSize(row.name(), NAME_FONT * font, room);
        text(row.name(), left, y, Anchor.START, size, palette.ink());
        var x = left + layout.nameWidth() * font;
        text(row.nodes(), x, y, Anchor.START, SMALL_FONT * font, palette.ink());
      }
      if (layout.hasColumns()) {
        sum(row, y);
      } else {
        state(row, left + layout.labelWidth() * font, right, y);
      }
    }

    /// Draws a side as "3 = 2 + 1" and the result as "2 + 2 = 4". The merged value stands below no
    /// other, because it is not their maximum.
    private void sum(Row row, double y) {
      var isResult = row.side() == Row.RESULT;
      var ink = isResult ? palette.ink() : palette.muted();
      var count = row.cells().size();
      for (var i = 0; i < count; i++) {
        var column = layout.table().columns().get(i);
        var sign = column.isSubtracted() ? "−" : i == 0 ? "" : "+";
        var bounds = column(i, y - CELL * font / 2, CELL * font);
        var size = (isResult ? 1 : PART_FONT) * font;
        text(sign, bounds.x() - SIGN * font / 2, y, Anchor.MIDDLE, size, ink);
        cell(row.cells().get(i), bounds, font, colour(column.colour()));
      }
      if (isResult) {
        var x = column(count - 1, y, 0).right() + PADDING * font;
        text("=", x, y, Anchor.START, font, ink);
        value(row, x + SIGN * font, y, panel.right() - x);
      } else {
        var x = columnsLeft() - SIGN * font;
        value(row, x - (layout.valueWidth() - SIGN) * font, y, (layout.valueWidth() - SIGN) * font);
        text("=", x + 0.6 * SIGN * font, y, Anchor.MIDDLE, PART_FONT * font, ink);
      }
    }

    /// Draws each column's heading, a frame around its counts, and an arrow into the result.
    private void headings(double top) {
      var table = layout.table();
      var y = top + 0.42 * HEADING * font;
      var size = SMALL_FONT * font;
      text(table.caption(), columnsLeft() - PART_GAP * font, y, Anchor.END, size, palette.muted());
      for (var i = 0; i < table.columns().size(); i++) {
        var colour = colour(table.columns().get(i).colour());
        var frame = column(i, top + HEADING * font, table.sides().size() * ROW * font);
        var x = frame.center().x();
        text(MergeLayout.heading(table.columns().get(i)), x, y, Anchor.MIDDLE, size, colour);
        frame.draw(surface, 0.22 * font, Math.max(1, 0.07 * font), colour);
        if (table.result().isPresent()) {
          surface.arrowhead(x, frame.bottom(), 0, DROP * font, 0.42 * font, colour);
        }
      }
    }

    private double columnsLeft() {
      return panel.x() + (MARGIN + PADDING + layout.labelWidth() + layout.valueWidth()) * font;
    }

    private Box column(int index, double top, double height) {
      var x = columnsLeft() + layout.signWidth(index) * font;
      for (var i = 0; i < index; i++) {
        x += (layout.signWidth(i) + layout.columnWidth(i)) * font;
      }
      return new Box(x, top, layout.columnWidth(index) * font, height);
    }

    /// Draws the value of a state, then its parts. The parts shrink first, and are cut off last.
    private void state(Row row, double left, double right, double y) {
      value(row, left, y, (layout.valueWidth() - PADDING) * font);
      var x = left + (row.value().isEmpty() ? -PADDING / 2 : layout.valueWidth()) * font;
      var fitting = (right - x) / MergeLayout.partsWidth(row.cells());
      var unit = Math.min(font, Math.max(fitting, MIN_FONT / PART_FONT));
      for (var cell : row.cells()) {
        var size = MergeLayout.partFont(cell) * unit;
        var text = TextWidth.shortened(cell.text(), size, right - x - PADDING * unit);
        var width = MergeLayout.partWidth(text, cell) * unit;
        var bounds = new Box(x, y - CELL * unit / 2, width, CELL * unit);
        part(new Cell(text, cell.fate(), cell.colour()), bounds, size, unit);
        x = bounds.right() + PART_GAP * unit;
        if (!text.equals(cell.text())) {
          return;
        }
      }
    }

    private void part(Cell cell, Box bounds, double size, double unit) {
      cell(cell, bounds, size, colour(cell.colour()));
      if (cell.fate() == Fate.DROPPED) {
        var inset = PADDING * unit / 2;
        var y = bounds.center().y();
        var thickness = Math.max(1, 0.05 * unit);
        surface.line(bounds.x() + inset, y, bounds.right() - inset, y, thickness, palette.muted());
      }
    }

    private void value(Row row, double x, double y, double room) {
      var size = TextWidth.fittingSize(row.value(), font, room + 0.5);
      text(row.value(), x, y, Anchor.START, size, palette.ink());
    }

    private void cell(Cell cell, Box bounds, double size, int colour) {
      var ink =
          switch (cell.fate()) {
            case OPEN -> palette.ink();
            case DROPPED -> palette.muted();
            case LOST -> palette.cutText();
            case KEPT, WRITTEN, EXPECTED -> {
              bounds.draw(
                  surface,
                  0.22 * size,
                  0,
                  cell.fate() == Fate.EXPECTED ? palette.cutText() : colour);
              yield palette.onNode();
            }
          };
      text(cell.text(), bounds.center().x(), bounds.center().y(), Anchor.MIDDLE, size, ink);
    }

    private int colour(int index) {
      return index < 0 ? palette.accent() : palette.node(index);
    }

    /// Draws bold text whose middle is at `y`.
    private void text(String text, double x, double y, Anchor anchor, double size, int argb) {
      if (!text.isEmpty()) {
        surface.text(text, x, y + BASELINE * size, anchor, Math.floor(size), true, argb);
      }
    }
  }
}
