package hearsay.ui.spacetime;

import hearsay.journal.spacetime.Interval;
import hearsay.ui.draw.Argb;
import hearsay.ui.draw.Palette;
import hearsay.ui.draw.Surface;
import hearsay.ui.spacetime.layout.Density;
import hearsay.ui.spacetime.layout.DiagramFrame;
import hearsay.ui.spacetime.layout.DiagramFrame.BandShape;
import hearsay.ui.spacetime.layout.DiagramFrame.Bracket;
import hearsay.ui.spacetime.layout.DiagramFrame.Emphasis;
import hearsay.ui.spacetime.layout.DiagramFrame.EventShape;
import hearsay.ui.spacetime.layout.DiagramFrame.GapShape;
import hearsay.ui.spacetime.layout.DiagramFrame.LooseEnd;
import hearsay.ui.spacetime.layout.DiagramFrame.MarkShape;
import hearsay.ui.spacetime.layout.DiagramFrame.Rail;
import hearsay.ui.spacetime.layout.DiagramLabel;
import hearsay.ui.spacetime.layout.Plot;
import hearsay.ui.spacetime.layout.StrokeStyles;
import java.util.Comparator;
import java.util.List;

/// The renderer that draws a [DiagramFrame] on a [Surface].
public final class DiagramPainter {
  private final Surface surface;
  private final DiagramFrame frame;
  private final Plot plot;
  private final StrokeStyles strokes;
  private final ArrowPainter arrows;
  private final Palette colors;

  private DiagramPainter(Surface surface, DiagramFrame frame, Palette colors) {
    this.surface = surface;
    this.frame = frame;
    this.colors = colors;
    plot = frame.plot();
    strokes = new StrokeStyles(frame, colors);
    arrows = new ArrowPainter(surface, strokes, colors);
  }

  public static void paint(Surface surface, DiagramFrame frame, Palette colors) {
    new DiagramPainter(surface, frame, colors).paint();
  }

  private void paint() {
    surface.fill(0, 0, plot.width(), plot.height(), colors.diagramBackground());
    frame.bands().forEach(this::band);
    frame.tickXs().forEach(this::tick);
    frame.rails().forEach(this::rail);
    frame.gaps().forEach(this::gap);
    if (frame.density() != null) {
      density(frame.density());
    }
    // An arrow that passes through an empty box stays visible.
    frame.labels().stream()
        .filter(label -> label.role() == DiagramLabel.Role.BOX)
        .forEach(label -> box(label, 0, colors.surface()));
    // Draw faint arrows first, so that they never cover important ones.
    for (var layer = StrokeStyles.LAYERS - 1; layer >= 0; layer--) {
      for (var arrow : frame.arrows()) {
        if (StrokeStyles.layer(arrow) == layer) {
          arrows.paint(arrow);
        }
      }
    }
    var dot = 0.5 * strokes.markRadius();
    frame.waits().forEach(it -> arrows.line(it.course(), 0.8 * dot, strokes.color(it), 1.5 * dot));
    frame.looseEnds().forEach(this::looseEnd);
    frame.leaders().forEach(leader -> arrows.line(leader, 1, colors.ink(), 0));
    frame.events().forEach(this::event);
    frame.marks().forEach(this::mark);
    swatches();
    pins();
    if (!Double.isNaN(frame.dimFromX())) {
      var veil = Argb.faded(colors.diagramBackground(), 0.62);
      surface.fill(frame.dimFromX(), 0, plot.width() - frame.dimFromX(), plot.bottom() + 1, veil);
    }
    frame.bookmarkXs().forEach(this::flag);
    if (!Double.isNaN(frame.cursorX())) {
      cursor(frame.cursorX());
    }
    if (frame.bracket() != null) {
      bracket(frame.bracket());
    }
    frame.labels().forEach(this::label);
    scrollThumb();
  }

  private void box(DiagramLabel label, double outline, int color) {
    var at = label.centre();
    surface.box(at.x(), at.y(), label.width() / 2, label.height() / 2, 3, outline, color);
  }

  private void cursor(double x) {
    var top = Math.min(1.25 * plot.em(), plot.top());
    var crossed =
        frame.labels().stream()
            .filter(label -> label.covers(x, label.y() - 1, 1) && label.y() <= plot.bottom())
            .sorted(Comparator.comparingDouble(DiagramLabel::y));
    for (var label : crossed.toList()) {
      cursorSegment(x, top, label.y() - 0.9 * label.size());
      top = Math.max(top, label.y() + 0.3 * label.size());
    }
    cursorSegment(x, top, plot.bottom() + 1);
  }

  private void cursorSegment(double x, double top, double bottom) {
    if (bottom > top) {
      surface.fill(x - 0.75, top, 1.5, bottom - top, colors.ink());
    }
  }

