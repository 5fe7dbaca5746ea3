package hearsay.ui.spacetime.layout;

import hearsay.base.text.ShortNames;
import hearsay.base.text.Texts;
import hearsay.journal.spacetime.Interval;
import hearsay.journal.spacetime.NodeMark;
import hearsay.ui.draw.Surface.Anchor;
import hearsay.ui.draw.TextWidth;
import hearsay.ui.spacetime.layout.DiagramFrame.ArrowShape;
import hearsay.ui.spacetime.layout.DiagramFrame.Bracket;
import hearsay.ui.spacetime.layout.DiagramFrame.Emphasis;
import hearsay.ui.spacetime.layout.DiagramFrame.MarkShape;
import hearsay.ui.spacetime.layout.DiagramLabel.Role;
import java.util.ArrayList;
import java.util.List;
import java.util.function.ToDoubleFunction;
import java.util.function.UnaryOperator;
import org.jspecify.annotations.Nullable;

/// Greedy placement of the diagram's labels. Labels are added in order of importance, and a label
/// that would overlap an earlier one is dropped.
final class LabelLayout {
  private static final Texts TEXTS = Texts.of(LabelLayout.class);

  private static final int MAX_LABELS = 160;

  /// If more than this many updates are visible, updates get no labels. The limit applies only when
  /// the distance between the nodes' lines is less than the text height.
  private static final int MAX_CLOSE_OPERATIONS = 24;

  /// The y coordinate, in ems, of the baseline of the captions for pauses, partitions and
  /// bookmarks.
  private static final double CAPTION_EM = 0.9;

  /// The smallest readable font size, in ems.
  private static final double SMALLEST = 0.75;

  private static final double MARK_EM = 0.4;

  private final Plot plot;
  private final Lanes lanes;
  private final DiagramHighlight highlight;
  private final double cursorX;
  private final double em;

  /// The x coordinates of the two vertical lines of the measurement bracket.
  private final double[] legs = {Double.NaN, Double.NaN};

  private final List<DiagramLabel> placed = new ArrayList<>();

  /// Creates a layout that keeps labels clear of the time cursor. `cursorX` is NaN if the cursor is
  /// out of view.
  LabelLayout(Plot plot, Lanes lanes, DiagramHighlight highlight, double cursorX) {
    this.plot = plot;
    this.lanes = lanes;
    this.highlight = highlight;
    this.cursorX = cursorX;
    this.em = plot.em();
  }

  /// Returns the placed labels. Labels to the right of `dimFromX` are grey, except for time labels.
  List<DiagramLabel> placed(double dimFromX) {
    return placed.stream()
        .map(candidate ->
            candidate.x() > dimFromX && candidate.y() < plot.bottom()
                ? candidate.muted()
                : candidate)
        .toList();
  }

  private boolean tryPlace(
      double x, double y, Anchor anchor, String text, Role role, double size, boolean isBold) {
    return tryPlace(new DiagramLabel(x, y, anchor, text, role, size, isBold));
  }

  boolean tryPlace(DiagramLabel candidate) {
    return isFree(candidate) && placed.add(candidate);
  }

  /// Adds a label that may be cut off at the diagram's edge, unless it overlaps another.
  boolean tryPlaceCutOff(DiagramLabel candidate) {
    return placed.stream().noneMatch(candidate::overlaps) && placed.add(candidate);
  }

  boolean isFree(DiagramLabel candidate) {
    return candidate.width() > 0
        && candidate.left() + candidate.width() <= plot.width()
        && placed.stream().noneMatch(candidate::overlaps);
  }

  boolean isAtCursor(double x) {
    return Math.abs(x - cursorX) < 0.4 * em;
  }

  /// Adds a remark on the labels above the lines or else below them, as large as the room allows.
  void remark(String text) {
    for (var size = em; size >= 0.5 * em; size -= 0.125 * em) {
      for (var y : List.of(CAPTION_EM * em, plot.height() - 0.45 * em)) {
        for (var x = plot.right(); x - TextWidth.of(text, size) > 0; x -= 2 * em) {
          if (tryPlace(x, y, Anchor.END, text, Role.PLAIN, size, false)) {
            return;
          }
        }
      }
    }
  }

