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

/// The sizes of a table's parts, as multiples of the font size of its figures. They depend only on
/// what is known at the heal, so nothing moves when the result arrives.
record MergeLayout(MergeTable table) {
  static final double ROW = 1.45;
  static final double CELL = 1.2;
  static final double MARGIN = 0.2;
  static final double PADDING = 0.45;
  static final double SIGN = 0.95;
  static final double HEADING = 0.95;
  static final double HEADING_FONT = 0.72;
  static final double NAME_FONT = 0.88;
  static final double PART_FONT = 0.8;
  static final double NOTE = 1.1;
  static final double NOTE_FONT = 0.72;
  static final double PART_GAP = 0.3;

  private static final double MAX_NAME = 8;
  private static final double MAX_VALUE = 10;
  private static final double MIN_COLUMN = 1.6;

  /// The width beyond which the parts of a state shrink, instead of the whole table.
  private static final double MAX_PARTS = 11;

  /// The room for the result and for lost updates, relative to the widest side.
  private static final double RESULT_SLACK = 1.8;

  boolean hasColumns() {
    return !table.columns().isEmpty();
  }

  double height() {
    var rows = table.sides().isEmpty() ? 0 : table.sides().size() + 1;
    return 2 * MARGIN
        + (hasColumns() ? HEADING : 0)
        + ROW * rows
        + (table.note().isEmpty() ? 0 : NOTE);
  }

  /// The width that the table needs.
  double minWidth() {
    if (table.sides().isEmpty()) {
      return noteWidth();
    }
    return around(hasColumns() ? sumWidth() : valueWidth() + Math.min(MAX_PARTS, partsWidth()));
  }

  /// The width that the table takes if there is room.
  double maxWidth() {
    if (table.sides().isEmpty()) {
      return noteWidth();
    }
    return around(hasColumns() ? sumWidth() : valueWidth() + partsWidth());
  }

  private double around(double content) {
    return Math.max(noteWidth(), 2 * (MARGIN + PADDING) + nameWidth() + content);
  }

  private double noteWidth() {
    return 2 * (MARGIN + PADDING) + TextWidth.of(table.note(), NOTE_FONT);
  }

  double nameWidth() {
    var names = Stream.concat(table.sides().stream(), Stream.of(table.result())).map(Row::name);
    return Math.min(MAX_NAME, widest(names, NAME_FONT)) + PADDING;
  }

  /// The width of a column without the sign before it.
  double columnWidth(int index) {
    var figures = table.sides().stream().map(row -> row.cells().get(index).text());
    return Math.max(
        Math.max(MIN_COLUMN, widest(figures, 1) + PADDING),
        TextWidth.of(heading(table.columns().get(index)), HEADING_FONT) - SIGN / 2);
  }

  static String heading(Column column) {
    return column.isSubtracted() ? column.label() + " −" : column.label();
  }

  /// The merged value may have a sign or a digit more than those of the sides.
  private double sumWidth() {
    return IntStream.range(0, table.columns().size()).mapToDouble(i -> SIGN + columnWidth(i)).sum()
        + SIGN
        + PADDING
        + widest(table.sides().stream().map(row -> row.value() + "0"), 1);
  }

  /// The merged cart may have the items of two sides.
  double valueWidth() {
    var widths = table.sides().stream().map(row -> TextWidth.of(row.value(), 1)).sorted().toList();
    return Math.min(MAX_VALUE, widths.getLast() + widths.get(widths.size() - 2) / 2) + PADDING;
  }

  private double partsWidth() {
    return RESULT_SLACK
        * table.sides().stream()
            .map(row -> row.cells().stream().filter(it -> it.fate() != Fate.LOST).toList())
            .mapToDouble(MergeLayout::partsWidth)
            .max()
            .orElse(0);
  }

  static double partsWidth(List<Cell> cells) {
    return cells.stream().mapToDouble(cell -> partWidth(cell.text()) + PART_GAP).sum();
  }

  static double partWidth(String text) {
    return TextWidth.of(text, PART_FONT) + PADDING;
  }

  private static double widest(Stream<String> texts, double size) {
    return texts.mapToDouble(text -> TextWidth.of(text, size)).max().orElse(0);
  }
}
