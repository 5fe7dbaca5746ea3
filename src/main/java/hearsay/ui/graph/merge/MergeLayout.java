package hearsay.ui.graph.merge;

import hearsay.journal.merge.MergeTable;
import hearsay.journal.merge.MergeTable.Cell;
import hearsay.journal.merge.MergeTable.Column;
import hearsay.journal.merge.MergeTable.Fate;
import hearsay.journal.merge.MergeTable.Row;
import hearsay.ui.draw.TextWidth;
import java.util.List;
import java.util.stream.IntStream;
import java.util.stream.Stream;

/// The sizes of a table's parts, as multiples of the font size of its figures.
record MergeLayout(MergeTable table) {
  static final double ROW = 1.3;
  static final double CELL = 1.1;
  static final double MARGIN = 0.15;
  static final double PADDING = 0.45;
  static final double SIGN = 0.95;
  static final double HEADING = 0.8;

  /// The gap above the result of columns, in which their arrows stand.
  static final double DROP = 0.45;

  /// A note takes as much height as columns do, so that two rules side by side have one layout.
  static final double NOTE = HEADING + DROP;

  static final double SMALL_FONT = 0.72;
  static final double NAME_FONT = 0.88;
  static final double NOTE_FONT = 0.8;
  static final double PART_FONT = 0.8;
  static final double PART_GAP = 0.3;

  /// The font of a page's reader may be wider than the window's.
  static final double WIDER = 1.1;

  private static final double MAX_NAME = 8;
  private static final double MAX_VALUE = 10;
  private static final double MIN_COLUMN = 1.5;

  /// The widths beyond which the parts of a state and a note shrink, instead of the whole table.
  private static final double MAX_PARTS = 11;

  private static final double MAX_NOTE = 19;

  /// The share of their width to which even short parts shrink first.
  private static final double PARTS_SHRINK = 0.7;

  boolean hasColumns() {
    return !table.columns().isEmpty();
  }

  double height() {
    var columns = HEADING + (table.result().isPresent() ? DROP : 0);
    var note = table.note().isEmpty() ? 0 : NOTE;
    return 2 * MARGIN + (hasColumns() ? columns : 0) + ROW * table.rows().size() + note;
  }

  /// The width that the table needs.
  double minWidth() {
    return width(Math.min(MAX_PARTS, PARTS_SHRINK * partsWidth()), Math.min(MAX_NOTE, noteWidth()));
  }

  /// The width that the table takes if there is room.
  double maxWidth() {
    return width(partsWidth(), noteWidth());
  }

  private double width(double parts, double note) {
    var row = labelWidth() + valueWidth() + (hasColumns() ? sumWidth() : parts);
    return 2 * (MARGIN + PADDING) + Math.max(row, note);
  }

  private double noteWidth() {
    return TextWidth.of(table.note(), NOTE_FONT);
  }

  double nameWidth() {
    return Math.min(MAX_NAME, widest(table.sides().stream().map(Row::name), NAME_FONT)) + PADDING;
  }

  /// The width of a side's name and nodes. The name of the result has the same room and, beside
  /// columns, also that of the sides' values.
  double labelWidth() {
    var nodes = widest(table.sides().stream().map(Row::nodes), SMALL_FONT) + PART_GAP;
    var result = widest(table.result().stream().map(Row::name), WIDER * NAME_FONT);
    return PADDING + Math.max(nameWidth() + nodes, result - (hasColumns() ? valueWidth() : 0));
  }

  /// The width of the values that follow the labels. The sum of columns stands after them instead.
  double valueWidth() {
    var values = (hasColumns() ? table.sides() : table.rows()).stream().map(Row::value);
    return Math.min(MAX_VALUE, widest(values, 1)) + (hasColumns() ? SIGN : PADDING);
  }

  /// The width of the sign before a column. The first needs one only if it is subtracted.
  double signWidth(int index) {
    return index > 0 || table.columns().getFirst().isSubtracted() ? SIGN : PART_GAP;
  }

  double columnWidth(int index) {
    var figures = table.rows().stream().map(row -> row.cells().get(index).text());
    return Math.max(
        Math.max(MIN_COLUMN, widest(figures, 1) + PADDING),
        TextWidth.of(heading(table.columns().get(index)), SMALL_FONT) - SIGN / 2);
  }

  static String heading(Column column) {
    return column.isSubtracted() ? column.label() + " −" : column.label();
  }

  private double sumWidth() {
    var columns = IntStream.range(0, table.columns().size());
    return columns.mapToDouble(i -> signWidth(i) + columnWidth(i)).sum()
        + PADDING
        + SIGN
        + widest(table.result().stream().map(Row::value), 1);
  }

  private double partsWidth() {
    return table.rows().stream()
        .mapToDouble(row -> partsWidth(row.cells()) - (row.value().isEmpty() ? valueWidth() : 0))
        .max()
        .orElse(0);
  }

  static double partsWidth(List<Cell> cells) {
    return cells.stream().mapToDouble(cell -> partWidth(cell.text(), cell) + PART_GAP).sum();
  }

  static double partWidth(String text, Cell cell) {
    return TextWidth.of(text, partFont(cell)) + PADDING;
  }

  static double partFont(Cell cell) {
    return cell.fate() == Fate.EXPECTED ? 1 : PART_FONT;
  }

  private static double widest(Stream<String> texts, double size) {
    return texts.mapToDouble(text -> TextWidth.of(text, size)).max().orElse(0);
  }
}
