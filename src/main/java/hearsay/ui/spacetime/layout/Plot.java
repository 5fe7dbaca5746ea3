package hearsay.ui.spacetime.layout;

/// The size of the diagram, its font size `em` and the bounds of its plot area, in pixels. The
/// margins hold node names (left), captions (top) and times (bottom).
public record Plot(
    double width,
    double height,
    double em,
    double left,
    double top,
    double right,
    double bottom,
    Spacing spacing) {
  private static final int MAX_NAME = 16;

  static final double CAPTION_EM = 2;
  static final double TIMES_EM = 1.75;
  private static final double RIGHT_EM = 0.8;

  static Plot of(double width, double height, double em, int longestName) {
    var names = (margins(longestName) - RIGHT_EM) * em;
    var left = Math.min(names, width / 3);
    var right = Math.max(left + 1, width - RIGHT_EM * em);
    var top = Math.min(CAPTION_EM * em, height / 3);
    return new Plot(
        width,
        height,
        em,
        left,
        top,
        right,
        Math.max(top + 1, height - TIMES_EM * em),
        Spacing.EVEN);
  }

  /// Returns how many characters of a name the left margin has room for.
  int nameCharacters() {
    return (int) Math.round((left / em - 1.7) / 0.6);
  }

  /// Returns the width of the left and right margins together, in ems.
  static double margins(int longestName) {
    return Math.clamp(longestName, 2, MAX_NAME) * 0.6 + 1.7 + RIGHT_EM;
  }

  Plot spaced(Spacing by) {
    return new Plot(width, height, em, left, top, right, bottom, by);
  }

  Plot below(double y) {
    return new Plot(width, height, em, left, Math.min(y, bottom), right, bottom, spacing);
  }

  public double span() {
    return right - left;
  }

  public double x(Viewport viewport, double at) {
    return left + (spacing.at(at) - spacing.at(viewport.from())) / spacing.ems(viewport) * span();
  }
}
