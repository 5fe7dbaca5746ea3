package hearsay.ui.spacetime.layout;

import hearsay.base.text.Direction;
import hearsay.journal.spacetime.DiagramEvent;
import hearsay.journal.spacetime.EventLabels;
import hearsay.journal.spacetime.LabelText;
import hearsay.journal.spacetime.NodeMark;
import hearsay.ui.draw.Surface.Anchor;
import hearsay.ui.draw.TextWidth;
import hearsay.ui.spacetime.layout.DiagramLabel.Role;
import hearsay.ui.spacetime.layout.Labelling.Medium;
import java.util.ArrayList;
import java.util.List;
import java.util.stream.Stream;

/// Decides what is written at each event, and where. The label takes the side of the line that the
/// event's arrows leave free, and the caption takes the other. All sizes are in ems.
final class LabelSlots {
  /// The distance of a slot from its line, and the larger one that clears the waits in buffers.
  private static final double NEAR = 0.55;

  private static final double PAST_WAITS = 1.05;

  private static final double CAPTION_SIZE = 0.9;
  private static final double MESSAGE_SIZE = 0.85;

  /// The height of a line of handwriting, and its width relative to print.
  private static final double HAND_HEIGHT = 2.2;

  private static final double HAND_WIDTH = 1.2;

  /// What a box on the screen has beyond the width and the height of its text, for typing.
  private static final double TYPING_WIDTH = 0.7;

  private static final double TYPING_HEIGHT = 0.3;

  /// The least height of a box as a fraction of the figure's width: 7 mm of 15 cm.
  private static final double PRINTED_HEIGHT = 0.047;

  /// The height up to which a solution keeps the room of its question's boxes.
  private static final double TALLEST_UNUSED = 3.5;

  /// The height of a box on a sheet, which is over 7 mm at 8 pt.
  private static final double SHEET_HEIGHT = 2.6;

  private static final double CROWDED_HEIGHT = 3.4;

  /// The width at which the items of a cart wrap on a sheet.
  private static final double SHEET_ITEMS = 7;

  /// The room for a text or box beside an event.
  ///
  /// @param side -1 above the line, and 1 below
  /// @param lean -1 if the slot ends at its event, 1 if it starts there, and 0 if it is centred
  record Slot(String text, Role role, boolean isBold, double width, int side, int lean) {
    boolean isCaption() {
      return role != Role.EVENT && role != Role.BOX;
    }

    Slot on(int newSide, int newLean) {
      return new Slot(text, role, isBold, width, newSide, newLean);
    }

    /// Returns how far the slot extends to the left (-1) or right (1) of its event.
    double reach(int direction) {
      return width * (1 + direction * lean) / 2;
    }
  }

  private final LabelText texts;
  private final Labelling labelling;
  private final List<String> rows;
  private final double distance;

  /// All boxes have the size of the largest answer, so that none hints at its own.
  private final double boxWidth;

  private final int lines;

  LabelSlots(LabelText texts, Labelling labelling, List<String> rows, List<DiagramEvent> events) {
    this.texts = texts;
    this.labelling = labelling;
    this.rows = rows;
    distance = labelling.isBlank() || texts.index().waits().isEmpty() ? NEAR : PAST_WAITS;
    var isCrowded = labelling.medium() == Medium.CROWDED_SHEET;
    var itemsWidth = isCrowded ? 0 : SHEET_ITEMS;
    var wraps = labelling.isOnSheet() && labelling.kind() == EventLabels.STATE;
    var all =
        Stream.concat(events.stream().map(this::labelLines), Stream.of(texts.fullCart(events)))
            .map(it -> wraps ? DiagramLabel.wrapped(String.join("", it), itemsWidth) : it)
            .toList();
    var widest = all.stream().flatMap(List::stream).mapToDouble(it -> TextWidth.of(it, 1));
    // A box for details always has room for a second row, such as a sibling or the buffer.
    var isDetailBox =
        labelling.kind() == EventLabels.DETAIL && (labelling.isBlank() || labelling.isForPrint());
    var spare = TextWidth.of("x".repeat(texts.spareCharacters()), 1);
    var width =
        Math.max(isDetailBox ? spare : labelling.isOnSheet() ? 2.4 : 1.4, widest.max().orElse(0));

    lines = Math.max(isDetailBox ? 2 : 1, all.stream().mapToInt(List::size).max().orElse(1));
    var byHand = isCrowded ? width + 0.2 : HAND_WIDTH * width;
    boxWidth = labelling.isForPrint() ? byHand + 0.8 : width + TYPING_WIDTH;
  }

  /// Returns the height of the tallest slot in a figure that is `width` wide.
  private double height(double width) {
    if (!labelling.isForPrint() || labelling.kind() == EventLabels.NONE) {
      return lines * DiagramLabel.LINE_EM + (labelling.isBlank() ? TYPING_HEIGHT : 0);
    }
    if (labelling.medium() == Medium.CROWDED_SHEET) {
      return Math.max(CROWDED_HEIGHT, lines * DiagramLabel.LINE_EM + TYPING_HEIGHT);
    }
    var printed = labelling.isOnSheet() ? SHEET_HEIGHT : PRINTED_HEIGHT * width;
    return Math.max(
        HAND_HEIGHT + (lines - 1) * HAND_WIDTH * DiagramLabel.LINE_EM,
        labelling.isBlank() ? printed : Math.min(printed, TALLEST_UNUSED));
  }

