package hearsay.ui.graph.inside;

import hearsay.base.text.Texts;
import hearsay.ui.draw.Argb;
import hearsay.ui.draw.FieldColour;
import hearsay.ui.draw.Palette;
import hearsay.ui.draw.Surface;
import hearsay.ui.draw.TextWidth;
import hearsay.ui.graph.geometry.Box;
import hearsay.ui.model.bytes.ByteField;
import hearsay.ui.model.bytes.MessageBytes;
import java.util.ArrayList;
import java.util.List;
import org.jspecify.annotations.Nullable;

/// The fields of a message in one row, each above its caption. Bytes that teach little or have no
/// room are folded into a count, so the row always accounts for every byte. Constants are in ems of
/// the digits.
///
/// @param least the least font size of captions and counts
record BytesRow(List<Block> blocks, double least) {
  private static final Texts BYTES = Texts.of(BytesRow.class, "bytes");
  private static final double BYTE = 1.75;
  private static final double GAP = 0.35;
  private static final double PADDING = 0.12;
  private static final double BLOCK_HEIGHT = 1.6;
  private static final double HEIGHT = 2.75;
  private static final double CAPTION = 0.76;
  private static final double COUNT = 0.66;

  /// The share of the largest possible size below which a row says less instead of shrinking.
  private static final double LEGIBLE_SHARE = 0.7;

  /// The same limit as a font size, for a narrow box.
  private static final double LEGIBLE_WIDTH_EMS = 36;

  /// A longer field shows only its first significant bytes.
  private static final int MAX_WHOLE_FIELD = 8;

  private static final int MAX_SIGNIFICANT = 3;

  /// No box is wide enough for more fields, and a message can have thousands.
  private static final int MAX_FIELDS = 16;

  /// One byte, or a count of bytes.
  record Cell(String text, boolean isByte, boolean isDim) {
    static Cell count(String text) {
      return new Cell(text, false, true);
    }

    double width(double least) {
      return isByte ? BYTE : TextWidth.of(text, Math.max(least, COUNT)) + 2 * PADDING;
    }
  }

  /// @param field null for folded fields
  record Block(@Nullable ByteField field, List<Cell> cells, String caption) {
    double cellsWidth(double least) {
      return cells.stream().mapToDouble(it -> it.width(least)).sum() + 2 * PADDING;
    }

    double width(double least) {
      return Math.max(cellsWidth(least), TextWidth.of(caption, Math.max(least, CAPTION)));
    }
  }

  /// Returns the row that says most while it is still legible in `box`.
  ///
  /// @param smallest the least font size, in pixels
  static BytesRow fitting(List<ByteField> fields, Box box, double smallest) {
    var usual = Math.min(LEGIBLE_SHARE * box.height() / HEIGHT, box.width() / LEGIBLE_WIDTH_EMS);
    var legible = Math.max(smallest, usual);
    var least = smallest / Math.max(1, legible);
    var row = new BytesRow(blocks(fields, MAX_FIELDS, false), least);
    for (int shown = MAX_FIELDS; shown > 0 && row.width() * legible > box.width(); shown--) {
      row = new BytesRow(blocks(fields, shown, true), least);
    }
    return row;
  }

  private static List<Block> blocks(List<ByteField> fields, int most, boolean isShort) {
    var blocks = new ArrayList<Block>();
    int shown = 0;
    int foldedFrom = 0;
    for (int i = 0; i < fields.size() && shown < most; i++) {
      var field = fields.get(i);
      // A node's name says nothing without the two fields that follow it.
      if (field.role() == ByteField.Role.NODE && shown + 3 > most) {
        break;
      }
      if (!field.isQuiet()) {
        fold(fields.subList(foldedFrom, i), blocks);
        blocks.add(
            new Block(field, cells(field), isShort ? field.shortCaption() : field.caption()));
        shown++;
        foldedFrom = i + 1;
      }
    }
    fold(fields.subList(foldedFrom, fields.size()), blocks);
    return blocks;
  }

  private static void fold(List<ByteField> fields, List<Block> blocks) {
    if (!fields.isEmpty()) {
      blocks.add(new Block(null, List.of(folded(MessageBytes.length(fields))), ""));
    }
  }

  private static Cell folded(int bytes) {
    return Cell.count(BYTES.get("folded", bytes));
  }

  private static List<Cell> cells(ByteField field) {
    var cells = new ArrayList<Cell>();
    int zeros = field.leadingZeros();
    var isLong = field.length() > MAX_WHOLE_FIELD;
    int from = isLong && zeros > 1 ? zeros : 0;
    int to = isLong ? Math.min(field.length(), from + MAX_SIGNIFICANT) : field.length();
    if (from > 0) {
      cells.add(Cell.count(from + "×00"));
    }
    for (int i = from; i < to; i++) {
      cells.add(new Cell(field.digits(i), true, i < zeros));
    }
    if (to < field.length()) {
      cells.add(folded(field.length() - to));
    }
    return cells;
  }

  private double width() {
    return blocks.stream().mapToDouble(it -> it.width(least) + GAP).sum() - GAP;
  }

  void paint(Surface surface, Box box, Palette palette) {
    var height = HEIGHT + 1.5 * Math.max(0, least - CAPTION);
    var em = Math.max(1, Math.floor(Math.min(box.height() / height, box.width() / width())));
    var top = box.center().y() - height * em / 2;
    var x = box.x();
    for (var block : blocks) {
      paint(
          surface, block, new Box(x, top, block.width(least) * em, BLOCK_HEIGHT * em), em, palette);
      x += (block.width(least) + GAP) * em;
    }
  }

  private void paint(Surface surface, Block block, Box box, double em, Palette palette) {
    var field = block.field();
    var colour = field == null ? palette.muted() : FieldColour.of(field).argb().applyAsInt(palette);
    var centre = box.center();
    var fill = field == null ? palette.diagramPartition() : colour;
    box.draw(surface, 0.22 * em, 0, fill);
    var x = centre.x() - (block.cellsWidth(least) / 2 - PADDING) * em;
    for (var cell : block.cells()) {
      var size = cell.isByte() ? em : Math.rint(Math.max(least, COUNT) * em);
      var ink = Argb.faded(palette.onNode(), !cell.isDim() ? 1 : cell.isByte() ? 0.55 : 0.8);
      var middle = x + cell.width(least) * em / 2;
      surface.centred(
          cell.text(), middle, centre.y(), size, !cell.isDim(), field == null ? colour : ink);
      x += cell.width(least) * em;
    }
    if (field != null) {
      var size = Math.rint(Math.max(least, CAPTION) * em);
      var baseline = box.bottom() + 1.2 * size;
      var isBold = least <= CAPTION; // enlarged bold captions would touch
      surface.text(
          block.caption(), centre.x(), baseline, Surface.Anchor.MIDDLE, size, isBold, colour);
    }
  }
}
