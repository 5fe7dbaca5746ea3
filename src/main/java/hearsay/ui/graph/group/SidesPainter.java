package hearsay.ui.graph.group;

import hearsay.base.text.Texts;
import hearsay.journal.sides.Group;
import hearsay.ui.draw.FittedLine;
import hearsay.ui.draw.Palette;
import hearsay.ui.draw.Surface;
import hearsay.ui.draw.Surface.Anchor;
import hearsay.ui.draw.TextWidth;
import hearsay.ui.graph.geometry.Box;
import hearsay.ui.graph.geometry.Point;
import hearsay.ui.graph.geometry.Segment;
import hearsay.ui.graph.link.LinkPainter;
import hearsay.ui.graph.model.Island;
import java.util.ArrayList;
import java.util.Collections;
import java.util.Comparator;
import java.util.List;
import java.util.Optional;

/// Draws a [SidesPicture] behind the links, without using JavaFX.
///
/// @param smallest the font size below which a text is shortened or left out instead, in pixels
public record SidesPainter(Palette palette, SidesPicture picture, double smallest) {
  private static final Texts TEXTS = Texts.of(SidesPainter.class);

  // Font sizes and padding, in the em of an island.
  private static final double NAME_EMS = 1.6;
  private static final double VALUE_EMS = 3.6;
  private static final double WORDS_EMS = 2.2;
  private static final double PADDING_EMS = 0.9;

  /// The most of a heading's width that the value takes.
  private static final double VALUE_SHARE = 0.55;

  /// The size of a former value, as a fraction of the present one's.
  private static final double FORMER_SIZE = 0.6;

  /// The opacity of an island from which its heading and gaps are drawn.
  private static final double CLEARED = 0.7;

  /// The height from which a card without an island gets its side's letter, in pixels.
  private static final double LETTERED_HEIGHT = 26;

  /// The smallest font of a name above a card, in pixels.
  private static final double SMALLEST_NAME = 11;

  /// The size of a value that leaves the notes their whole line, in the em of an island.
  private static final double LOW_VALUE_EMS = 1.9;

  /// The width of an island's outline, in pixels. It shows where its pale ground does not.
  static final double SHORE = 1;

  /// Creates a painter whose texts shrink until they fit.
  public SidesPainter(Palette palette, SidesPicture picture) {
    this(palette, picture, 0);
  }

  /// Paints the ground of the islands, which a window leaves to [IslandPane].
  public void paintIslands(Surface surface) {
    for (var it : picture.islands()) {
      var frame = it.island().frame();
      fill(surface, frame, it.island().em(), palette.link());
      fill(surface, frame.grown(-SHORE), it.island().em() - SHORE, palette.diagramPartition());
    }
  }

  /// Paints everything else.
  public void paint(Surface surface) {
    for (var it : picture.islands()) {
      fadeIn(
          surface,
          it.island().opacity(),
          () ->
              surface.named(
                  it.heading()::sentence, () -> paint(surface, it.island(), it.heading())));
    }
    picture.gaps().forEach(gap -> fadeIn(surface, gap.opacity(), () -> paint(surface, gap)));
    for (var side : picture.cardsBySide()) {
      var bridges = bridges(side);
      paintGround(surface, side, bridges, 0, palette.link());
      paintGround(surface, side, bridges, SHORE, palette.diagramPartition());
    }
    for (var member : picture.cards()) {
      paintLetter(surface, member);
      if (!member.name().isEmpty()) {
        paintName(surface, member);
      }
    }
  }

  /// Words and cracks appear only when the cards have almost cleared their room.
  private static void fadeIn(Surface surface, double opacity, Runnable shapes) {
    if (opacity > CLEARED) {
      surface.faded((opacity - CLEARED) / (1 - CLEARED), shapes);
    }
  }

  /// The bounds of the name in a heading, with a margin.
  static Box nameBounds(SidesPicture.Labelled labelled) {
    var frame = labelled.island().frame();
    var em = labelled.island().em();
    var width =
        Math.min(TextWidth.of(labelled.heading().name(), NAME_EMS * em), 0.7 * frame.width());
    return new Box(frame.x() + padding(frame, em), frame.y() + 0.65 * em, width, 1.45 * em)
        .grown(0.25 * em);
  }

  /// The area of the letter at a card's corner, or of the name above the card.
  static Box nameBounds(SidesPicture.Member member) {
    var card = member.card();
    var height = Math.min(Island.NAME_TAB, card.height() / 2);
    return member.name().isEmpty()
        ? Box.around(new Point(card.x() - height / 4, card.y() - height / 4), height, height)
        : new Box(card.x(), card.y() - height, card.width(), height);
  }

