package hearsay.ui.graph.card;

import hearsay.journal.description.Description.Cell;
import hearsay.journal.description.Description.Kind;
import hearsay.journal.description.Description.Mark;
import hearsay.journal.description.Description.Row;
import hearsay.ui.graph.geometry.Box;
import hearsay.ui.graph.style.Styles;
import java.util.List;
import java.util.stream.Stream;
import javafx.css.PseudoClass;
import javafx.scene.layout.Pane;
import org.jspecify.annotations.Nullable;

/// The lines below a cart's items, with their version vectors on the right. If they are too wide,
/// they lose detail in the order of [Detail], and then shrink.
final class BasisRows extends Pane {
  private static final PseudoClass CHANGED = PseudoClass.getPseudoClass("changed");

  // Sizes as fractions of the font size.
  private static final double LINE = 1.6;
  private static final double MIN_LINE = 1.2;
  private static final double LABEL_FONT = 0.8;
  private static final double PADDING = 0.22;
  private static final double GAP = 0.14;

  /// The factor by which text may shrink before detail is left out.
  private static final double MIN_SCALE = 0.82;

  private enum Detail {
    ALL,
    BRIEF_TEXT,
    NO_ZEROS,
    /// Only the colour of an entry tells its node.
    NO_LABELS
  }

  private record Look(List<Row> rows, Box box, double em) {}

  private @Nullable Look shown;

  BasisRows(String node) {
    setId("basis-" + node);
    setManaged(false);
  }

  void show(List<Row> rows, Box box, double em) {
    var look = new Look(rows, box, em);
    if (look.equals(shown)) {
      return;
    }
    shown = look;
    resizeRelocate(box.x(), box.y(), box.width(), box.height());
    getChildren().clear();
    var line = Math.min(LINE * em, box.height() / Math.max(1, rows.size()));
    var preferred = Math.min(em, line / MIN_LINE);
    var detail =
        Stream.of(Detail.values())
            .filter(it -> MIN_SCALE * em * widest(rows, it) <= box.width())
            .findFirst()
            .orElse(Detail.NO_LABELS);
    var size = Math.floor(Math.min(preferred, box.width() / widest(rows, detail)));
    for (var i = 0; i < rows.size(); i++) {
      var row = rows.get(i);
      var right = box.width();
      for (var cell : cells(row, detail).reversed()) {
        var width = size * width(cell, detail);
        var bounds = new Box(right - width, (i + 0.05) * line, width, 0.9 * line).snapped();
        getChildren().addFirst(cell(cell, detail, bounds, size));
        right -= width + GAP * size;
      }
      var font = row.cells().isEmpty() ? preferred : size;
      var text = new FittedText(text(row, detail), false, 0, (i + 0.5) * line, font, right);
      getChildren()
          .add(Styles.styled(text, row.kind() == Kind.WARNING ? "basis-warning" : "basis-text"));
    }
  }

  private static Pane cell(Cell cell, Detail detail, Box box, double size) {
    var pane = Styles.styled(new Pane(), "entry", "vector-entry");
    StateCell.style(pane, cell);
    pane.pseudoClassStateChanged(CHANGED, cell.is(Mark.CHANGED) || cell.is(Mark.POINTED_AT));
    pane.setManaged(false);
    pane.resizeRelocate(box.x(), box.y(), box.width(), box.height());
    var middle = box.height() / 2;
    if (detail != Detail.NO_LABELS) {
      var font = LABEL_FONT * size;
      var label = new FittedText(cell.label(), false, PADDING * size, middle, font, box.width());
      pane.getChildren().add(label);
    }
    var x = box.width() - size * (PADDING + FittedText.ems(cell.figure(), true));
    pane.getChildren().add(new FittedText(cell.figure(), true, x, middle, size, box.width()));
    return pane;
  }

  private static String text(Row row, Detail detail) {
    return detail == Detail.ALL ? row.label() : row.brief();
  }

  private static List<Cell> cells(Row row, Detail detail) {
    return switch (detail) {
      case ALL, BRIEF_TEXT -> row.cells();
      case NO_ZEROS, NO_LABELS ->
          row.cells().stream().filter(it -> it.updates() > 0 || it.is(Mark.MISSING)).toList();
    };
  }

  /// The width of the widest row that has a vector, in em.
  private static double widest(List<Row> rows, Detail detail) {
    var widest = 1.0;
    for (var row : rows) {
      if (!row.cells().isEmpty()) {
        var cells = cells(row, detail).stream().mapToDouble(it -> width(it, detail) + GAP).sum();
        widest = Math.max(widest, FittedText.ems(text(row, detail), false) + PADDING + cells);
      }
    }
    return widest;
  }

  /// The width of an entry, in em. All digits count as equally wide, so that rows line up.
  private static double width(Cell cell, Detail detail) {
    var label =
        detail == Detail.NO_LABELS ? 0 : LABEL_FONT * FittedText.ems(cell.label(), false) + PADDING;
    return 2 * PADDING + label + cell.figure().length() * FittedText.ems("0", true);
  }
}
