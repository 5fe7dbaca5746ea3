package hearsay.ui.graph.inside;

import hearsay.ui.graph.geometry.Box;

/// The places of the two panels at the top of the *Inside* stage.
///
/// @param server has no width if the cluster has no discovery server
/// @param rest what remains of the stage for the cards
public record Band(Box bytes, Box server, Box rest) {
  // In em.
  private static final double HEIGHT = 7.4;
  private static final double GAP = 0.55;

  /// The most of the stage's height that one row of panels takes, and the server of its width.
  private static final double MAX_HEIGHT_SHARE = 0.25;

  private static final double SERVER_SHARE = 0.33;

  /// Puts the panels side by side or, on an upright stage, one above the other.
  ///
  /// @param em the font size of other text on the stage
  public static Band of(Box stage, boolean hasServer, double em) {
    double gap = Math.rint(Math.min(GAP * em, 0.02 * Math.min(stage.width(), stage.height())));
    double width = stage.width() - 2 * gap;
    boolean isStacked = hasServer && stage.width() < stage.height();
    double share = isStacked ? 0.6 * MAX_HEIGHT_SHARE : MAX_HEIGHT_SHARE;
    double height = Math.floor(Math.min(HEIGHT * em, share * stage.height()));
    double serverWidth = !hasServer ? 0 : isStacked ? width : Math.floor(SERVER_SHARE * width);
    double bytesWidth = !hasServer || isStacked ? width : width - serverWidth - gap;
    var bytes = new Box(stage.x() + gap, stage.y() + gap, bytesWidth, height);
    double serverY = isStacked ? bytes.bottom() + gap : bytes.y();
    var server = new Box(stage.right() - gap - serverWidth, serverY, serverWidth, height);
    double top = server.bottom();
    return new Band(bytes, server, new Box(stage.x(), top, stage.width(), stage.bottom() - top));
  }
}