  private static double padding(Box frame, double em) {
    return Math.min(PADDING_EMS * em, frame.width() / 16);
  }

  private void paint(Surface surface, Island island, SideHeading heading) {
    var frame = island.frame();
    var em = island.em();

    var padding = padding(frame, em);
    var left = frame.x() + padding;
    var width = frame.width() - 2 * padding;
    var value = heading.value();
    // The value's room is kept while the nodes differ, so that the name does not change its size.
    var room = value.length() < 2 ? "0" : value;
    var largest = (room.chars().anyMatch(Character::isLetter) ? WORDS_EMS : VALUE_EMS) * em;
    largest = em <= smallest ? LOW_VALUE_EMS * em : largest;
    var former = heading.former().isEmpty() ? "" : heading.former() + " → ";
    var widthPerSize = TextWidth.of(room, 1) + TextWidth.of(former, FORMER_SIZE);
    var size = Math.max(1, Math.floor(Math.min(largest, VALUE_SHARE * width / widthPerSize)));
    if (size < smallest) {
      // The cards show the value too.
      value = "";
      former = "";
      size = 0;
    }
    var rest = width - size * widthPerSize - padding / 2;
    var y = frame.y() + (Island.TITLE_EMS - 0.35) * em;
    var valueY = Math.max(y, frame.y() + 0.65 * em + 0.73 * size);
    if (!former.isEmpty()) {
      var x = left + width - TextWidth.of(room, size);
      var small = Math.max(smallest, Math.floor(FORMER_SIZE * size));
      var middle = valueY - 0.36 * (size - small);
      surface.text(
          former.strip(), x - 0.3 * small, middle, Anchor.END, small, true, palette.muted());
      surface.text(
          value.isEmpty() ? "…" : value, x, valueY, Anchor.START, size, true, palette.ink());
    } else if (!value.isEmpty()) {
      surface.text(value, left + width, valueY, Anchor.END, size, true, palette.ink());
    }
    var name = whole(List.of(heading.name(), Group.letter(island.side())), NAME_EMS * em, rest);
    name.draw(surface, left, y, Anchor.START, true, palette.ink());
    for (var note : heading.notes()) {
      y += Island.NOTE_EMS * em;
      var line = y - 1.2 * em > valueY ? width : rest;
      var text =
          TextWidth.of(note.text(), Math.max(smallest, 0.9 * em)) <= line
              ? note.text()
              : note.brief();
      var colour = note.isWarning() ? palette.cutText() : palette.ink();
      whole(List.of(text), em, line).draw(surface, left, y, Anchor.START, note.isWarning(), colour);
    }
  }

  /// Fits the first of some texts that need not be cut short, or else cuts the first.
  private FittedLine whole(List<String> texts, double size, double width) {
    var lines =
        texts.stream()
            .map(it -> FittedLine.of(it, picture.names(), size, width, smallest))
            .toList();
    return lines.stream()
        .filter(it -> !it.text().isEmpty() && !it.text().endsWith("…"))
        .findFirst()
        .orElse(lines.getFirst());
  }

  /// Draws a gap's mark with its words, if it has one, and the crack unless it is healed.
  private void paint(Surface surface, SidesPicture.Gap gap) {
    var box = gap.box();
    var mark = picture.mark(box);
    var isUpright = box.height() > box.width();
    var middle = box.center();
    var start = isUpright ? new Point(middle.x(), box.y()) : new Point(box.x(), middle.y());
    if (picture.healMark().equals(Optional.of(mark))) {
      var text = TEXTS.get(picture.isOneWay() ? "gap.one_way" : "gap", picture.cuts());
      start = paintLabel(surface, box, mark, text, palette.cutText());
      LinkPainter.paintMark(surface, palette, mark);
    } else if (gap.isHealed()) {
      var _ = paintLabel(surface, box, mark, TEXTS.get("gap.healed"), palette.good());
      paintTick(surface, mark);
    }
    if (!gap.isHealed() && picture.cuts() > 0) {
      var em = picture.islands().getFirst().island().em();
      var end =
          isUpright ? new Point(middle.x(), box.bottom()) : new Point(box.right(), middle.y());
      paintCrack(
          surface,
          new Segment(start, end),
          Math.min(0.5 * em, 0.2 * Math.min(box.width(), box.height())));
    }
  }

  /// Writes a text after a gap's mark, and returns where the free part of the gap begins.
  private Point paintLabel(Surface surface, Box gap, Box mark, String text, int colour) {
    var em = picture.islands().getFirst().island().em();
    var at = mark.center();
    if (gap.height() > gap.width()) {
      var size = TextWidth.fittingSize(text, em, 0.96 * gap.width());
      var y = mark.bottom() + 1.15 * size;
      if (size >= smallest) {
        surface.text(text, at.x(), y, Anchor.MIDDLE, size, true, colour);
      }
      return new Point(at.x(), y + 0.5 * em);
    }
    var x = mark.right() + 0.4 * em;
    surface.text(text, x, at.y() + 0.36 * em, Anchor.START, em, true, colour);
    return new Point(x + TextWidth.of(text, em) + 0.5 * em, at.y());
  }

