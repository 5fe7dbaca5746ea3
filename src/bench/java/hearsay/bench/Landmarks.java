package hearsay.bench;

import hearsay.ui.draw.Palette;
import java.awt.Point;
import java.util.Comparator;
import java.util.Optional;
import java.util.function.Predicate;
import java.util.stream.IntStream;
import java.util.stream.Stream;

/// Finds controls in a picture of the light window on a black screen. It goes by their looks, so
/// that it also serves a build with another layout or other labels.
record Landmarks(Picture picture) {
  private static final Palette LIGHT = Palette.of(false);

  /// The difference in brightness, of 255, at which a mark stands out from its ground.
  private static final int CONTRAST = 60;

  /// The shortest and longest arm of a button's +, in pixels.
  private static final int MIN_ARM = 4;

  private static final int MAX_ARM = 24;

  /// How far from a node's upper left corner its + may be, in pixels.
  private static final int CARD_SIZE = 240;

  /// The background that a link must have on both sides, and around its ends, in pixels.
  private static final int CLEARANCE = 6;

  /// Whether the stage has been drawn.
  boolean hasStage() {
    return stage().findAny().isPresent();
  }

  /// The first word of the window's first line.
  Optional<Point> firstMenu() {
    return firstInkOfLine(0);
  }

  /// The first label of the window's second line.
  Optional<Point> firstToolbarButton() {
    return firstInkOfLine(1);
  }

  private Optional<Point> firstInkOfLine(int line) {
    int left =
        IntStream.range(0, picture.width())
            .filter(x -> picture.at(x, picture.height() / 2) != 0)
            .findFirst()
            .orElse(0);
    Predicate<Point> isInk = it -> brightness(it.x, it.y) < 128 && picture.at(left, it.y) != 0;
    int right = left + picture.width() / 8;
    var inkedRows =
        IntStream.range(0, picture.height())
            .filter(y -> area(left + CLEARANCE, y, right, y + 1).anyMatch(isInk))
            .toArray();
    return IntStream.range(0, inkedRows.length)
        .filter(i -> i == 0 || inkedRows[i] > inkedRows[i - 1] + CLEARANCE)
        .skip(line)
        .map(i -> inkedRows[i])
        .boxed()
        .findFirst()
        .flatMap(top ->
            area(left + CLEARANCE, top + CLEARANCE, right, top + 2 * CLEARANCE)
                .filter(isInk)
                .min(Comparator.comparingInt(it -> it.x)));
  }

  /// A point on the face of the topmost node, near its edge.
  Optional<Point> node() {
    return stage()
        .filter(it ->
            area(it.x - 1, it.y - 1, it.x + 2, it.y + 2)
                .allMatch(near -> picture.has(near.x, near.y, LIGHT.surface())))
        .findFirst()
        .map(it -> new Point(it.x, it.y + 2));
  }

  /// The largest + near a [#node].
  Optional<Point> plusOf(Point node) {
    return area(node.x - CARD_SIZE / 4, node.y, node.x + CARD_SIZE, node.y + CARD_SIZE / 2)
        .filter(it -> plusArm(it.x, it.y) > 0)
        .max(Comparator.comparingInt(it -> plusArm(it.x, it.y)));
  }

  /// The length of the four equal arms of a + around this pixel, or 0.
  private int plusArm(int x, int y) {
    var arms =
        IntStream.of(arm(x, y, 1, 0), arm(x, y, -1, 0), arm(x, y, 0, 1), arm(x, y, 0, -1))
            .summaryStatistics();
    int arm = arms.getMin();
    int corner = arm * 2 / 3;
    boolean isPlus =
        arm >= MIN_ARM
            && arms.getMax() < Math.min(MAX_ARM, arm + 2)
            && IntStream.of(-corner, corner)
                .allMatch(dx -> differs(x, y, dx, corner) && differs(x, y, dx, -corner));
    return isPlus ? arm : 0;
  }

  private int arm(int x, int y, int dx, int dy) {
    int length = 1;
    while (length < MAX_ARM && !differs(x, y, length * dx, length * dy)) {
      length++;
    }
    return length;
  }

  private boolean differs(int x, int y, int dx, int dy) {
    return Math.abs(brightness(x, y) - brightness(x + dx, y + dy)) > CONTRAST;
  }

  /// A point on a slanted link that is clear of nodes and other links.
  Optional<Point> link() {
    return stage()
        .filter(it -> brightness(it.x, it.y) < brightness(LIGHT.background()) - CONTRAST / 4)
        .filter(it -> isBackground(it.x - CLEARANCE, it.y) && isBackground(it.x + CLEARANCE, it.y))
        .filter(it -> {
          int reach = 4 * CLEARANCE;
          return area(it.x - reach, it.y - reach, it.x + reach, it.y + reach)
              .noneMatch(near -> picture.has(near.x, near.y, LIGHT.surface()));
        })
        .findFirst();
  }

  /// The pixels from the first row that has the stage's background to the middle of the screen.
  private Stream<Point> stage() {
    int middle = picture.height() / 2;
    int top = IntStream.range(0, middle).filter(this::isStageRow).findFirst().orElse(middle);
    return area(0, top, picture.width(), middle);
  }

  private boolean isStageRow(int y) {
    return IntStream.range(0, picture.width()).filter(x -> isBackground(x, y)).count()
        > picture.width() / 2;
  }

  private boolean isBackground(int x, int y) {
    return picture.has(x, y, LIGHT.background());
  }

  private static Stream<Point> area(int left, int top, int right, int bottom) {
    int width = right - left;
    return IntStream.range(0, width * (bottom - top))
        .mapToObj(i -> new Point(left + i % width, top + i / width));
  }

  private int brightness(int x, int y) {
    return brightness(picture.at(x, y));
  }

  private static int brightness(int colour) {
    return (((colour >> 16) & 255) + ((colour >> 8) & 255) + (colour & 255)) / 3;
  }
}
