package hearsay.ui.graph.inside;

import static hearsay.ui.graph.inside.NodePanel.TEXTS;

import hearsay.ui.draw.Palette;
import hearsay.ui.draw.Surface;
import hearsay.ui.draw.Surface.Anchor;
import hearsay.ui.draw.TextWidth;
import hearsay.ui.graph.geometry.Box;
import hearsay.ui.graph.inside.NodeDisk.Cell;
import hearsay.ui.graph.inside.NodeDisk.Part;
import hearsay.ui.graph.inside.NodeDisk.Tone;
import hearsay.ui.graph.model.CardMetrics;

/// Draws a [NodePanel]. Its lengths are in em, from the top left corner of the panel.
public final class NodePainter {
  private static final double MARGIN = 0.5;
  private static final double FONT = 0.82;
  private static final double PEERS_Y = 0.75;
  private static final double TIMER_Y = 2.1;
  private static final double ROW_HEIGHT = 1.15;
  private static final double DISK_TOP = CardMetrics.OPENED_EMS - CardMetrics.DISK_EMS + 0.35;
  private static final double STATUS_Y = DISK_TOP + 0.68;
  private static final double CELLS_TOP = DISK_TOP + 1.3;
  private static final double CELL_HEIGHT = 2.15;
  private static final double GAP = 0.2;
  private static final double FIGURE_FONT = 1.2;
  private static final double LABEL_FONT = 0.75;
  private static final double CRASH_WIDTH = 3.1;
  private static final double OFFER_WIDTH = 4.6;

  private final Surface surface;
  private final Box box;
  private final Palette palette;
  private final double em;
  private final double right;

  NodePainter(Surface surface, Box box, Palette palette) {
    this.surface = surface;
    this.box = box;
    this.palette = palette;
    em = box.height() / CardMetrics.OPENED_EMS;
    right = box.width() / em - MARGIN;
  }

  /// Returns the place that a panel in `box` leaves free for a button that crashes the node.
  public static Box crashButton(Box box) {
    return button(box, TIMER_Y, CRASH_WIDTH);
  }

  /// Returns the place that the panel of a node without a log leaves free for offering one.
  public static Box logButton(Box box) {
    return button(box, STATUS_Y + 0.1, OFFER_WIDTH);
  }

  private static Box button(Box box, double y, double width) {
    double em = box.height() / CardMetrics.OPENED_EMS;
    double top = box.y() + (y - ROW_HEIGHT / 2) * em;
    return new Box(box.right() - (MARGIN + width) * em, top, width * em, ROW_HEIGHT * em).snapped();
  }

  void paint(NodePanel panel) {
    peers(panel);
    timer(panel.timer());
    if (panel.disk() != null) {
      disk(panel.disk());
    }
  }

  private void peers(NodePanel panel) {
    if (panel.peers().isEmpty()) {
      text(panel.peersNote(), MARGIN, PEERS_Y, right, true, palette.ink());
      return;
    }
    double x = text(TEXTS.get("peers"), MARGIN, PEERS_Y, right, false, palette.muted());
    int left = panel.peers().size() + panel.morePeers();
    for (var peer : panel.peers()) {
      double width = TextWidth.of(peer.name(), FONT) + 0.5;
      double rest = left > 1 ? TextWidth.of("+" + (left - 1), FONT) + GAP : 0;
      if (x + GAP + width + rest > right) {
        break;
      }
      var chip = new Box(x + GAP, PEERS_Y - ROW_HEIGHT / 2, width, ROW_HEIGHT);
      boolean isLit = peer.isReachable();
      fill(chip, 0.3, isLit ? palette.node(peer.colour()) : palette.line());
      centred(peer.name(), chip, PEERS_Y, FONT, isLit, isLit ? palette.onNode() : palette.muted());
      x = chip.right();
      left--;
    }
    if (left > 0) {
      text("+" + left, x + GAP, PEERS_Y, right + MARGIN, false, palette.muted());
    }
  }

  private void timer(NodeTimer timer) {
    if (timer.text().isEmpty()) {
      return;
    }
    double radius = 0.52;
    double x = box.x() + (MARGIN + radius) * em;
    double y = box.y() + TIMER_Y * em;
    int colour = timer.isRunning() ? palette.ink() : palette.muted();
    surface.disc(x, y, radius * em, palette.line());
    if (timer.left() == 1) {
      surface.disc(x, y, radius * em, colour);
    } else if (timer.left() > 0) {
      surface.wedge(x, y, radius * em, 1 - timer.left(), 1, colour);
    }
    surface.disc(x, y, 0.55 * radius * em, palette.surface());
    text(timer.text(), MARGIN + 2 * radius + 0.3, TIMER_Y, right - CRASH_WIDTH, false, colour);
  }

  private void disk(NodeDisk disk) {
    var frame = new Box(0, DISK_TOP, right + MARGIN, CardMetrics.OPENED_EMS - DISK_TOP);
    boolean isReplaying = disk.tone() == Tone.REPLAYING;
    fill(frame, 0.6, palette.diagramPartition());
    outline(frame, 0.6, isReplaying ? 0.14 : 0.07, isReplaying ? palette.ink() : palette.link());
    int colour = disk.tone() == Tone.WARNING ? palette.cutText() : palette.ink();
    double x = text(TEXTS.get("disk"), MARGIN, STATUS_Y, right, false, palette.muted()) + 0.3;
    double end = disk.cells().isEmpty() && disk.older() == 0 ? right - OFFER_WIDTH : right;
    text(disk.status(), x, STATUS_Y, end, isReplaying, colour);
    x = cells(disk);
    double y = CELLS_TOP + CELL_HEIGHT / 2 + 0.05 - 0.5 * (disk.note().size() - 1);
    boolean isWarning = disk.tone() == Tone.WARNING && disk.cells().isEmpty();
    for (var line : disk.note()) {
      text(line, x, y, right, isWarning, isWarning ? colour : palette.muted());
      y++;
    }
  }

