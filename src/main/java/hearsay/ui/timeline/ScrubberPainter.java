package hearsay.ui.timeline;

import static hearsay.ui.draw.Argb.color;

import hearsay.journal.Bookmark;
import hearsay.ui.draw.Palette;
import hearsay.ui.draw.TextLines;
import java.util.Arrays;
import java.util.List;
import java.util.function.LongFunction;
import java.util.function.LongUnaryOperator;
import javafx.geometry.VPos;
import javafx.scene.canvas.GraphicsContext;
import javafx.scene.paint.Color;
import javafx.scene.paint.CycleMethod;
import javafx.scene.paint.LinearGradient;
import javafx.scene.paint.Paint;
import javafx.scene.paint.Stop;
import javafx.scene.text.Font;
import javafx.scene.text.TextAlignment;

/// The drawing routines for the layers of the scrubber. `em` is the font size in pixels.
record ScrubberPainter(GraphicsContext pen, Palette colors, ScrubberAxis axis, double em) {
  /// The maximum width of a bookmark name. Longer names would cover too many event markers.
  private static final double MAX_NAME_EMS = 14;

  /// The total height of the markers, track and labels.
  static final double HEIGHT_EM = 3.1;

  private static final double TRACK_EM = 1.35;

  /// The top of the row of time labels.
  static final double LABELS_EM = 1.9;

  /// The height of the track in pixels.
  private static final double TRACK = 4;

  private double trackY() {
    return Math.rint(TRACK_EM * em);
  }

  void clear(double width, double height) {
    pen.clearRect(0, 0, width, height);
    pen.setFont(Font.font("Inter", em));
  }

  void bands(Iterable<ScrubberMarks.Band> bands, long endMillis) {
    for (var band : bands) {
      var from = Math.max(axis.left(), axis.x(band.fromMillis()));
      var to = axis.x(Math.min(band.toMillis(), endMillis));
      if (to >= axis.left()) {
        pen.setFill(
            band.isPause()
                ? hatch(color(colors.scrubberPause()))
                : color(colors.scrubberPartition()));
        pen.fillRect(from, 1, Math.max(1, to - from), trackY() + TRACK + 2);
      }
    }
  }

  static Paint hatch(Color color) {
    return new LinearGradient(
        0,
        0,
        5,
        5,
        false,
        CycleMethod.REPEAT,
        new Stop(0, color),
        new Stop(0.45, color),
        new Stop(0.45, Color.TRANSPARENT),
        new Stop(1, Color.TRANSPARENT));
  }

  /// Draws the slider track and fills the part that corresponds to the journal's time range.
  void track(long beginMillis, long endMillis, long shownMillis, boolean isLive) {
    pen.setFill(color(colors.line()));
    pen.fillRoundRect(axis.left(), trackY(), axis.width(), TRACK, TRACK, TRACK);
    var left = Math.max(axis.left(), axis.x(beginMillis));
    pen.setFill(color(colors.muted()));
    pen.fillRoundRect(left, trackY(), axis.x(endMillis) - left, TRACK, TRACK, TRACK);
    pen.setFill(color(isLive ? colors.muted() : colors.ink()));
    pen.fillRoundRect(left, trackY(), axis.x(shownMillis) - left, TRACK, TRACK, TRACK);
  }

  /// Draws the event markers. A marker is skipped if one of the same kind has already been drawn
  /// within two pixels of it.
  @SuppressWarnings("EnumOrdinal") // indexes a local array to avoid boxing for each marker
  void marks(Iterable<ScrubberMarks.Mark> marks) {
    var lastX = new double[ScrubberMarks.Kind.values().length];
    Arrays.fill(lastX, Double.NEGATIVE_INFINITY);
    for (var mark : marks) {
      var x = Math.rint(axis.x(mark.wallMillis()));
      var kind = mark.kind().ordinal();
      if (x >= axis.left() && x - lastX[kind] >= 2) {
        lastX[kind] = x;
        mark(mark.kind(), x, trackY() - 2);
      }
    }
  }

