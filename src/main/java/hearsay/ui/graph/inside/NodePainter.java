package hearsay.ui.graph.inside;

import static hearsay.ui.graph.inside.NodeCanvas.FONT;
import static hearsay.ui.graph.inside.NodePanel.NODE;

import hearsay.base.text.ShortNames;
import hearsay.ui.draw.Palette;
import hearsay.ui.draw.Surface;
import hearsay.ui.graph.geometry.Box;
import hearsay.ui.graph.geometry.Point;
import hearsay.ui.graph.inside.NodeDisk.Tone;
import hearsay.ui.graph.model.OpenedForm;

/// Draws a [NodePanel] in the [OpenedForm] that suits its box. Lengths are in em.
public final class NodePainter {
  private static final double MARGIN = 0.5;
  private static final double COMPACT_MARGIN = 0.35;
  private static final double GAP = 0.2;
  private static final double ROW_HEIGHT = 1.15;
  private static final double PEERS_Y = 0.7;
  private static final double CRASH_WIDTH = 3.1;

  /// The gap between the memory's box and the disk's.
  private static final double DISK_GAP = 0.35;

  private static final double OFFER_WIDTH = 7.6;
  private static final double ERASE_WIDTH = 3.4;

  /// The width of the disk's status in the wide form.
  private static final double STATUS_WIDTH = 4.4;

  /// In the wide form: the least room for the timer, and the size of the log's cells.
  private static final double TIMER_WIDTH = 5;

  private static final double CELL_SCALE = 1.15;

  private final Box box;
  private final OpenedForm form;
  private final boolean isWide;
  private final double smallest;

  /// Whether texts may not shrink. Such a panel has no buttons, and gives their room to the texts.
  private final boolean isCompact;

  private final DiskButton diskButton;
  private final double margin;
  private final double em;
  private final double right;
  private final double timerY;
  private final double diskTop;

  /// The button for which the disk's box leaves room.
  public enum DiskButton {
    NONE,
    ADD_LOGS,
    ERASE
  }

  /// @param box the place of the panel, in pixels
  public NodePainter(Box box, DiskButton diskButton) {
    this(box, 0, diskButton);
  }

  /// @param smallest the least font size, in pixels, or 0
  NodePainter(Box box, double smallest, DiskButton diskButton) {
    this.box = box;
    this.diskButton = diskButton;
    this.smallest = smallest;
    isCompact = smallest > 0;
    margin = isCompact ? COMPACT_MARGIN : MARGIN;
    form = OpenedForm.ofPanel(box.width(), box.height());
    isWide = form == OpenedForm.WIDE;
    em = box.height() / form.heightEms();
    right = box.width() / em - margin;
    timerY = isWide ? PEERS_Y : PEERS_Y + ROW_HEIGHT + GAP;
    diskTop = form.heightEms() - form.diskEms() + DISK_GAP;
  }

  /// Returns the place that the panel leaves free for a button that crashes the node, in pixels.
  public Box crashButton() {
    return button(right - CRASH_WIDTH, timerY, CRASH_WIDTH);
  }

  /// Returns the place that the panel of a node without a log leaves free for offering one.
  public Box logButton() {
    return isWide
        ? button(margin, diskTop + 2.1, OFFER_WIDTH - GAP)
        : button(right - OFFER_WIDTH, diskTop + 0.8, OFFER_WIDTH);
  }

  /// Returns the place that the panel of a crashed node leaves free for erasing its disk.
  public Box eraseButton() {
    return isWide
        ? button(margin, diskTop + 2.1, ERASE_WIDTH)
        : button(right - ERASE_WIDTH, diskTop + 0.8, ERASE_WIDTH);
  }

  private Box button(double x, double y, double width) {
    double top = box.y() + (y - ROW_HEIGHT / 2) * em;
    return new Box(box.x() + x * em, top, width * em, ROW_HEIGHT * em).snapped();
  }

  public void paint(NodePanel panel, Surface surface, Palette palette) {
    var canvas = new NodeCanvas(surface, box.x(), box.y(), em, smallest);
    var end = peers(panel, canvas, palette);
    timer(panel.timer(), end.y() == timerY ? end.x() + 2 * GAP : margin, canvas, palette);
    if (panel.disk() != null) {
      disk(panel.disk(), panel.names(), canvas, palette);
    }
  }