  /// Draws the latest cells that fit, after the number of the others. Returns where they end.
  private double cells(NodeDisk disk) {
    var cells = disk.cells();
    int first = cells.size();
    double used = 0;
    while (first > 0
        && (first == cells.size()
            || MARGIN + countWidth(disk.older() + first - 1) + used + width(cells.get(first - 1))
                <= right)) {
      used += width(cells.get(--first)) + GAP;
    }
    long older = disk.older() + first;
    if (older > 0) {
      var count = new Box(MARGIN, CELLS_TOP, countWidth(older) - GAP, CELL_HEIGHT);
      boolean isMarked = disk.marked() >= 0 && disk.marked() < first;
      fill(count, 0.3, isMarked ? palette.ink() : palette.diagramPartition());
      int colour = isMarked ? palette.surface() : palette.muted();
      centred(older + "…", count, count.center().y(), FONT, isMarked, colour);
    }
    double x = MARGIN + countWidth(older);
    for (int i = first; i < cells.size(); i++) {
      var place = new Box(x, CELLS_TOP, Math.min(width(cells.get(i)), right - x), CELL_HEIGHT);
      cell(disk, i, place);
      x = place.right() + GAP;
    }
    return x + (cells.isEmpty() ? 0 : GAP);
  }

  private static double countWidth(long older) {
    return older == 0 ? 0 : TextWidth.of(older + "…", FONT) + 0.3 + GAP;
  }

  private static double width(Cell cell) {
    return cell.isSnapshot()
        ? Math.max(TextWidth.of(TEXTS.get("snapshot"), 0.68), TextWidth.of(whole(cell), 1)) + 0.3
        : cell.parts().stream().mapToDouble(NodePainter::width).sum();
  }

  private static double width(Part part) {
    double figure = TextWidth.of(part.figure(), FIGURE_FONT);
    return Math.max(1.4, Math.max(figure, TextWidth.of(part.label(), LABEL_FONT))) + 0.3;
  }

  private static String whole(Cell snapshot) {
    var part = snapshot.parts().getFirst();
    return (part.figure() + "  " + part.label()).strip();
  }

  /// The cell that is being replayed is filled, and a new one has a heavy outline.
  private void cell(NodeDisk disk, int index, Box place) {
    var cell = disk.cells().get(index);
    boolean isMarked = index == disk.marked();
    boolean isRead = isMarked && disk.tone() == Tone.REPLAYING;
    boolean isUnread = index > disk.marked() && disk.tone() == Tone.REPLAYING;
    if (!isUnread) {
      fill(place, 0.3, isRead ? palette.ink() : palette.surface());
    }
    outline(
        place.grown(isMarked ? 0.08 : 0),
        0.3,
        isMarked ? 0.16 : 0.06,
        isMarked ? palette.ink() : palette.link());
    int ink = isRead ? palette.surface() : isUnread ? palette.muted() : palette.ink();
    int quiet = isRead ? ink : palette.muted();
    double figureY = CELLS_TOP + 0.72;
    double labelY = CELLS_TOP + 1.65;
    if (cell.isSnapshot()) {
      centred(whole(cell), place, figureY, 1, true, ink);
      centred(TEXTS.get("snapshot"), place, labelY, 0.68, false, quiet);
      return;
    }
    double x = place.x();
    for (var part : cell.parts()) {
      var column = new Box(x, place.y(), width(part) * place.width() / width(cell), place.height());
      boolean isPlain = isRead || isUnread || part.colour() == Part.PLAIN;
      int colour = isPlain ? quiet : palette.node(part.colour());
      centred(part.figure(), column, figureY, FIGURE_FONT, true, isPlain ? ink : colour);
      centred(part.label(), column, labelY, LABEL_FONT, true, colour);
      x = column.right();
    }
  }

  private void fill(Box shape, double radius, int colour) {
    rectangle(shape, radius, 0, colour);
  }

  private void outline(Box shape, double radius, double thickness, int colour) {
    rectangle(shape, radius, Math.max(1, thickness * em), colour);
  }

  private void rectangle(Box shape, double radius, double stroke, int colour) {
    var at =
        new Box(shape.x() * em, shape.y() * em, shape.width() * em, shape.height() * em)
            .snapped()
            .moved(box.x(), box.y())
            .grown(-stroke / 2);
    var centre = at.center();
    surface.box(
        centre.x(), centre.y(), at.width() / 2, at.height() / 2, radius * em, stroke, colour);
  }

  /// Draws a text that shrinks to end before `end`, and returns where it ends.
  private double text(String text, double x, double y, double end, boolean isBold, int colour) {
    double size = TextWidth.fittingSize(text, FONT * em, (end - x) * em);
    draw(text, x, y, Anchor.START, size, isBold, colour);
    return x + TextWidth.of(text, size) / em;
  }

  private void centred(String text, Box in, double y, double font, boolean isBold, int colour) {
    double size = TextWidth.fittingSize(text, font * em, in.width() * em);
    draw(text, in.center().x(), y, Anchor.MIDDLE, size, isBold, colour);
  }

  private void draw(
      String text, double x, double y, Anchor anchor, double size, boolean isBold, int colour) {
    if (!text.isEmpty()) {
      double baseline = Math.rint(box.y() + y * em + 0.36 * size);
      surface.text(text, box.x() + x * em, baseline, anchor, size, isBold, colour);
    }
  }
}