  private void mark(ScrubberMarks.Kind kind, double x, double bottom) {
    var size = 0.42 * em;
    var top = bottom - 2 * size;
    pen.setLineWidth(1.6);
    switch (kind) {
      case OPERATION -> {
        pen.setFill(color(colors.accent()));
        pen.fillRect(x - 1, bottom - 1.4 * size, 2, 1.4 * size);
      }
      case CUT -> {
        pen.setStroke(color(colors.cutText()));
        pen.strokeLine(x - 2.6, bottom, x + 0.4, top);
        pen.strokeLine(x + 0.8, bottom, x + 3.8, top);
      }
      case HEAL -> {
        pen.setStroke(color(colors.ink()));
        pen.strokeOval(x - size, top, 2 * size, 2 * size);
      }
      case CLOCK -> {
        pen.setStroke(color(colors.accent()));
        pen.strokeOval(x - size, top, 2 * size, 2 * size);
        pen.strokePolyline(
            new double[] {x, x, x + 0.7 * size}, new double[] {top, top + size, top + size}, 3);
      }
      case CRASH -> {
        pen.setStroke(color(colors.cutText()));
        pen.strokeLine(x - size, top, x + size, bottom);
        pen.strokeLine(x - size, bottom, x + size, top);
      }
      case RESTART -> {
        pen.setFill(color(colors.ink()));
        pen.fillPolygon(
            new double[] {x - size, x + size, x}, new double[] {bottom, bottom, top}, 3);
      }
    }
  }

  void flags(List<Bookmark> bookmarks, LongUnaryOperator when) {
    pen.setTextAlign(TextAlignment.LEFT);
    pen.setTextBaseline(VPos.TOP);
    var taken = 0.0;
    for (var index = 0; index < bookmarks.size(); index++) {
      var mark = bookmarks.get(index);
      var x = Math.rint(axis.x(when.applyAsLong(mark.position())));
      var next =
          index + 1 < bookmarks.size()
              ? axis.x(when.applyAsLong(bookmarks.get(index + 1).position()))
              : axis.left() + axis.width();
      pen.setFill(color(colors.ink()));
      pen.fillRect(x - 0.75, 0, 1.5, trackY() + TRACK);
      pen.fillPolygon(
          new double[] {x, x + 0.65 * em, x}, new double[] {0, 0.33 * em, 0.66 * em}, 3);
      var right = Math.min(MAX_NAME_EMS * em, next - x - 1.2 * em);
      var left = Math.min(MAX_NAME_EMS * em, x - taken - 0.6 * em);
      // Put the name right of its flag, unless it fits better on the left.
      var isBefore = width(mark.name()) > right && left > right;
      var letters = (int) ((isBefore ? left : right) / (0.56 * em));
      if (letters >= 2) {
        var name = mark.name();
        var text = name.length() <= letters ? name : name.substring(0, letters - 1) + "…";
        var begin = isBefore ? x - width(text) - 0.3 * em : x + 0.85 * em;
        pen.setFill(color(colors.diagramBackground()).deriveColor(0, 1, 1, 0.85));
        pen.fillRect(begin - 0.1 * em, 0, width(text) + 0.2 * em, 0.98 * em);
        pen.setFill(color(colors.ink()));
        var lines = TextLines.of(text, pen.getFont());
        for (var line : lines.lines()) {
          lines.draw(line, (piece, offset) -> pen.fillText(piece, begin + offset, -0.1 * em));
        }
        taken = Math.max(x, begin + width(text));
      } else {
        taken = x;
      }
    }
  }

  private double width(String text) {
    return TextLines.width(text, pen.getFont());
  }

  /// Draws the time labels. `origin` is the epoch time in milliseconds that is shown as 0:00.
  void labels(long origin, LongFunction<String> text) {
    pen.setTextBaseline(VPos.TOP);
    pen.setTextAlign(TextAlignment.CENTER);
    var step = axis.labelStep(3.2 * em);
    var first = origin + Math.ceilDiv(axis.fromMillis() - origin, step) * step;
    var y = trackY() + TRACK + 0.28 * em;
    for (var at = first; at <= axis.toMillis(); at += step) {
      var x = axis.x(at);
      pen.setFill(color(colors.muted()));
      pen.fillRect(Math.rint(x), trackY() + TRACK, 1, 0.25 * em);
      if (x < axis.left() + axis.width() - em) {
        pen.fillText(text.apply(at), Math.max(x, axis.left() + 0.9 * em), y);
      }
    }
  }

  void playhead(long shownMillis, boolean isLive) {
    var x = Math.rint(axis.x(shownMillis));
    var radius = 0.5 * em;
    pen.setFill(color(isLive ? colors.muted() : colors.ink()));
    pen.fillRect(x - 1, 0, 2, trackY());
    pen.setStroke(color(colors.diagramBackground()));
    pen.setLineWidth(2);
    pen.fillOval(x - radius, trackY() + TRACK / 2 - radius, 2 * radius, 2 * radius);
    pen.strokeOval(x - radius, trackY() + TRACK / 2 - radius, 2 * radius, 2 * radius);
  }

  void focus(double width, double height) {
    pen.setStroke(color(colors.accent()));
    pen.setLineWidth(2);
    pen.strokeRoundRect(2, 1, width - 4, height - 2, 8, 8);
  }
}