  /// Adds the node names. If the names do not all fit, only every nth row is labelled.
  void names(@Nullable String selected, UnaryOperator<String> titles, boolean mayShrink) {
    var names = new ShortNames(lanes.nodes().stream().map(titles).toList(), List.of());
    UnaryOperator<String> label = node -> names.in(titles.apply(node), plot.nameCharacters());
    var size = mayShrink ? Math.clamp(lanes.pitch(), SMALLEST * em, em) : em;
    if (selected != null && lanes.row(selected) >= 0) {
      name(lanes.row(selected), label, size, true);
    }
    var every = (int) Math.ceil(size / lanes.pitch() - 1e-9);
    for (var row = 0; row < lanes.nodes().size(); row += every) {
      name(row, label, size, false);
    }
  }

  private void name(int row, UnaryOperator<String> titles, double size, boolean isSelected) {
    var y = lanes.y(row);
    if (lanes.isVisible(row)) {
      tryPlace(
          0.9 * em,
          y + 0.36 * size,
          Anchor.START,
          titles.apply(lanes.nodes().get(row)),
          isSelected ? Role.ACCENT : Role.PLAIN,
          size,
          isSelected);
    }
  }

  void times(TimeScale scale, ToDoubleFunction<Tick> x) {
    var y = plot.height() - 0.45 * em;
    tryPlace(minorLabel(0.9 * em, y, Anchor.START, scale.origin()));
    for (var tick : scale.ticks()) {
      tryPlace(minorLabel(x.applyAsDouble(tick), y, Anchor.MIDDLE, tick.text()));
    }
  }

  private DiagramLabel minorLabel(double x, double y, Anchor anchor, String text) {
    return new DiagramLabel(x, y, anchor, text, Role.MUTED, 0.9 * em, false);
  }

  void bands(List<DiagramLayout.LabelledBand> bands) {
    for (var band : bands) {
      var isPartition = band.shape().kind() == Interval.Kind.PARTITION;
      var role = isPartition ? Role.PARTITION : Role.MUTED;
      var room = band.shape().x2() - band.shape().x1();
      var text = TextWidth.of(band.text(), em) < room ? band.text() : band.shortText();
      // Keep the label of a band at the right edge inside the diagram.
      var width = TextWidth.of(text, em);
      var x = Math.min(band.shape().x1() + 0.4 * em, plot.width() - width - 1);
      // Move right within the band until there is free space.
      while (!tryPlace(x, CAPTION_EM * em, Anchor.START, text, role, em, isPartition)
          && x + em + 0.75 * width < band.shape().x2()) {
        x += em;
      }
    }
  }

  void bracket(@Nullable Bracket bracket) {
    if (bracket == null) {
      return;
    }
    legs[0] = bracket.x1();
    legs[1] = bracket.x2();
    var middle = (Math.max(bracket.x1(), plot.left()) + Math.min(bracket.x2(), plot.right())) / 2;
    for (var text : bracket.labels()) {
      var half = TextWidth.of(text, em) / 2;
      var x = Math.max(half + 1, Math.min(middle, plot.width() - half - 1));
      if (tryPlace(x, CAPTION_EM * em, Anchor.MIDDLE, text, Role.PLAIN, em, true)) {
        return;
      }
    }
  }

  void gaps(List<DiagramLayout.Gap> gaps) {
    for (var gap : gaps) {
      var room = gap.shape().x2() - gap.shape().x1();
      var middle = (gap.shape().x1() + gap.shape().x2()) / 2;
      for (var text : List.of(TEXTS.get("silence", gap.text()), gap.text())) {
        var candidate = minorLabel(middle, CAPTION_EM * em, Anchor.MIDDLE, text);
        if (candidate.width() <= room + em && tryPlaceCutOff(candidate)) {
          break;
        }
      }
    }
  }

  void flags(List<DiagramLayout.Flag> flags) {
    for (var flag : flags) {
      var y = CAPTION_EM * em;
      var before =
          new DiagramLabel(flag.x() - 0.4 * em, y, Anchor.END, flag.text(), Role.PLAIN, em, true);
      if (!tryPlace(flag.x() + 0.9 * em, y, Anchor.START, flag.text(), Role.PLAIN, em, true)
          && before.left() >= 0) {
        tryPlace(before);
      }
    }
  }

  void densityCaption(@Nullable Density density) {
    if (density != null) {
      var text = TEXTS.get("density", density.frames());
      tryPlace(minorLabel(plot.right(), CAPTION_EM * em, Anchor.END, text));
    }
  }