  private void gap(GapShape gap) {
    var top = plot.top();
    var height = plot.bottom() - top;
    surface.fill(gap.x1(), top, gap.x2() - gap.x1(), height, colors.diagramBackground());
    surface.fill(gap.x1(), top, gap.x2() - gap.x1(), height, colors.diagramPause());
    for (var x : List.of(gap.x1(), gap.x2())) {
      surface.dashes(x, top, x, plot.bottom(), 1, 4, 4, colors.muted());
    }
  }

  /// Draws the diamond that marks where an arrow is cut off because one of its nodes is not
  /// visible.
  private void looseEnd(LooseEnd end) {
    surface.diamond(
        end.x(), end.y(), Math.clamp(0.16 * frame.lanes().pitch(), 1.5, 4), colors.muted());
  }

  /// Draws each node's colour beside its name.
  private void swatches() {
    var lanes = frame.lanes();
    var height = Math.min(plot.em(), 0.8 * lanes.pitch());
    for (var row = 0; row < lanes.nodes().size() && height >= plot.em() / 2; row++) {
      if (lanes.isVisible(row)) {
        var color = strokes.nodeColor(lanes.nodes().get(row));
        surface.fill(0.3 * plot.em(), lanes.y(row) - height / 2, 0.4 * plot.em(), height, color);
      }
    }
  }

  private void pins() {
    var lanes = frame.lanes();
    for (var row = 0; row < lanes.pinned(); row++) {
      var half = Math.max(1, 0.3 * lanes.pitch());
      surface.fill(0, lanes.y(row) - half, 2, 2 * half, colors.ink());
    }
    if (lanes.pinned() > 0) {
      surface.fill(0, lanes.scrollAreaTop(), plot.right(), 1, colors.muted());
    }
  }

  private void bracket(Bracket bracket) {
    var y = 1.45 * plot.em();
    var x1 = Math.max(plot.left(), bracket.x1());
    var x2 = Math.min(plot.right(), bracket.x2());
    surface.fill(x1, y, x2 - x1, 2, colors.ink());
    leg(bracket.x1(), y, bracket.y1());
    leg(bracket.x2(), y, bracket.y2());
  }

  private void leg(double x, double y, double eventY) {
    if (x < plot.left() || x > plot.right()) {
      return;
    }
    var radius = strokes.markRadius() + 3;
    var end = eventY - radius;
    surface.fill(x - 0.75, y, 1.5, Math.max(1, end - y), colors.ink());
    surface.ring(x, eventY, radius, 2, colors.ink());
  }

  private void scrollThumb() {
    var room = plot.bottom() - plot.top();
    var all = frame.lanes().pitch() * frame.lanes().nodes().size();
    if (all > room + 1) {
      var y = plot.top() + frame.lanes().scroll() / all * room;
      surface.fill(plot.width() - 5, y, 4, room * room / all, colors.muted());
    }
  }

  private void band(BandShape band) {
    var isPause = band.kind() == Interval.Kind.PAUSE;
    surface.fill(
        band.x1(),
        isPause ? plot.top() : 1,
        band.x2() - band.x1(),
        plot.bottom() - (isPause ? plot.top() : 1),
        isPause ? colors.diagramPause() : colors.diagramPartition());
    if (!isPause) {
      // Draw the edges too, because the tint alone is faint on a projector.
      surface.fill(band.x1(), 1, 1, plot.bottom() - 1, strokes.partitionEdge());
      if (band.x2() < plot.right()) {
        surface.fill(band.x2() - 1, 1, 1, plot.bottom() - 1, strokes.partitionEdge());
      }
    }
  }

  private void tick(double x) {
    if (x >= plot.left() && x <= plot.right()) {
      surface.fill(x, plot.bottom(), 1, 0.35 * plot.em(), colors.muted());
    }
  }

  private void rail(Rail rail) {
    var thickness = strokes.railThickness(rail);
    var y = rail.y() - thickness / 2;
    var color = strokes.railColor(rail);
    var dash = strokes.railDash(rail);
    if (dash <= 0) {
      surface.fill(rail.x1(), y, rail.x2() - rail.x1(), thickness, color);
      return;
    }
    for (var x = rail.x1(); x < rail.x2(); x += 2 * dash) {
      surface.fill(x, y, Math.min(dash, rail.x2() - x), thickness, color);
    }
  }

  private void density(Density density) {
    var height = Math.max(1, 0.72 * frame.lanes().pitch());
    for (var row = 0; row < density.rows(); row++) {
      var y = frame.lanes().y(row);
      if (!frame.lanes().isVisible(row)) {
        continue;
      }
      for (var column = 0; column < density.columns(); column++) {
        var x = plot.left() + column * Density.COLUMN_WIDTH;
        bar(
            x,
            y,
            height * 0.5,
            density.of(Density.Kind.OTHER, row, column),
            strokes.redundantColor());
        bar(x, y, height, density.of(Density.Kind.CHANGED, row, column), colors.ink());
        bar(x, y, height * 0.4, density.of(Density.Kind.LOST, row, column), colors.cut());
      }
    }
  }