  /// Returns where the peers end. In a compact panel, they may continue on the timer's line.
  private Point peers(NodePanel panel, NodeCanvas canvas, Palette palette) {
    double end = isWide ? right - CRASH_WIDTH - TIMER_WIDTH : right;
    double y = PEERS_Y;
    if (panel.peers().isEmpty()) {
      return new Point(canvas.text(panel.peersNote(), margin, y, end, true, palette.ink()), y);
    }
    var label = NODE.get("peers");
    var names =
        width(panel, ShortNames.NONE, canvas) <= end - margin ? ShortNames.NONE : panel.names();
    double chips = width(panel, names, canvas);
    double x =
        canvas.width(label, FONT) > end - margin - chips && (isCompact || panel.morePeers() == 0)
            ? margin - GAP
            : canvas.text(label, margin, y, end, false, palette.accent());
    int left = panel.peers().size() + panel.morePeers();
    for (var peer : panel.peers()) {
      var name = names.in(peer.name());
      double width = width(name, canvas);
      if (isCompact && y < timerY && x + GAP + width > end) {
        x = margin - GAP;
        y = timerY;
      }
      boolean isLastLine = !isCompact || y == timerY;
      double rest = left > 1 && isLastLine ? canvas.width("+" + (left - 1), FONT) + GAP : 0;
      if (x + GAP + width + rest > end) {
        break;
      }
      var chip = new Box(x + GAP, y - ROW_HEIGHT / 2, width, ROW_HEIGHT);
      boolean isLit = !peer.isSuspected();
      canvas.fill(chip, 0.3, isLit ? palette.node(peer.colour()) : palette.line());
      int colour = isLit ? palette.onNode() : palette.muted();
      canvas.centred(name, chip, y, FONT, isLit, colour);
      x = chip.right();
      left--;
    }
    return new Point(
        left == 0 ? x : canvas.text("+" + left, x + GAP, y, end + margin, false, palette.accent()),
        y);
  }

  private static double width(NodePanel panel, ShortNames names, NodeCanvas canvas) {
    return panel.peers().stream().mapToDouble(it -> width(names.in(it.name()), canvas) + GAP).sum();
  }

  private static double width(String peer, NodeCanvas canvas) {
    return canvas.width(peer, FONT) + 0.5;
  }

  private void timer(NodeTimer timer, double x, NodeCanvas canvas, Palette palette) {
    double radius = 0.52;
    if (timer.text().isEmpty() || x + 2 * radius > right) {
      return;
    }
    int colour = timer.isRunning() ? palette.ink() : palette.accent();
    canvas.sector(x + radius, timerY, radius, 1, palette.line());
    canvas.sector(x + radius, timerY, radius, timer.left(), colour);
    canvas.sector(x + radius, timerY, 0.55 * radius, 1, palette.surface());
    double start = x + 2 * radius + GAP;
    double end = isCompact ? right : right - CRASH_WIDTH;
    // The ring stands for the first words, such as "timer".
    var text = timer.text();
    while (!canvas.fitsWell(text, end - start)) {
      text = text.replaceFirst("^[^ ]* ?", "");
    }
    canvas.text(text, start, timerY, end, false, colour);
  }

  private void disk(NodeDisk disk, ShortNames names, NodeCanvas canvas, Palette palette) {
    var frame = new Box(0, diskTop, right + margin, form.heightEms() - diskTop);
    boolean isLoud = disk.tone() == Tone.REPLAYING;
    canvas.fill(frame, 0.6, palette.diagramPartition());
    canvas.outline(frame, 0.6, isLoud ? 0.14 : 0.07, isLoud ? palette.ink() : palette.link());
    int colour = disk.tone() == Tone.WARNING ? palette.cutText() : palette.ink();
    boolean hasRecords = !disk.cells().isEmpty() || disk.older() > 0;
    boolean offersLog = diskButton == DiskButton.ADD_LOGS;
    double x = isWide ? margin + (offersLog ? OFFER_WIDTH : STATUS_WIDTH) + GAP : margin;
    if (isWide) {
      var status = disk.status().isEmpty() ? NODE.get("disk") : disk.status();
      int at =
          !hasRecords
              ? status.length()
              : status.contains(": ") ? status.indexOf(": ") : middleSpace(status);
      var rest = status.substring(at).replaceFirst("^:? ", "");
      if (rest.isEmpty() || diskButton == DiskButton.ERASE) { // a button takes the second line
        canvas.text(rest.isEmpty() ? status : rest, margin, diskTop + 0.8, x, isLoud, colour);
      } else {
        canvas.text(status.substring(0, at), margin, diskTop + 1, x, isLoud, colour);
        canvas.text(rest, margin, diskTop + 2, x, isLoud, colour);
      }
    } else {
      double y = diskTop + 0.68;
      var label = NODE.get("disk");
      double end =
          switch (diskButton) {
            case NONE -> right;
            case ADD_LOGS -> right - OFFER_WIDTH - GAP;
            case ERASE -> right - ERASE_WIDTH - GAP;
          };
      double after =
          canvas.fitsWell(label + " " + disk.status(), end - x)
              ? canvas.text(label, x, y, right, false, palette.muted()) + 0.3
              : x;
      canvas.text(disk.status(), after, y, end, isLoud, colour);
    }
    double scale = isWide ? CELL_SCALE : 1;
    var row = canvas.at(x, frame.bottom() - 0.27 - scale * LogPainter.HEIGHT, scale);
    var whole = new LogPainter(row, (right - x) / scale, palette, disk, ShortNames.NONE);
    (whole.fits() ? whole : new LogPainter(row, whole.right(), palette, disk, names)).paint();
  }

  /// Returns the index of the space that divides a text most evenly, or its length if it has none.
  private static int middleSpace(String text) {
    int best = text.length();
    for (int at = text.indexOf(' '); at >= 0; at = text.indexOf(' ', at + 1)) {
      best =
          Math.abs(2 * at + 1 - text.length()) < Math.abs(2 * best + 1 - text.length()) ? at : best;
    }
    return best;
  }
}