  /// Labels the selected marker first, then the markers of updates and clocks, and finally those of
  /// node crashes and node starts.
  void marks(List<MarkShape> marks) {
    marks.stream().filter(MarkShape::isSelected).forEach(this::mark);
    var operations =
        marks.stream()
            .filter(shape -> isAction(shape.mark().kind()) && !shape.isSelected())
            .toList();
    if (lanes.pitch() >= SMALLEST * em || operations.size() <= MAX_CLOSE_OPERATIONS) {
      operations.forEach(this::mark);
    }
    // Nodes that start together share one label.
    var before = NodeMark.Kind.OPERATION;
    for (var shape : marks) {
      var kind = shape.mark().kind();
      if (!isAction(kind)
          && !shape.isSelected()
          && (kind != NodeMark.Kind.STARTED || kind != before)
          && !wouldCover(shape, marks)) {
        mark(shape);
      }
      before = kind;
    }
  }

  /// Whether the marker shows what the user did to a node's data or clock.
  private static boolean isAction(NodeMark.Kind kind) {
    return kind == NodeMark.Kind.OPERATION || kind == NodeMark.Kind.CLOCK_CHANGED;
  }

  private boolean wouldCover(MarkShape shape, List<MarkShape> marks) {
    var candidate = beside(shape, Role.MUTED);
    return marks.stream().anyMatch(other -> candidate.covers(other.x(), other.y(), MARK_EM * em));
  }

  private DiagramLabel beside(MarkShape shape, Role role) {
    var text = shape.mark().text();
    return new DiagramLabel(
        shape.x() + 0.45 * em, shape.y() - 0.5 * em, Anchor.START, text, role, 0.9 * em, false);
  }

  private void mark(MarkShape shape) {
    var kind = shape.mark().kind();
    // A node that starts at the left edge needs no "started" label.
    if (placed.size() >= MAX_LABELS
        || shape.emphasis() == Emphasis.FADED
        || (kind == NodeMark.Kind.STARTED && isAtEdge(shape))) {
      return;
    }
    var role = role(shape.mark());
    if (!isAction(kind)) {
      tryPlace(beside(shape, role));
      return;
    }
    var text = shape.mark().text();
    var above = shape.y() - 0.5 * em;
    var isCrossed = isAtCursor(shape.x());
    var isMeasured = Math.min(Math.abs(shape.x() - legs[0]), Math.abs(shape.x() - legs[1])) < 1;
    var end = isCrossed ? cursorX - 0.3 * em : shape.x() + (isMeasured ? -0.3 : 0.15) * em;
    if (shape.mark().note() != null // centre the annotations of imported traces
        && tryPlace(shape.x(), above, Anchor.MIDDLE, text, role, em, true)) {
      return;
    }
    // Try above left, above right, then below.
    if (!tryPlace(end, above, Anchor.END, text, role, em, true)
        && !tryPlace(shape.x() + 0.4 * em, above, Anchor.START, text, role, em, true)) {
      tryPlace(shape.x() - 0.5 * em, shape.y() + 1.2 * em, Anchor.END, text, role, em, true);
    }
  }

  static Role role(NodeMark mark) {
    return switch (mark.kind()) {
      case OPERATION, SEND, LOCAL, CLOCK_CHANGED -> Role.ACCENT;
      case READ_STARTED, CONFIRMED, BUFFERED, DELIVERED, RELEASED -> Role.PLAIN;
      case REFUSED, IN_DOUBT, UNCONFIRMED, CRASHED, FAILED, ERASED, GONE -> Role.CUT;
      case STARTED, REMOVED -> Role.MUTED;
    };
  }

  private boolean isAtEdge(MarkShape shape) {
    return shape.x() < plot.left() + 3 * em;
  }

  void hops(List<ArrowShape> arrows) {
    for (var shape : arrows) {
      var hop = highlight.hop(shape.arrow());
      if (hop > 0 && shape.hasEnd()) {
        tryPlace(
            shape.x2() + 0.5 * em,
            shape.y2() - 0.3 * em,
            Anchor.START,
            Integer.toString(hop),
            Role.ACCENT,
            Math.clamp(0.85 * lanes.pitch(), SMALLEST * em, em),
            true);
      }
    }
  }
}
