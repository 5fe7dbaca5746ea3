package hearsay.ui.graph.inside;

import static hearsay.ui.graph.inside.NodeCanvas.FONT;
import static hearsay.ui.graph.inside.NodeDisk.NODE;

import hearsay.base.text.ShortNames;
import hearsay.ui.draw.Palette;
import hearsay.ui.draw.TextWidth;
import hearsay.ui.graph.geometry.Box;
import hearsay.ui.graph.inside.NodeDisk.Cell;
import hearsay.ui.graph.inside.NodeDisk.Part;
import hearsay.ui.graph.inside.NodeDisk.Tone;
import java.util.List;

/// Draws the row of a [NodeDisk]: the number of older records, the latest that fit, and the note.
///
/// @param right the width of the row, in the em of the canvas
record LogPainter(
    NodeCanvas canvas, double right, Palette palette, NodeDisk disk, ShortNames names) {
  static final double HEIGHT = 2.15;

  private static final double GAP = 0.2;
  private static final double FIGURE_Y = 0.72;
  private static final double FIGURE_FONT = 1.2;
  private static final double LABEL_Y = 1.62;
  private static final double LABEL_FONT = 0.75;
  private static final double SNAPSHOT_FONT = 0.68;

  /// Whether there is room for all cells and the note.
  boolean fits() {
    double left = right - disk.cells().stream().mapToDouble(it -> width(it) + GAP).sum();
    return left >= countWidth(disk.older())
        && disk.note().stream().allMatch(it -> canvas.fitsWell(it, left));
  }

  void paint() {
    double x = cells();
    boolean isWarning = disk.tone() == Tone.WARNING && disk.cells().isEmpty();
    var note = note(right - x, isWarning);
    double y = HEIGHT / 2 + 0.05 - 0.5 * (note.size() - 1);
    double widest = TextWidth.of(String.join("\n", note), 1);
    boolean mayShrink = canvas.smallest() == 0; // then all lines shrink alike
    for (var line : note) {
      double end = mayShrink ? x + (right - x) * TextWidth.of(line, 1) / widest : right;
      int colour = isWarning ? palette.cutText() : palette.muted();
      canvas.text(line, x, y++, end, isWarning && mayShrink, colour);
    }
  }

  /// Half a note could say the opposite, so one that is too wide is left out. Only the first line
  /// of a warning stands alone, and is broken in two.
  private List<String> note(double width, boolean isWarning) {
    var lines = disk.note().stream().map(names::in).toList();
    if (lines.stream().allMatch(line -> canvas.fits(line, width))) {
      return lines;
    } else if (!isWarning) {
      return List.of();
    }
    var line = lines.getFirst();
    int at = line.length();
    while (at > 0 && !canvas.fits(line.substring(0, at), width)) {
      at = Math.max(0, line.lastIndexOf(' ', at - 1));
    }
    return List.of(line.substring(0, at), line.substring(at).strip());
  }

  /// Returns where the cells end.
  private double cells() {
    var cells = disk.cells();
    int first = firstShown();
    long older = disk.older() + first;
    if (older > 0) {
      var count = new Box(0, 0, countWidth(older) - GAP, HEIGHT);
      boolean isRead = disk.marked() >= 0 && disk.marked() < first;
      if (isRead) {
        canvas.fill(count, 0.3, palette.ink());
      }
      int colour = isRead ? palette.surface() : palette.muted();
      canvas.centred(older + "…", count, HEIGHT / 2, FONT, isRead, colour);
    }
    double x = countWidth(older);
    for (int i = first; i < cells.size(); i++) {
      var place = new Box(x, 0, Math.min(width(cells.get(i)), right - x), HEIGHT);
      cell(i, place);
      x = place.right() + GAP;
    }
    return x + (cells.isEmpty() ? 0 : GAP);
  }

  /// Returns the index from which on the cells fit. The last one is always shown.
  private int firstShown() {
    var cells = disk.cells();
    double needed = cells.stream().mapToDouble(it -> width(it) + GAP).sum() - GAP;
    int first = 0;
    while (first < cells.size() - 1 && countWidth(disk.older() + first) + needed > right) {
      needed -= width(cells.get(first++)) + GAP;
    }
    return first;
  }

  private double countWidth(long older) {
    return older == 0 ? 0 : canvas.width(older + "…", FONT) + 0.3 + GAP;
  }

  private double width(Cell cell) {
    double name = canvas.width(NODE.get("snapshot"), SNAPSHOT_FONT);
    return cell.isSnapshot()
        ? Math.max(name, canvas.width(whole(cell), 1)) + 0.3
        : cell.parts().stream().mapToDouble(this::width).sum();
  }

  private double width(Part part) {
    double figure = canvas.width(part.figure(), FIGURE_FONT);
    return Math.max(1.4, Math.max(figure, canvas.width(names.in(part.label()), LABEL_FONT))) + 0.3;
  }

  private static String whole(Cell snapshot) {
    var part = snapshot.parts().getFirst();
    return (part.figure() + "  " + part.label()).strip();
  }

  /// The cell that is being replayed is filled, and a new one has a heavy outline.
  private void cell(int index, Box place) {
    var cell = disk.cells().get(index);
    boolean isMarked = index == disk.marked();
    boolean isRead = isMarked && disk.tone() == Tone.REPLAYING;
    boolean isUnread = index > disk.marked() && disk.tone() == Tone.REPLAYING;
    if (!isUnread) {
      canvas.fill(place, 0.3, isRead ? palette.ink() : palette.surface());
    }
    if (isMarked) {
      canvas.outline(place.grown(0.08), 0.3, 0.16, palette.ink());
    } else {
      canvas.outline(place, 0.3, 0.06, palette.link());
    }
    int ink = isRead ? palette.surface() : isUnread ? palette.muted() : palette.ink();
    int quiet = isRead ? ink : palette.muted();
    if (cell.isSnapshot()) {
      canvas.centred(whole(cell), place, FIGURE_Y, 1, true, ink);
      canvas.centred(NODE.get("snapshot"), place, LABEL_Y, SNAPSHOT_FONT, false, quiet);
      return;
    }
    double x = 0;
    for (var part : cell.parts()) {
      var column = new Box(place.x() + x, 0, width(part) * place.width() / width(cell), HEIGHT);
      boolean isPlain = isRead || isUnread || part.colour() == Part.PLAIN;
      int colour = isPlain ? quiet : palette.node(part.colour());
      canvas.centred(part.figure(), column, FIGURE_Y, FIGURE_FONT, true, isPlain ? ink : colour);
      canvas.centred(names.in(part.label()), column, LABEL_Y, LABEL_FONT, true, colour);
      x += column.width();
    }
  }
}