  /// Returns the distance between lines at which no slots of two lines can touch.
  double pitch(double width) {
    return 2 * ((labelling.medium() == Medium.IMAGE ? PAST_WAITS : distance) + height(width)) + 0.4;
  }

  private double captionSize() {
    return labelling.kind() == EventLabels.NONE || labelling.hasOneFontSize() ? 1 : CAPTION_SIZE;
  }

  /// Returns the font size of a message's name.
  double messageSize() {
    return labelling.hasOneFontSize() ? 1 : MESSAGE_SIZE;
  }

  boolean mayScroll() {
    return !labelling.isForPrint();
  }

  /// Returns the side that faces away from the middle of the diagram, where fewer arrows are.
  int outwards(String node) {
    return 2 * rows.indexOf(node) + 1 < rows.size() ? -1 : 1;
  }

  List<Slot> of(DiagramEvent event) {
    int outwards = outwards(event.node());
    int side = lean(event, outwards) != 0 && lean(event, -outwards) == 0 ? -outwards : outwards;
    var slots = new ArrayList<Slot>();
    var text = String.join("\n", labelLines(event));
    if (labelling.isBlank()) {
      slots.add(new Slot("", Role.BOX, false, boxWidth, side, lean(event, side)));
    } else if (!text.isEmpty()) {
      var width = labelling.isForPrint() ? boxWidth : TextWidth.of(text, 1);
      slots.add(new Slot(text, Role.EVENT, lines == 1, width, side, lean(event, side)));
    }
    var caption = caption(event);
    if (!caption.isEmpty()) {
      int free = slots.isEmpty() ? side : -side;
      var mark = event.mark();
      var role = mark == null || mark.isEvent() ? Role.ACCENT : LabelLayout.role(mark);
      slots.add(caption(caption, role, !event.name().isEmpty()).on(free, lean(event, free)));
    }
    return slots;
  }

  /// Returns the lines of an event's label. On a narrow page, a vector has no spaces between its
  /// numbers, and does not share its line with other details.
  private List<String> labelLines(DiagramEvent event) {
    if (labelling.medium() != Medium.NARROW_PAGE) {
      return texts.of(event);
    }
    return texts.of(event).stream()
        .map(line -> line.replaceAll("(?<=\\d), (?=\\d)", ","))
        .flatMap(line -> Stream.of(line.split(" (?=(V=)?\\()", -1)))
        .toList();
  }

  private String text(NodeMark mark) {
    var step = mark.step();
    return step != null && labelling.medium() == Medium.NARROW_PAGE ? step.label() : texts.of(mark);
  }

  /// Returns the slot of a marker that is not part of an event.
  Slot of(NodeMark mark) {
    return caption(mark.text(), LabelLayout.role(mark), false).on(outwards(mark.node()), 0);
  }

  private Slot caption(String text, Role role, boolean isName) {
    var isAlone = labelling.kind() == EventLabels.NONE;
    var width = TextWidth.of(text, captionSize()) + 0.4;
    return new Slot(text, role, isName || (isAlone && role == Role.ACCENT), width, -1, 0);
  }

  /// Returns the event's name and what happened there, such as an update or a trace's text.
  private String caption(DiagramEvent event) {
    var mark = event.mark();
    var text = mark == null || labelling.hides(mark) ? "" : text(mark);
    if (text.isEmpty() && !event.received().isEmpty() && !labelling.isBlank()) {
      text = event.received().getFirst().arrivalText();
    } else if (event.sent().stream().map(it -> it.name()).anyMatch(text::equals)) {
      text = "";
    }
    var colon = labelling.medium() == Medium.CROWDED_SHEET ? ":\n" : ": ";
    return event.name().isEmpty() || text.isEmpty()
        ? event.name() + text
        : Direction.isolated(event.name()) + colon + text;
  }

  /// Messages arrive from the left and leave to the right, so a slot leans the other way.
  private int lean(DiagramEvent event, int side) {
    int row = rows.indexOf(event.node());
    var receives =
        event.received().stream().anyMatch(it -> side * (rows.indexOf(it.link().from()) - row) > 0);
    var sends =
        event.sent().stream().anyMatch(it -> side * (rows.indexOf(it.link().to()) - row) > 0);
    return Boolean.compare(receives, sends);
  }

  /// Fills a slot of the event at a point.
  ///
  /// @param em the font size in pixels
  /// @param figureWidth the width of the figure in ems
  DiagramLabel label(Slot slot, Point event, double em, double figureWidth) {
    var size = slot.isCaption() ? captionSize() * em : em;
    var text = new DiagramLabel(0, 0, Anchor.MIDDLE, slot.text(), slot.role(), size, slot.isBold());
    var label =
        slot.role() == Role.BOX ? text.sized(slot.width() * em, height(figureWidth) * em) : text;
    return label.at(
        event.x() + (slot.role() == Role.EVENT ? 0 : slot.lean() * 0.2 * em),
        event.y() + slot.side() * (distance * em + label.height() / 2),
        slot.lean() == 0 ? Anchor.MIDDLE : slot.lean() > 0 ? Anchor.START : Anchor.END);
  }
}