  private void bar(double x, double y, double height, int count, int color) {
    if (count > 0) {
      var strength = Density.intensity(count);
      var high = Math.max(1, height * strength);
      surface.fill(x, y - high / 2, Density.COLUMN_WIDTH - 0.5, high, Argb.faded(color, strength));
    }
  }

  private void event(EventShape shape) {
    var mark = shape.event().mark();
    var isRinged = shape.isSelected() || shape.emphasis() == Emphasis.TRACED;
    if (isRinged && (mark == null || mark.step() == null)) {
      surface.ring(shape.x(), shape.y(), strokes.markRadius() + 3.5, 2, colors.ink());
    }
    if (frame.marks().stream().noneMatch(it -> it.mark().equals(mark))) {
      surface.disc(shape.x(), shape.y(), strokes.eventRadius(), strokes.color(shape));
    }
  }

  private void mark(MarkShape shape) {
    var color = strokes.color(shape);
    var radius = strokes.markRadius();
    if (shape.isSelected() || shape.emphasis() == Emphasis.TRACED) {
      var size = shape.mark().step() == null ? radius : 1.2 * strokes.bufferRadius();
      surface.ring(shape.x(), shape.y(), size + 3.5, 2, colors.ink());
    }
    switch (shape.mark().kind()) {
      case OPERATION -> surface.disc(shape.x(), shape.y(), radius, color);
      case SEND, LOCAL, DELIVERED -> surface.disc(shape.x(), shape.y(), 0.72 * radius, color);
      case BUFFERED -> {
        surface.disc(shape.x(), shape.y(), strokes.bufferRadius(), colors.diagramBackground());
        surface.ring(shape.x(), shape.y(), strokes.bufferRadius(), 0.45 * radius, color);
      }
      case RELEASED -> surface.diamond(shape.x(), shape.y(), 1.2 * strokes.bufferRadius(), color);
      case READ_STARTED -> surface.ring(shape.x(), shape.y(), radius, 1.6, color);
      case CLOCK_CHANGED -> clock(shape.x(), shape.y(), 1.5 * radius, color);
      case CONFIRMED -> surface.square(shape.x(), shape.y(), radius, color);
      case REFUSED, IN_DOUBT, UNCONFIRMED -> arrows.cross(shape.x(), shape.y(), radius, 1.6, color);
      case ERASED -> erasedDisk(shape.x(), shape.y(), 1.5 * radius, color);
      case CRASHED, FAILED, STARTED, REMOVED, GONE -> {
        var half = Math.max(2, Math.min(0.55 * plot.em(), 0.4 * frame.lanes().pitch()));
        surface.fill(shape.x() - 1, shape.y() - half, 2, 2 * half, color);
        if (shape.mark().isDown()) {
          arrows.cross(shape.x(), shape.y(), Math.max(2.5, 0.8 * half), 2, color);
        }
      }
    }
  }

  private void clock(double x, double y, double radius, int color) {
    surface.disc(x, y, radius, colors.diagramBackground());
    surface.ring(x, y, radius, 1.6, color);
    surface.line(x, y, x, y - 0.65 * radius, 1.4, color);
    surface.line(x, y, x + 0.55 * radius, y, 1.4, color);
  }

  private void erasedDisk(double x, double y, double radius, int color) {
    surface.disc(x, y, radius, colors.diagramBackground());
    surface.ring(x, y, radius, 1.6, color);
    surface.line(x - radius, y + radius, x + radius, y - radius, 1.6, color);
  }

  private void flag(double x) {
    var em = plot.em();
    var isCovered =
        frame.labels().stream()
            .anyMatch(label ->
                label.y() < plot.top()
                    && label.left() < x + 0.7 * em
                    && label.left() + label.width() > x);
    var top = (isCovered ? 1.2 : 0.25) * em;
    surface.fill(x, top, 1.2, plot.bottom() - top, colors.muted());
    for (var row = 0.0; row < 0.7 * em; row++) {
      var reach = 0.7 * em - Math.abs(row - 0.35 * em) * 2;
      surface.fill(x, top + row, Math.max(1, reach), 1, colors.ink());
    }
  }

  private void label(DiagramLabel label) {
    if (label.role() == DiagramLabel.Role.BOX) {
      box(label, 1.2, colors.ink());
      return;
    }
    var color =
        switch (label.role()) {
          case PLAIN, ACCENT, PARTITION, MESSAGE, EVENT, BOX -> colors.ink();
          case MUTED -> colors.muted();
          case CUT -> colors.cutText();
        };
    var y = label.y();
    for (var line : label.text().lines().toList()) {
      // Clear the background: an arrow of the same colour could hide the minus sign of −1.
      if (label.role() == DiagramLabel.Role.ACCENT || label.isOfEvent()) {
        var height = 0.85 * label.size();
        var veil = Argb.faded(colors.diagramBackground(), 0.8);
        surface.fill(label.left(), y + 1 - height, label.width(), height, veil);
      }
      surface.text(line, label.x(), y, label.anchor(), label.size(), label.isBold(), color);
      y += DiagramLabel.LINE_EM * label.size();
    }
  }
}