  private void paintTick(Surface surface, Box mark) {
    var at = mark.center();
    var radius = mark.width() / 2;
    var bend = new Point(at.x() - 0.12 * radius, at.y() + 0.38 * radius);
    surface.disc(at.x(), at.y(), radius, palette.good());
    surface.disc(bend.x(), bend.y(), radius / 8, palette.background());
    new Segment(new Point(at.x() - 0.5 * radius, at.y()), bend)
        .draw(surface, radius / 4, palette.background());
    new Segment(bend, new Point(at.x() + 0.5 * radius, at.y() - 0.36 * radius))
        .draw(surface, radius / 4, palette.background());
  }

  private void paintCrack(Surface surface, Segment along, double amplitude) {
    var bends = (int) Math.min(40, along.length() / Math.max(1, 5 * amplitude));
    var width = Math.max(2, 0.35 * amplitude);
    var from = along.start();
    for (var i = 1; i <= bends; i++) {
      var to =
          along.offset(i == bends ? 0 : i % 2 == 0 ? amplitude : -amplitude).at((double) i / bends);
      new Segment(from, to).draw(surface, width, palette.cut());
      surface.disc(to.x(), to.y(), width / 2, palette.cut());
      from = to;
    }
  }

  private static double rim(Box card) {
    return Math.clamp(0.14 * card.height(), 2 * SHORE, 12);
  }

  /// Joins each card to the nearest of those that are closer to the first card.
  private static List<Segment> bridges(List<Box> cards) {
    Comparator<Point> outwards = Comparator.comparingDouble(cards.getFirst().center()::distance);
    var centers = cards.stream().map(Box::center).sorted(outwards).toList();
    var bridges = new ArrayList<Segment>();
    for (var i = 1; i < centers.size(); i++) {
      var at = centers.get(i);
      var nearest =
          Collections.min(centers.subList(0, i), Comparator.comparingDouble(at::distance));
      bridges.add(new Segment(nearest, at));
    }
    return bridges;
  }

  /// Paints the rims and bridges of one side as one shape, which lacks `inset` pixels at its edge.
  private static void paintGround(
      Surface surface, List<Box> cards, List<Segment> bridges, double inset, int argb) {
    var rim = rim(cards.getFirst());
    bridges.forEach(it -> it.draw(surface, 3 * rim - 2 * inset, argb));
    cards.forEach(it -> fill(surface, it.grown(rim - inset), 2 * rim - inset, argb));
  }

  private void paintLetter(Surface surface, SidesPicture.Member member) {
    var card = member.card();
    var isTiny = card.width() == card.height();
    if (card.height() >= LETTERED_HEIGHT && (isTiny || member.name().isEmpty())) {
      var radius = Math.clamp(0.24 * card.height(), 0.8 * smallest, 15);
      var inset = -0.45 * radius;
      var at = new Point(card.x() + inset, card.y() + inset);
      surface.disc(at.x(), at.y(), radius, palette.ink());
      var letter = Group.letter(member.side());
      var size = TextWidth.fittingSize(letter, 1.3 * radius, 1.7 * radius);
      surface.centred(letter, at.x(), at.y(), size, true, palette.background());
    }
  }

  /// Writes a side's name on a tab that stands on a card's rim.
  private void paintName(Surface surface, SidesPicture.Member member) {
    var card = member.card();
    var least = Math.max(smallest, SMALLEST_NAME);
    var largest = Math.min(0.2 * Math.min(card.width(), card.height()), Island.NAME_TAB / 1.4);
    var size = Math.max(least, largest);
    // Cards may stand side by side, whereas the names above tiny cards are far apart.
    var room = card.width() == card.height() ? Double.MAX_VALUE : card.width() - least / 2;
    var name = FittedLine.of(member.name(), picture.names(), size, room, least);
    var height = 1.4 * name.size();
    var at = new Point(card.center().x(), card.y() - 0.7 * rim(card) - height / 2);
    fill(surface, Box.around(at, name.width() + 0.7 * height, height), height / 2, palette.ink());
    name.draw(
        surface, at.x(), at.y() + 0.36 * name.size(), Anchor.MIDDLE, true, palette.background());
  }

  private static void fill(Surface surface, Box box, double radius, int argb) {
    box.draw(surface, Math.min(radius, Math.min(box.width(), box.height()) / 2), 0, argb);
  }
}
