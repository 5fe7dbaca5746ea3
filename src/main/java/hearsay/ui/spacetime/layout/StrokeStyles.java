package hearsay.ui.spacetime.layout;

import hearsay.journal.snapshot.AuthorColours;
import hearsay.journal.spacetime.Arrow;
import hearsay.journal.spacetime.Interval;
import hearsay.ui.draw.Argb;
import hearsay.ui.draw.Palette;
import hearsay.ui.spacetime.layout.DiagramFrame.ArrowShape;
import hearsay.ui.spacetime.layout.DiagramFrame.Emphasis;
import hearsay.ui.spacetime.layout.DiagramFrame.EventShape;
import hearsay.ui.spacetime.layout.DiagramFrame.MarkShape;
import hearsay.ui.spacetime.layout.DiagramFrame.Rail;
import hearsay.ui.spacetime.layout.DiagramFrame.WaitShape;

/// The line styles of the diagram. Meaning never depends on colour alone. An arrow is thick if its
/// message changed the receiver's state, and is dashed and crossed out if its message was lost. The
/// causal future of the chosen event is also dashed.
public final class StrokeStyles {
  /// The number of arrow layers; layer 0 is on top.
  public static final int LAYERS = 4;

  private static final double FAINT = 0.22;

  /// The spacing of the nodes' lines, in pixels, below which arrowheads and dashes are omitted.
  private static final double DENSE_PITCH = 4;

  /// The spacing from which the lines are dark enough for a projector or a printer.
  private static final double WIDE_PITCH = 40;

  private final Palette colors;
  private final double scale;
  private final double pitch;
  private final boolean hasEvents;

  public StrokeStyles(DiagramFrame frame, Palette colors) {
    this.colors = colors;
    pitch = frame.lanes().pitch();
    scale = scale(frame.plot().em(), pitch);
    hasEvents = !frame.events().isEmpty();
  }

  /// Strokes grow with the font and get thinner when the lines are close together.
  private static double scale(double em, double pitch) {
    return Math.clamp(em / 12, 1, 2) * Math.clamp(Math.sqrt(pitch / 14), 0.55, 1);
  }

  public static int layer(ArrowShape arrow) {
    if (arrow.isSelected()) {
      return 0;
    }
    return switch (arrow.emphasis()) {
      case PAST, FUTURE, TRACED -> 1;
      case FADED -> 3;
      case PLAIN -> isProminent(arrow) ? 1 : 2;
    };
  }

  /// Whether the message changed its receiver's state, may still change that state, or was lost. A
  /// message with an unknown outcome is prominent if it carries an update. Quorum messages and
  /// those that the user delivers are too, except for a discarded duplicate.
  public static boolean isProminent(ArrowShape arrow) {
    return (arrow.arrow().isManual() && !arrow.arrow().isDiscarded())
        || switch (arrow.outcome()) {
          case CHANGED, BUFFERED, IN_FLIGHT, LOST -> true;
          case UNKNOWN -> arrow.arrow().carriesUpdate();
          case STALE, REDUNDANT, REFUSED -> arrow.arrow().isQuorum();
        };
  }

  public int color(ArrowShape arrow) {
    return switch (arrow.emphasis()) {
      case PAST, TRACED, FUTURE -> colors.ink();
      case FADED -> Argb.faded(plain(arrow), arrow.isSelected() ? 1 : FAINT);
      case PLAIN -> plain(arrow);
    };
  }

  private int plain(ArrowShape arrow) {
    if (arrow.outcome() == Arrow.Outcome.LOST) {
      return colors.cut();
    }
    if (!isProminent(arrow)) {
      return redundantColor();
    }
    if (arrow.arrow().isQuorumReply()) {
      return colors.good();
    }
    var origin = arrow.arrow().isManual() ? arrow.arrow().link().from() : arrow.arrow().origin();
    return origin == null ? colors.ink() : nodeColor(origin);
  }

  public int nodeColor(String node) {
    return colors.node(AuthorColours.usual(node));
  }

  public double thickness(ArrowShape arrow) {
    var plain = isProminent(arrow) ? 1.6 : 1;
    var isLit =
        switch (arrow.emphasis()) {
          case PAST, FUTURE, TRACED -> true;
          case PLAIN, FADED -> arrow.isSelected();
        };
    return (isLit ? 2.4 : plain) * scale;
  }

