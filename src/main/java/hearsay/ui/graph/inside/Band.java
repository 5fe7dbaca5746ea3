package hearsay.ui.graph.inside;

import hearsay.ui.graph.geometry.Box;
import hearsay.ui.model.presentation.InsideSubject;

/// The places of the panels at the top of the *Inside* stage. One that is not shown has no width.
///
/// @param rest what remains of the stage for the cards
public record Band(Box bytes, Box server, Box rest) {
  // In em.
  private static final double HEIGHT = 7.4;
  private static final double GAP = 0.55;

  /// The most of the stage's height that one row of panels takes, and the server of its width.
  private static final double MAX_HEIGHT_SHARE = 0.25;

  private static final double SERVER_SHARE = 0.35;

  /// The panel that is the subject of a scene is at least this much higher.
  private static final double SUBJECT_SCALE = 1.2;

  /// The height that such a panel leaves for the cards, and its own greatest, as shares of the
  /// stage's width. So the panel gives way when a question takes room, and the cards stay still.
  private static final double CARDS_OF_WIDTH = 0.26;

  private static final double SUBJECT_OF_WIDTH = 0.32;

  /// The least height that it leaves for the cards, in em.
  private static final double CARDS_HEIGHT = 18;

  /// Puts the subject's panels side by side or, on an upright stage, one above the other.
  ///
  /// @param clusterHasServer whether there is a discovery server to show
  /// @param em the font size of other text on the stage
  public static Band of(Box stage, InsideSubject subject, boolean clusterHasServer, double em) {
    boolean hasBytes = subject.hasBytes();
    boolean hasServer = subject.hasServer() && clusterHasServer;
    var none = new Box(stage.x(), stage.y(), 0, 0);
    if (!hasBytes && !hasServer) {
      return new Band(none, none, stage);
    }
    double gap = Math.rint(Math.min(GAP * em, 0.02 * Math.min(stage.width(), stage.height())));
    boolean isStacked = hasBytes && hasServer && stage.width() < stage.height();
    double share = isStacked ? 0.6 * MAX_HEIGHT_SHARE : MAX_HEIGHT_SHARE;
    double usual = Math.min(HEIGHT * em, share * stage.height());
    double cards = Math.rint(Math.max(CARDS_OF_WIDTH * stage.width(), CARDS_HEIGHT * em));
    double spare = Math.min(stage.height() - gap - cards, SUBJECT_OF_WIDTH * stage.width());
    double height =
        Math.floor(subject == InsideSubject.ALL ? usual : Math.max(SUBJECT_SCALE * usual, spare));
    var row = new Box(stage.x() + gap, stage.y() + gap, stage.width() - 2 * gap, height);
    var last = isStacked ? row.moved(0, height + gap) : row;
    var rest = new Box(stage.x(), last.bottom(), stage.width(), stage.bottom() - last.bottom());
    if (isStacked || !hasBytes || !hasServer) {
      return new Band(hasBytes ? row : none, hasServer ? last : none, rest);
    }
    double serverWidth = Math.floor(SERVER_SHARE * row.width());
    return new Band(
        new Box(row.x(), row.y(), row.width() - serverWidth - gap, height),
        new Box(row.right() - serverWidth, row.y(), serverWidth, height),
        rest);
  }
}
