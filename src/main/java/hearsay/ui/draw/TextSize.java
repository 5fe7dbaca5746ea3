package hearsay.ui.draw;

import hearsay.ui.model.settings.Appearance;
import hearsay.ui.model.settings.DetailLevel;

/// The range of font sizes on cards, in pixels. Desk, lecture and projector use have separate
/// ranges.
public record TextSize(double smallest, double preferred, double largest) {
  private static final TextSize DESK = new TextSize(12, 13, 17);
  private static final TextSize LECTURE = new TextSize(16, 16, 34);
  private static final TextSize PROJECTOR = new TextSize(24, 24, 44);

  /// The smallest font size, in pixels, at which a node name is legible on a desktop monitor.
  private static final double SMALLEST_READABLE = 10;

  /// The minimum font size of node names in a lecture, as a fraction of the minimum for other text.
  private static final double NAME_FRACTION = 0.8;

  private static final double RESTRAINED_GROWTH = 1.4;

  /// The minimum font size, in pixels, for the name of a node that is drawn as a disc.
  public double smallestName() {
    return smallest < LECTURE.smallest
        ? Math.min(smallest, SMALLEST_READABLE)
        : NAME_FRACTION * smallest;
  }

  /// Whether the text is as large as a projector's, which zooming can also achieve.
  public boolean isForProjector() {
    return smallest >= PROJECTOR.smallest;
  }

  /// This range without its largest sizes, so that a few cards leave long links between them.
  public TextSize restrained() {
    var most = isForProjector() ? preferred : Math.min(largest, RESTRAINED_GROWTH * preferred);
    return new TextSize(smallest, preferred, most);
  }

  public static TextSize of(Appearance appearance) {
    return of(
        appearance.levelProperty().get(),
        appearance.projectorProperty().get(),
        appearance.scaleProperty().get());
  }

  /// The font sizes for a detail level, multiplied by the user's zoom (1 is normal).
  public static TextSize of(DetailLevel level, boolean isProjector, double zoom) {
    var size = isProjector ? PROJECTOR : level == DetailLevel.LECTURE ? LECTURE : DESK;
    return new TextSize(size.smallest * zoom, size.preferred * zoom, size.largest * zoom);
  }
}
