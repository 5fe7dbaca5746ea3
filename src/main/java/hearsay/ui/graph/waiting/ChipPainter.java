package hearsay.ui.graph.waiting;

import hearsay.ui.draw.Palette;
import hearsay.ui.draw.Surface;
import hearsay.ui.draw.TextWidth;
import hearsay.ui.graph.flight.BadgePainter;
import hearsay.ui.graph.flight.MessageContent;
import hearsay.ui.graph.geometry.Box;
import hearsay.ui.graph.geometry.Point;
import hearsay.ui.graph.geometry.Route;
import hearsay.ui.graph.geometry.Segment;

/// Draws a waiting message in its sender's colour: its name, an arrowhead toward the receiver and,
/// unless it is compact, the badge of a moving message. Constants are in ems.
final class ChipPainter {
  private static final double TITLE_HEIGHT = 1.35;
  private static final double CHARACTER_WIDTH = 0.62;
  private static final double NAME_PADDING = 0.5;
  private static final double PADDING = 0.15;
  private static final double CORNER = 0.65;
  private static final double ARROW = 0.6;
  private static final double MARGIN = 0.12;
  private static final double COUNT_SIZE = 0.75;
  private static final double LONG_RATIO = 4.5;

  private static final double SMALLEST_COUNT_PIXELS = 11;

  private ChipPainter() {}

  static Box compactSize(String name, double em) {
    // A title with a type has many narrow characters.
    var ems =
        name.contains(Chip.SEPARATOR) ? TextWidth.of(name, 1) : CHARACTER_WIDTH * name.length();
    return new Box(0, 0, em * (ems + 2 * NAME_PADDING), TITLE_HEIGHT * em);
  }

  static Box size(String name, MessageContent content, double em) {
    var title = compactSize(name, em);
    if (content.cells().isEmpty()) {
      return title;
    }
    var badge = new BadgePainter(Palette.of(false), em).bounds(content, new Point(0, 0));
    var width = Math.max(title.width(), badge.width() + 2 * PADDING * em);
    return new Box(0, 0, width, title.height() + badge.height() + PADDING * em);
  }

  /// The bounds of a message of the given size with its arrowhead and a margin.
  static Box footprint(Box size, Point center, Route link, double em) {
    var box = Box.around(center, size.width(), size.height());
    var tip = arrow(box, link, em).end();
    var x = Math.min(box.x(), tip.x());
    var y = Math.min(box.y(), tip.y());
    return new Box(x, y, Math.max(box.right(), tip.x()) - x, Math.max(box.bottom(), tip.y()) - y)
        .grown(MARGIN * em);
  }

  /// The axis of the arrowhead. It starts inside the box, so that the two form one shape.
  private static Segment arrow(Box box, Route route, double em) {
    var center = box.center();
    // On an arc, a slanted arrowhead would leave a long box at its corner.
    var isLong = box.width() > LONG_RATIO * box.height();
    var link = isLong ? new Segment(route.start(), route.end()) : route.headingNear(center);
    var length = Math.max(1e-9, link.length());
    var dx = (link.end().x() - link.start().x()) / length;
    var dy = (link.end().y() - link.start().y()) / length;
    var far = box.width() + box.height();
    var edge = box.exitToward(new Point(center.x() + far * dx, center.y() + far * dy));
    var tip = new Point(edge.x() + ARROW * em * dx, edge.y() + ARROW * em * dy);
    return new Segment(edge.toward(tip, -0.6), tip);
  }

  /// The bounds of the count of the messages behind a chip. It keeps off the link.
  static Box countBounds(Chip chip) {
    var em = countEm(chip);
    var size = compactSize(chip.count(), em);
    var box = chip.box();
    var link = chip.link().headingNear(chip.center());
    var isSteep =
        Math.abs(link.end().y() - link.start().y()) > Math.abs(link.end().x() - link.start().x());
    var center =
        isSteep
            ? new Point(box.right() + size.width() / 2 - 0.3 * em, box.center().y())
            : new Point(box.center().x(), box.y() - 0.35 * size.height());
    return Box.around(center, size.width(), size.height());
  }

  private static double countEm(Chip chip) {
    return Math.max(SMALLEST_COUNT_PIXELS, COUNT_SIZE * chip.em());
  }

  static void paintCount(Surface surface, Palette palette, Chip chip) {
    var em = Math.rint(countEm(chip));
    var box = countBounds(chip).snapped();
    box.draw(surface, CORNER * em, 0, palette.surface());
    box.draw(surface, CORNER * em, 2, palette.node(chip.colour()));
    title(surface, chip.count(), box, em, palette.ink());
  }

  /// Ties a message that stands beside its link to that link.
  static void paintTether(Surface surface, Palette palette, Chip chip) {
    var center = chip.center();
    var foot = chip.link().at(Math.clamp(chip.link().nearestFraction(center), 0.15, 0.85));
    if (!chip.link().crosses(chip.box()) && !chip.box().contains(foot)) {
      new Segment(center, foot).dashes(surface, 0.1 * chip.em(), 4, 3, palette.node(chip.colour()));
      surface.disc(foot.x(), foot.y(), 0.22 * chip.em(), palette.node(chip.colour()));
    }
  }

  static void paint(Surface surface, Palette palette, Chip chip, Point center, boolean isSelected) {
    var em = chip.em();
    var box = Box.around(center, chip.box().width(), chip.box().height()).snapped();
    var colour = palette.node(chip.colour());
    var corner = chip.shown().cells().isEmpty() ? CORNER * em : 0.45 * em;
    box.grown(2).draw(surface, corner + 2, 0, palette.background());
    if (isSelected) {
      box.grown(5).draw(surface, corner + 5, 3, palette.accent());
    }
    var arrow = arrow(box, chip.link(), em);
    if (arrow.length() >= 1) {
      arrow.arrowhead(surface, 0.5 * em, colour);
    }
    box.draw(surface, corner, 0, colour);
    title(surface, chip.title(), box, em, palette.onNode());
    if (!chip.shown().cells().isEmpty()) {
      var top = box.y() + TITLE_HEIGHT * em;
      var inset = PADDING * em;
      var badge =
          new Box(box.x() + inset, top, box.width() - 2 * inset, box.bottom() - inset - top);
      new BadgePainter(palette, em).paint(surface, chip.shown(), badge);
    }
  }

  private static void title(Surface surface, String text, Box box, double em, int argb) {
    surface.text(
        text, box.center().x(), box.y() + 1.03 * em, Surface.Anchor.MIDDLE, em, true, argb);
  }
}
