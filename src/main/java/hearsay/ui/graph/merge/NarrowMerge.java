package hearsay.ui.graph.merge;

import static hearsay.ui.graph.merge.MergeLayout.WIDER;

import hearsay.journal.merge.MergeTable;
import hearsay.journal.merge.MergeTable.Cell;
import hearsay.journal.merge.MergeTable.Fate;
import hearsay.journal.merge.MergeTable.Row;
import hearsay.ui.draw.Palette;
import hearsay.ui.draw.Surface;
import hearsay.ui.draw.TextWidth;
import hearsay.ui.graph.geometry.Box;
import java.util.ArrayList;
import java.util.Arrays;
import java.util.List;
import java.util.stream.IntStream;

/// Draws a [MergeTable] on a phone. If the usual table would need a font below `font`, its rows
/// wrap instead.
///
/// @param width that of the stage, in pixels like `font`
public record NarrowMerge(MergeTable table, Palette palette, double width, double font) {
  // The height of a line, and the space around a cell's text and between cells, in font sizes.
  private static final double LINE = 1.55;
  private static final double PADDING = 0.5;
  private static final double GAP = 0.2;

  /// The most of the width that the column of names takes. A longer name moves the rest of its row.
  private static final double NAME_SHARE = 0.35;

  private record Placed(Cell cell, Box box) {}

  /// A row's band with its cells, or the note with its words.
  private record Band(Box box, List<Placed> cells) {}

  public double height() {
    return isUsual()
        ? Math.ceil(usualFont() * (new MergeLayout(table).height() + 2 * MergePainter.GAP))
        : Math.ceil(bands().getLast().box().bottom() + GAP * font);
  }

  /// Draws the table at the top of the stage.
  public void paint(Surface surface) {
    var painter = new MergePainter(table, palette);
    if (isUsual()) {
      painter.paint(surface, new Box(0, 0, width, height()));
      return;
    }
    surface.named(
        table::text,
        () -> {
          var bands = bands();
          for (int i = 0; i < bands.size(); i++) {
            if (i < table.rows().size()) {
              painter.paintBand(surface, table.rows().get(i), bands.get(i).box(), font);
            }
            bands.get(i).cells().forEach(it -> painter.paintPart(surface, it.cell, it.box, font));
          }
        });
  }

  private double usualFont() {
    return Math.ceil(font / MergeLayout.SMALL_FONT);
  }

  private boolean isUsual() {
    return usualFont() * (new MergeLayout(table).maxWidth() + 2 * MergePainter.GAP) <= width;
  }

  private List<Band> bands() {
    var widths = table.rows().stream().mapToDouble(it -> widthOf(name(it)));
    double names = widths.filter(it -> it <= NAME_SHARE * width).max().orElse(0);
    double values = table.rows().stream().mapToDouble(it -> widthOf(it.value())).max().orElse(0);
    var bands = new ArrayList<Band>();
    double top = 1;
    for (var row : table.rows()) {
      var cells = new ArrayList<Placed>();
      cells.add(placed(new Cell(name(row), Fate.OPEN), GAP * font, top));
      var left = GAP * font + Math.max(names, widthOf(name(row)));
      cells.add(placed(new Cell(row.value(), Fate.OPEN), left, top));
      left += row.value().isEmpty() ? 0 : GAP * font + values;
      bands.add(flow(cells, parts(row), left, top));
      top = bands.getLast().box().bottom() + 1;
    }
    if (!table.note().isEmpty() || bands.isEmpty()) {
      var words = Arrays.stream(table.note().split(" ")).map(it -> new Cell(it, Fate.OPEN));
      bands.add(flow(new ArrayList<>(), words.toList(), GAP * font, top));
    }
    return bands;
  }

  /// Adds cells from `left` on, and goes on in the next line where they reach the edge.
  private Band flow(List<Placed> cells, List<Cell> more, double left, double top) {
    double x = left;
    double y = top;
    for (var cell : more) {
      if (x + widthOf(cell.text()) > width - 1) {
        x = Math.max(GAP * font, Math.min(left, width - GAP * font - widthOf(cell.text())));
        y += LINE * font;
      }
      cells.add(placed(cell, x, y));
      x = cells.getLast().box().right() + (cell.fate() == Fate.OPEN ? 0 : GAP * font);
    }
    return new Band(new Box(1, top, width - 2, y + LINE * font - top), cells);
  }

  private Placed placed(Cell cell, double x, double y) {
    var text = TextWidth.shortened(cell.text(), WIDER * font, width - x - PADDING * font);
    var box = new Box(x, y + GAP * font / 2, widthOf(text), (LINE - GAP) * font);
    return new Placed(new Cell(text, cell.fate(), cell.colour()), box);
  }

  /// Without columns, each count needs its own label.
  private List<Cell> parts(Row row) {
    if (table.columns().isEmpty()) {
      return row.cells();
    }
    return IntStream.range(0, row.cells().size())
        .mapToObj(i -> {
          var column = table.columns().get(i);
          var cell = row.cells().get(i);
          var text = column.label() + (column.isSubtracted() ? ": −" : ": ") + cell.text();
          return new Cell(text, cell.fate(), column.colour());
        })
        .toList();
  }

  /// A side of one node is known by that node.
  private String name(Row row) {
    var name = row.nodes().matches("[\\p{L}\\p{N}]+") ? row.nodes() : row.name();
    return widthOf(name) <= NAME_SHARE * width ? name : table.names().in(name);
  }

  private double widthOf(String text) {
    return TextWidth.of(text, WIDER * font) + PADDING * font;
  }
}
