package hearsay.ui.spacetime.layout;

/// The size of the diagram, its font size `em` and the bounds of its plot area, in pixels. The
/// margins hold node names (left), captions (top) and times (bottom).
public record Plot(
    double width, double height, double em, double left, double top, double right, double bottom) {
  static final int MAX_NAME = 16;

  private static final double CAPTION_EM = 2;
  private static final double TIMES_EM = 1.75;

  static Plot of(double width, double height, double em, int longestName) {
    var names = (Math.min(MAX_NAME, Math.max(2, longestName)) * 0.6 + 1.7) * em;
    var left = Math.min(names, width / 3);
    var right = Math.max(left + 1, width - 0.8 * em);
    var top = Math.min(CAPTION_EM * em, height / 3);
    return new Plot(width, height, em, left, top, right, Math.max(top + 1, height - TIMES_EM * em));
  }

  Plot below(double y) {
    return new Plot(width, height, em, left, Math.min(y, bottom), right, bottom);
  }

  public double span() {
    return right - left;
  }

  double x(Viewport viewport, double at) {
    return left + (at - viewport.from()) / viewport.span() * span();
  }
}
