package hearsay.ui.spacetime.layout;

import static hearsay.base.contract.Contract.require;

import hearsay.journal.spacetime.Axis;

/// The visible range of the axis. While `isFollowing` is set, the right edge tracks the displayed
/// time.
public record Viewport(Axis axis, double from, double span, boolean isFollowing) {
  /// The margin to the right of the cursor, as a fraction of the span.
  static final double LEAD = 0.03;

  /// The smallest span on a time axis, in nanoseconds.
  private static final double SMALLEST_TIME = 1_000;

  private static final double SMALLEST_ORDER = 2;

  /// The maximum span. On a time axis, the value is about 100 days in nanoseconds. On the
  /// event-order axis, it exceeds the number of events in any journal.
  private static final double LARGEST = 9e15;

  public Viewport {
    require(span > 0, "the span must be positive");
  }

  public double to() {
    return from + span;
  }

  /// Multiplies the span by `factor`. The point `around`, which ranges from 0 (left edge) to 1
  /// (right edge), stays in place. If `isFollowing` is set, the time cursor stays in place instead.
  public Viewport zoomed(double factor, double around) {
    var smallest = axis == Axis.ORDER ? SMALLEST_ORDER : SMALLEST_TIME;
    var longer = Math.clamp(span * factor, smallest, LARGEST);
    var still = isFollowing ? 1 - LEAD : around;
    return new Viewport(axis, from + (span - longer) * still, longer, isFollowing);
  }

  /// Shrinks and moves this viewport to fit inside the viewport `all`.
  public Viewport within(Viewport all) {
    var shorter = Math.min(span, all.span);
    var left = Math.max(all.from, Math.min(from, all.to() - shorter));
    return new Viewport(axis, left, shorter, isFollowing);
  }

  /// Pans by a fraction of the span and stops following the displayed time.
  public Viewport panned(double part) {
    return new Viewport(axis, from + part * span, span, false);
  }

  public Viewport fitted(double first, double last) {
    var smallest = axis == Axis.ORDER ? SMALLEST_ORDER : SMALLEST_TIME;
    var length = Math.max(last - first, smallest);
    return new Viewport(axis, first - LEAD * length, length * (1 + 2 * LEAD), false);
  }

  public Viewport following(boolean follows) {
    return new Viewport(axis, from, span, follows);
  }

  /// Returns a viewport with the coordinate `moment` near its right edge. The viewport never
  /// scrolls further left than is needed to show the coordinate `first`.
  public Viewport at(double moment, double first) {
    var left = Math.max(moment - span * (1 - LEAD), first - LEAD * span);
    return new Viewport(axis, left, span, isFollowing);
  }

  /// Moves this viewport so that it leaves as little empty room as possible before the coordinate
  /// `first` and after the coordinate `last`.
  public Viewport between(double first, double last) {
    var left = Math.clamp(from, first - LEAD * span, at(last, first).from);
    return new Viewport(axis, left, span, isFollowing);
  }

  public Viewport showing(double place) {
    if (place >= from + LEAD * span && place <= to() - LEAD * span) {
      return this;
    }
    return new Viewport(axis, place - span / 2, span, isFollowing);
  }

  /// Aligns the left edge to a whole pixel, so that a scrolling diagram does not shimmer.
  public Viewport snapped(double pixels) {
    var pixel = span / Math.max(1, pixels);
    return new Viewport(axis, Math.floor(from / pixel) * pixel, span, isFollowing);
  }
}
