package hearsay.ui.graph.card;

import hearsay.base.text.ShortNames;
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

  private final ReusedChildren<Entry> entries = new ReusedChildren<>(Entry::new);
  private final ReusedChildren<FittedText> texts = new ReusedChildren<>(FittedText::new);
  private @Nullable Look shown;

  BasisRows(String node) {
    setId("basis-" + node);
    setManaged(false);
    getChildren().addAll(entries, texts);
  }

  void show(List<Row> whole, ShortNames names, Box box, double em) {
    var brief = whole.stream().map(it -> it.map(names::in)).toList();
    var rows = brief.equals(whole) || fit(whole, box.width() / em) ? whole : brief;
    var look = new Look(rows, box, em);
    if (look.equals(shown)) {
      return;
    }
    shown = look;
    resizeRelocate(box.x(), box.y(), box.width(), box.height());
    var line = Math.min(LINE * em, box.height() / Math.max(1, rows.size()));
    var preferred = Math.min(em, line / MIN_LINE);
    var detail =
        Stream.of(Detail.values())
            .filter(it -> MIN_SCALE * em * widest(rows, it) <= box.width())
            .findFirst()
            .orElse(Detail.NO_LABELS);
    var size = Math.floor(Math.min(preferred, box.width() / widest(rows, detail)));
    var views =
        entries.take(rows.stream().mapToInt(it -> cells(it, detail).size()).sum()).iterator();
    var lines = texts.take(rows.size());
    for (var i = 0; i < rows.size(); i++) {
      var row = rows.get(i);
      var x = box.width() - size * vectorWidth(row, detail);
      var font = row.cells().isEmpty() ? preferred : size;
      lines.get(i).show(text(row, detail), false, 0, (i + 0.5) * line, font, x);
      Styles.toggle(lines.get(i).face(), "basis-warning", row.kind() == Kind.WARNING);
      Styles.toggle(lines.get(i).face(), "basis-text", row.kind() != Kind.WARNING);
      for (var cell : cells(row, detail)) {
        var bounds =
            new Box(x + GAP * size, (i + 0.05) * line, size * width(cell, detail), 0.9 * line);
        views.next().show(cell, detail, bounds.snapped(), size);
        x = bounds.right();
      }
    }
  }

  /// One entry of a version vector.
  private static final class Entry extends Pane {
    private final FittedText label = new FittedText();
    private final FittedText figure = new FittedText();

    Entry() {
      getStyleClass().addAll("entry", "vector-entry");
      setManaged(false);
      getChildren().addAll(label, figure);
    }

    void show(Cell cell, Detail detail, Box box, double size) {
      StateCell.style(this, cell);
      pseudoClassStateChanged(CHANGED, cell.is(Mark.CHANGED) || cell.is(Mark.POINTED_AT));
      resizeRelocate(box.x(), box.y(), box.width(), box.height());
      var middle = box.height() / 2;
      label.setVisible(detail != Detail.NO_LABELS);
      if (label.isVisible()) {
        label.show(cell.label(), false, PADDING * size, middle, LABEL_FONT * size, box.width());
      }
      var x = box.width() - size * (PADDING + FittedText.ems(cell.figure(), true));
      figure.show(cell.figure(), true, x, middle, size, box.width());
    }
  }

  private static boolean fit(List<Row> rows, double ems) {
    var texts = rows.stream().mapToDouble(it -> FittedText.ems(it.label(), false));
    return MIN_SCALE * Math.max(widest(rows, Detail.BRIEF_TEXT), texts.max().orElse(0)) <= ems;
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
        var cells = vectorWidth(row, detail);
        widest = Math.max(widest, FittedText.ems(text(row, detail), false) + PADDING + cells);
      }
    }
    return widest;
  }

  private static double vectorWidth(Row row, Detail detail) {
    return cells(row, detail).stream().mapToDouble(it -> width(it, detail) + GAP).sum();
  }

  /// The width of an entry, in em. All digits count as equally wide, so that rows line up.
  private static double width(Cell cell, Detail detail) {
    var label =
        detail == Detail.NO_LABELS ? 0 : LABEL_FONT * FittedText.ems(cell.label(), false) + PADDING;
    return 2 * PADDING + label + cell.figure().length() * FittedText.ems("0", true);
  }
}
