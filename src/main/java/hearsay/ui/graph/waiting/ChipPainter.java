package hearsay.ui.graph.waiting;

import hearsay.journal.description.Replicas;
import hearsay.ui.draw.Palette;
import hearsay.ui.draw.Surface;
import hearsay.ui.graph.flight.BadgePainter;
import hearsay.ui.graph.flight.MessageContent;
import hearsay.ui.graph.geometry.Box;
import hearsay.ui.graph.geometry.Point;
import hearsay.ui.graph.geometry.Segment;

/// Draws a waiting message in its sender's colour: its name and receiver above the badge of a
/// moving message. Constants are in ems.
final class ChipPainter {
  private static final double TITLE_HEIGHT = 1.35;
  private static final double CHARACTER_WIDTH = 0.6;
  private static final double PADDING = 0.15;
  private static final double CORNER = 0.45;
  private static final double ARROW = 0.7;

  private ChipPainter() {}

  static Box bounds(String title, MessageContent content, double em, Point center) {
    var width = em * (CHARACTER_WIDTH * title.length() + 2 * PADDING);
    if (content.cells().isEmpty()) {
      return Box.around(center, width, TITLE_HEIGHT * em);
    }
    var badge = badges(Palette.of(false), content, em).bounds(content, true, center);
    return Box.around(
        center,
        Math.max(width, badge.width() + 2 * PADDING * em),
        badge.height() + (TITLE_HEIGHT + PADDING) * em);
  }

  /// A badge with several cells reduces its font, which the back row could not read.
  private static BadgePainter badges(Palette palette, MessageContent content, double em) {
    return new BadgePainter(palette, content.cells().size() > 1 ? 1.15 * em : em);
  }

  /// Ties a message that stands beside its link to that link.
  static void paintTether(Surface surface, Palette palette, Chip chip) {
    var center = chip.box().center();
    var foot = chip.link().at(Math.clamp(chip.link().nearestFraction(center), 0.15, 0.85));
    if (!chip.link().crosses(chip.box()) && !chip.box().contains(foot)) {
      new Segment(center, foot).dashes(surface, 0.1 * chip.em(), 4, 3, colour(palette, chip));
      surface.disc(foot.x(), foot.y(), 0.22 * chip.em(), colour(palette, chip));
    }
  }

  static void paint(Surface surface, Palette palette, Chip chip, Point center, boolean isSelected) {
    var em = chip.em();
    var box = Box.around(center, chip.box().width(), chip.box().height()).snapped();
    var colour = colour(palette, chip);
    BadgePainter.box(surface, box.grown(2), CORNER * em + 2, 0, palette.background());
    arrowhead(surface, box, chip.link(), ARROW * em, colour);
    BadgePainter.box(surface, box, CORNER * em, 0, colour);
    var x = box.center().x();
    surface.text(
        chip.id().title(),
        x,
        box.y() + 1.03 * em,
        Surface.Anchor.MIDDLE,
        em,
        true,
        palette.onNode());
    if (!chip.shown().cells().isEmpty()) {
      var top = box.y() + TITLE_HEIGHT * em;
      var inset = PADDING * em;
      var badge =
          new Box(box.x() + inset, top, box.width() - 2 * inset, box.bottom() - inset - top);
      badges(palette, chip.shown(), em).paint(surface, chip.shown(), true, badge);
    }
    if (isSelected) {
      BadgePainter.box(surface, box.grown(5), CORNER * em + 5, 3, palette.accent());
    }
  }

  private static void arrowhead(Surface surface, Box box, Segment link, double length, int argb) {
    if (link.length() >= 1) {
      var dx = (link.end().x() - link.start().x()) / link.length();
      var dy = (link.end().y() - link.start().y()) / link.length();
      var far = box.width() + box.height();
      var center = box.center();
      var at =
          box.grown(0.3 * length)
              .exitToward(new Point(center.x() + far * dx, center.y() + far * dy));
      surface.arrowhead(at.x(), at.y(), length * dx, length * dy, 0.6 * length, argb);
    }
  }

  private static int colour(Palette palette, Chip chip) {
    return palette.node(Replicas.colour(chip.message().link().from()));
  }
}
