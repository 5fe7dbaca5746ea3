package hearsay.ui.draw;

import hearsay.ui.model.settings.Appearance;
import hearsay.ui.model.settings.DetailLevel;

/// The font sizes on the stage, in pixels. Desk, lecture and projector use have separate sizes.
public record TextSize(double smallest, double preferred, Cards cards) {
  private static final TextSize DESK = new TextSize(12, 13, new Cards(12, 13, false));
  private static final TextSize LECTURE = new TextSize(16, 16, new Cards(16, 24, false));
  private static final double PROJECTOR = 24;

  /// The font sizes of cards, which may also be larger.
  ///
  /// @param smallest the size below which cards become tiny
  /// @param preferred the size for which cards give up their padding
  /// @param isProjector whether cards may take more of the stage
  public record Cards(double smallest, double preferred, boolean isProjector) {
    /// The smallest font size at which a node name is legible on a desktop monitor.
    private static final double SMALLEST_READABLE = 10;

    /// The minimum font size of names in a lecture, as a fraction of the minimum for other text.
    private static final double NAME_FRACTION = 0.8;

    /// The minimum font size for the name of a node that is drawn as a tiny card.
    public double smallestName() {
      return smallest < LECTURE.smallest
          ? Math.min(smallest, SMALLEST_READABLE)
          : NAME_FRACTION * smallest;
    }
  }

  /// The font size of the legend and of side labels. On a projector, they grow less than other text
  /// and leave the room to the cards.
  public double notes() {
    return (smallest + cards.smallest) / 2;
  }

  public static TextSize of(Appearance appearance) {
    return of(
        appearance.levelProperty().get(),
        appearance.projectorProperty().get(),
        appearance.scaleProperty().get());
  }

  /// The font sizes for a detail level, multiplied by the user's zoom (1 is normal).
  public static TextSize of(DetailLevel level, boolean isProjector, double zoom) {
    var size = level == DetailLevel.LECTURE ? LECTURE : DESK;
    return new TextSize(
        zoom * (isProjector ? PROJECTOR : size.smallest),
        zoom * (isProjector ? PROJECTOR : size.preferred),
        new Cards(zoom * size.cards.smallest, zoom * size.cards.preferred, isProjector));
  }
}