  /// Returns the dash length in pixels, or 0 for a solid line.
  public double dash(ArrowShape arrow) {
    if (arrow.emphasis() == Emphasis.FUTURE) {
      return 6 * scale;
    }
    return switch (arrow.outcome()) {
      case LOST -> 3.2 * scale;
      case CHANGED, BUFFERED, REDUNDANT, REFUSED, IN_FLIGHT, STALE, UNKNOWN -> 0;
    };
  }

  /// Returns half the width of the mark at an arrow's tip, or 0 if the nodes' lines are too close
  /// together.
  public double radius(ArrowShape arrow) {
    return pitch < DENSE_PITCH
        ? 0
        : Math.min(3.3 * scale, 0.36 * pitch) * (isProminent(arrow) ? 1 : 0.8);
  }

  public double markRadius() {
    return Math.max(1.6, 4 * scale);
  }

  static double markRadius(double em, double pitch) {
    return Math.max(1.6, 4 * scale(em, pitch));
  }

  /// Returns the radius of a send or receive, or 0 if they are not drawn.
  public double eventRadius() {
    return hasEvents ? 0.72 * markRadius() : 0;
  }

  public int color(EventShape shape) {
    var isFaded = shape.emphasis() == Emphasis.FADED && !shape.isSelected();
    return Argb.faded(nodeColor(shape.event().node()), isFaded ? 2 * FAINT : 1);
  }

  public int color(MarkShape shape) {
    var plain =
        switch (shape.mark().kind()) {
          case OPERATION, SEND, LOCAL, READ_STARTED, CLOCK_CHANGED ->
              nodeColor(shape.mark().node());
          case BUFFERED, DELIVERED, RELEASED ->
              nodeColor(shape.mark().requireStep().operation().author().name());
          case CONFIRMED -> colors.good();
          case REFUSED, IN_DOUBT, UNCONFIRMED, CRASHED, FAILED, ERASED, GONE -> colors.cut();
          case STARTED, REMOVED -> colors.muted();
        };
    return shape.emphasis() == Emphasis.FADED && !shape.isSelected()
        ? Argb.faded(plain, 2 * FAINT)
        : plain;
  }

  public int color(WaitShape shape) {
    return Argb.faded(nodeColor(shape.author()), shape.emphasis() == Emphasis.FADED ? FAINT : 1);
  }

  /// Returns the radius of the marker at which an operation enters or leaves a buffer.
  public double bufferRadius() {
    return 1.4 * markRadius();
  }

  public double railThickness(Rail rail) {
    return switch (rail.emphasis()) {
      case PAST, FUTURE, TRACED -> Math.min(3 * scale, Math.max(1, 0.4 * pitch));
      case PLAIN, FADED -> pitch < 3 ? 0.5 : Math.max(1, 1.3 * scale);
    };
  }

  public int railColor(Rail rail) {
    // Fade dense lines, so that they do not hide the arrows.
    var strength = pitch < DENSE_PITCH ? 0.45 : 1;
    return switch (rail.emphasis()) {
      case PAST, TRACED, FUTURE -> Argb.faded(colors.ink(), strength);
      case FADED -> Argb.faded(colors.line(), 0.6 * strength);
      case PLAIN ->
          rail.kind() == Interval.Kind.CRASHED
              ? colors.muted()
              : Argb.faded(pitch < WIDE_PITCH ? colors.line() : colors.link(), strength);
    };
  }

  /// Returns the length of each dash and gap in pixels, or 0 for a solid line.
  public double railDash(Rail rail) {
    if (rail.emphasis() == Emphasis.FUTURE && pitch >= DENSE_PITCH) {
      return 7 * scale;
    }
    return switch (rail.kind()) {
      case CRASHED -> 2.5;
      case EXTERNAL -> 7;
      case RUNNING, PAUSE, PARTITION -> 0;
    };
  }

  public int redundantColor() {
    return Argb.faded(colors.muted(), 0.7);
  }

  public int partitionEdge() {
    return colors.muted();
  }
}
