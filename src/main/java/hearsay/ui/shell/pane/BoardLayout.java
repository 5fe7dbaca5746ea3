package hearsay.ui.shell.pane;

import hearsay.ui.graph.geometry.Box;

/// Where a story's board stands, and what it leaves of the stage.
///
/// @param board the board with its padding
record BoardLayout(Box stage, Box board, double fontSize) {
  /// The distance between two lines, and the board's padding, in font sizes.
  static final double LINE = 1.4;

  static final double PADDING = 0.8;

  /// The largest font beside a cluster and without one, and the margin, in ems of the message bar.
  private static final double LARGEST_EM = 1.3;

  private static final double LARGEST_ALONE_EM = 2;
  private static final double MARGIN_EM = 0.6;

  /// The most that a board takes of the stage's width, or of its height.
  private static final double WIDTH_SHARE = 0.36;

  private static final double HEIGHT_SHARE = 0.3;

  /// Puts the board at the side of the stage or, if its text is larger there, below it.
  ///
  /// @param textWidth that of the longest line, in font sizes
  static BoardLayout of(Box area, double textWidth, int rows, boolean isAlone, double em) {
    double wide = textWidth + 2 * PADDING;
    double high = rows * LINE + 2 * PADDING;
    double margin = Math.rint(MARGIN_EM * em);
    double width = area.width() - 2 * margin;
    double height = area.height() - 2 * margin;
    if (isAlone) {
      double size = size(LARGEST_ALONE_EM * em, width / wide, height / high);
      return new BoardLayout(area, centred(area, wide * size, high * size), size);
    }
    double beside = size(LARGEST_EM * em, WIDTH_SHARE * width / wide, height / high);
    double below = size(LARGEST_EM * em, width / wide, HEIGHT_SHARE * height / high);
    if (beside >= below) {
      double left = Math.floor(width + margin - wide * beside);
      return new BoardLayout(
          new Box(0, 0, left, area.height()),
          centred(new Box(left, 0, wide * beside, area.height()), wide * beside, high * beside),
          beside);
    }
    double top = Math.floor(height + margin - high * below);
    return new BoardLayout(
        new Box(0, 0, area.width(), top),
        centred(new Box(0, top, area.width(), high * below), wide * below, high * below),
        below);
  }

  private static double size(double largest, double byWidth, double byHeight) {
    return Math.max(1, Math.floor(Math.min(largest, Math.min(byWidth, byHeight))));
  }

  private static Box centred(Box area, double width, double height) {
    return new Box(
        Math.rint(area.x() + (area.width() - width) / 2),
        Math.rint(area.y() + (area.height() - height) / 2),
        Math.rint(width),
        Math.rint(height));
  }
}
