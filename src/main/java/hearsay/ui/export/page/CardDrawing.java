package hearsay.ui.export.page;

import hearsay.base.text.ShortNames;
import hearsay.base.text.Texts;
import hearsay.journal.description.Description.Kind;
import hearsay.ui.draw.SvgSurface;
import hearsay.ui.graph.geometry.Box;
import hearsay.ui.graph.model.CardContent;
import hearsay.ui.graph.model.CardMetrics;
import hearsay.ui.graph.model.CardModel;
import hearsay.ui.graph.model.CardSize;
import hearsay.ui.graph.model.GossipRole;
import java.util.List;

/// Draws the cards of one size, for a page and its handout. A card starts at the origin. Its name
/// is a picture of its own, so that nodes share the pictures of equal states.
final class CardDrawing {
  private static final Texts NODE = Texts.of(CardModel.class, "node");
  private static final Texts STATE = Texts.of(CardContent.class, "state");

  /// The least width of a tiny card that has room for a name. `cards.js` has it too.
  private static final double NAMED_TINY = 36;

  /// The largest font size of the remarks above and below a card. `cards.js` has it too.
  private static final double LARGEST_REMARK = 22;

  /// What all cards of a layout have in common.
  ///
  /// @param smallest the least font size; detail that would need less is left out
  record Shape(CardMetrics metrics, boolean hasBuffer, double smallest) {}

  private final Shape shape;
  private final ShortNames names;
  private final double em;
  private final double width;

  /// The height of what stands above the buffer and the opened part.
  private final double height;

  private final boolean isTiny;
  private final boolean isFull;
  private final double pad;
  private final double header;

  /// The width of the widest name's chip, and the most that its text may take.
  private final double chip;

  private final double nameRoom;

  /// @param titles the names of all nodes
  CardDrawing(Shape shape, List<String> titles, ShortNames names) {
    this.shape = shape;
    this.names = names;
    var metrics = shape.metrics;
    em = metrics.em();
    width = metrics.width();
    height = metrics.faceHeight() - (shape.hasBuffer ? metrics.bufferHeight() : 0);
    isTiny = metrics.size() == CardSize.TINY;
    isFull = metrics.size() == CardSize.FULL;
    pad = (isFull ? 0.4 : 0.25) * em;
    header = Math.min(1.5 * em, height - 2 * pad);
    nameRoom = isTiny ? 0.9 * width : Math.max(0.55 * width, isFull ? width - 4 * em : 0);
    var svg = new Markup(shape.smallest, names);
    double widest =
        titles.stream().mapToDouble(it -> Markup.ems(svg.fitting(it, nameRoom))).max().orElse(0);
    chip = Math.min(nameRoom, widest * em) + 0.6 * em;
  }

  List<String> name(String title, int colour) {
    var svg = new Markup(shape.smallest, names);
    var name = svg.fitting(title, nameRoom);
    if (!isTiny) {
      double size = svg.size(name, em, nameRoom);
      var box = new Box(pad, pad, Math.min(nameRoom, size * Markup.ems(name)) + 0.6 * em, header);
      svg.group(
          "owner",
          colour,
          it -> {
            it.rectangle("", box, 0.3 * em);
            it.writeWhole(name, "name chip", box.center().x(), box.center().y(), size, nameRoom);
          });
    } else if (width >= NAMED_TINY) {
      svg.writeWhole(name, "name", width / 2, 0.3 * width, 0.32 * width, nameRoom);
    }
    return svg.elements();
  }

  List<String> face(CardState state) {
    var svg = new Markup(shape.smallest, names);
    draw(svg, state);
    return svg.elements();
  }

  CardSlots slots(CardState state) {
    return draw(new Markup(shape.smallest, names), state);
  }

  private CardSlots draw(Markup svg, CardState state) {
    var slots = new CardSlots(new Box(0, 0, width, shape.metrics.faceHeight()));
    double radius = state.role().corner(isTiny ? shape.metrics.corner() : 0.7 * em);
    var card = new Box(0, 0, width, shape.metrics.memoryHeight());
    svg.rectangle("card", card, radius);
    SvgSurface.elements(it -> state.fill().paint(it, PagePictures.PALETTE, card, radius))
        .forEach(svg::add);
    if (isTiny) {
      drawTiny(svg, state);
    } else {
      slots.setFloor(shape.metrics.height() + (below(state).isEmpty() ? 0 : 1.5 * remarkSize()));
      slots.setCeiling(above(state).isEmpty() ? 0 : -1.2 * remarkSize());
      svg.section("content", () -> drawContent(svg, state, slots));
      drawRemarks(svg, state);
    }
    if (state.content().has(Kind.DELIVERED)) {
      svg.section("buffer", () -> drawBuffer(svg, state.content()));
    }
    return slots;
  }

  private void drawTiny(Markup svg, CardState state) {
    boolean isNamed = width >= NAMED_TINY;
    double room = 0.9 * width;
    if (svg.fits(state.value(), room) && shape.smallest <= 0.75 * width) {
      double y = (isNamed ? 0.68 : 0.5) * width;
      svg.write(state.value(), "value", width / 2, y, (isNamed ? 0.45 : 0.62) * width, room);
    }
    if (state.isDown()) {
      svg.add(
          "<path class=\"cross\" d=\"M0 0L%1$s %1$sM%1$s 0L0 %1$s\"/>"
              .formatted(Markup.number(width)));
    }
    if (state.isDown() ? state.isErased() : !state.below().isEmpty()) {
      svg.write(line(state), "tag below", width / 2, 1.3 * width, 0.35 * width, 4 * width);
    }
  }

  private void drawContent(Markup svg, CardState state, CardSlots slots) {
    var cart = state.content().cart();
    if (!state.emptied().isEmpty()) {
      drawEmptied(svg, state.emptied());
    } else if (state.isOpened() && hasPair(state)) {
      drawMemory(svg, state, slots);
    } else if (cart == null) {
      drawCounter(svg, state, slots);
    } else {
      double top = pad + header + 0.25 * em;
      var box = new Box(pad, top, width - 2 * pad, Math.max(0, height - pad / 2 - top));
      new CartDrawing(svg, em).draw(state.content(), cart, box, isFull, slots);
      if (!cart.clock().isEmpty()) {
        double room = width - 3 * pad - chip;
        svg.write(cart.clock(), "clock warning", width - pad, pad + header / 2, 0.95 * em, room);
      }
    }
  }

  /// The text stands below the name. It is left out of a card that is too small for it.
  private void drawEmptied(Markup svg, String text) {
    double top = pad + header;
    double free = shape.metrics.memoryHeight() - top;
    double room = width - 2 * pad;
    if (fitsFace(text)) {
      svg.write(text, "emptied warning", width / 2, top + free / 2, Math.min(free, 1.2 * em), room);
    }
  }

  private boolean fitsFace(String text) {
    return shape.smallest * Markup.ems(text) <= width - 2 * pad
        && shape.smallest <= shape.metrics.memoryHeight() - pad - header;
  }

  /// The value stands beside a short name, and under a long one.
  private void drawCounter(Markup svg, CardState state, CardSlots slots) {
    double spare = height - 2 * pad - header;
    double wanted =
        hasPair(state)
            ? Math.max(0.28 * height, 1.5 * shape.smallest)
            : Math.max((isFull ? 0.38 : 0.48) * height, RowDrawing.LABELLED_ENTRY * shape.smallest);
    boolean hasRows =
        RowDrawing.hasState(state.content()) && spare >= RowDrawing.LINE * shape.smallest;
    double rows = hasRows ? Math.min(spare, wanted) : 0;
    double floor = height - pad - rows;
    boolean isVersionInHeader = isFull && !(hasRows && hasPair(state));
    double versionRoom = isVersionInHeader ? Math.min(2.4, Markup.ems(state.version())) * em : 0;
    double ems = Markup.ems(state.value());
    double left = 2 * pad + chip;
    double right = width - pad - versionRoom;
    double beside = Math.min((right - left) / ems, 1.05 * (floor - pad));
    double under = Math.min((width - 2 * pad) / ems, 1.05 * (floor - pad - header));
    boolean isBeside = chip < width / 3 ? beside >= Math.min(2 * em, under) : beside > 2 * under;
    double size = Math.max(shape.smallest, Math.min(3 * em, isBeside ? beside : under));
    double x = isBeside ? Math.max(width / 2, left + size * ems / 2) : width / 2;
    double y = (pad + (isBeside ? 0 : header) + floor) / 2;
    svg.writeMarkup(SvgSurface.escaped(state.value()), "value", x, y, size);
    if (isVersionInHeader && svg.fits(state.version(), versionRoom)) {
      svg.write(state.version(), "version", width - pad, pad + header / 2, em, versionRoom);
    }
    if (hasRows) {
      new RowDrawing(svg, em)
          .drawState(state.content(), new Box(pad, floor, width - 2 * pad, rows), slots);
    }
  }

  /// Whether the version is part of the state, and so is drawn as prominently as an entry.
  private static boolean hasPair(CardState state) {
    return !state.version().isEmpty() && state.content().has(Kind.VERSION);
  }

  /// Draws the face of an opened card. A low face has its content beside the name.
  private void drawMemory(Markup svg, CardState state, CardSlots slots) {
    boolean isLow = height < 5 * em;
    double small = Math.max(shape.smallest, 0.82 * em);
    var memory = NODE.get("memory");
    var labels = List.of(NODE.get("counter"), NODE.get("version"));
    double labelsWidth = 2 * small * labels.stream().mapToDouble(Markup::ems).max().orElseThrow();
    double indent = Math.max(chip, small * Markup.ems(memory));
    boolean hasTitle = !isLow || indent + labelsWidth <= width - 2 * pad;
    if (hasTitle) {
      double x = isLow ? pad : 2 * pad + chip;
      svg.write(memory, "memory", x, pad + header / 2 + (isLow ? header : 0), small, width - x);
    }
    double left = pad + (!isLow ? 0 : hasTitle ? indent : chip);
    double top = pad + (isLow ? 0 : header);
    double room = width - pad - left;
    double half = Math.max(room, Math.min(labelsWidth, width - 2 * pad)) / 2;
    // Without labels, the version keeps its letter.
    boolean hasLabels = labels.stream().allMatch(it -> svg.fits(it, half));
    double floor = height - (hasLabels ? RowDrawing.LINE * small : 0) - pad / 2;
    double size = Math.min(3 * em, 1.1 * (floor - top));
    slots.put(null, new Box(width - pad - half, top, half, floor - top));
    // A comparison takes the place of the version's label.
    slots.setFloor((top + floor) / 2 + 0.38 * size);
    var figures = List.of(state.value(), state.version().substring(hasLabels ? 1 : 0));
    for (int place = 0; place < 2; place++) {
      double x = width - pad - (1.5 - place) * half;
      var figure = figures.get(place);
      svg.writeMarkup(
          SvgSurface.escaped(figure),
          place == 0 ? "value" : "figure",
          x,
          (top + floor) / 2,
          svg.size(figure, size, 0.45 * room));
      if (hasLabels) {
        svg.write(labels.get(place), "label", x, floor + 0.55 * small, small, half);
      }
    }
  }

  private double remarkSize() {
    return Math.clamp(em, shape.smallest, LARGEST_REMARK);
  }

  private String above(CardState state) {
    return isFull || state.isHarmed() ? state.above() : "";
  }

  /// An erased disk takes the place of the status, if the face has no room for it.
  private String line(CardState state) {
    return state.isErased() && (isTiny || !fitsFace(state.emptied()))
        ? state.emptied()
        : state.below();
  }

  private String below(CardState state) {
    var role = state.role() == GossipRole.NONE ? "" : state.role().text();
    return !state.below().isEmpty() ? line(state) : state.heard().isEmpty() ? role : state.heard();
  }

  /// A remark shrinks to about the card's width, and then sticks out before it is shortened.
  private void drawRemarks(Markup svg, CardState state) {
    double size = remarkSize();
    double room = 1.6 * width;
    var badge = svg.shortened(above(state), room);
    if (!badge.isEmpty()) {
      double font = svg.size(badge, 0.9 * size, width);
      double half = font * (Markup.ems(badge) + 1) / 2;
      var pill = new Box(width / 2 - half, -1.15 * font, 2 * half, 1.3 * font);
      svg.section(
          "badge",
          () -> {
            svg.rectangle("", pill, pill.height() / 2);
            svg.write(badge, "chip", width / 2, pill.center().y(), font, room);
          });
    }
    var line = below(state);
    double y = shape.metrics.height() + 0.65 * size;
    svg.write(line, "tag below", width / 2, y, svg.size(line, size, 1.1 * width), room);
  }

  /// The vector and the buffer fill the bottom of a card. A tiny card has only a count above it.
  private void drawBuffer(Markup svg, CardContent content) {
    double inset = 0.3 * em;
    double room = Math.max(5 * em, width - 2 * inset);
    if (!shape.hasBuffer) {
      svg.write(content.bufferedText(), "vector", width / 2, -0.6 * em, em, room);
      return;
    }
    int lines = shape.metrics.bufferLines();
    double step = (shape.metrics.bufferHeight() - inset) / (lines + 1);
    double top = height - inset / 2;
    var vector = content.rows(Kind.DELIVERED).getFirst().cells().getFirst().figure();
    svg.write(vector, "vector", width / 2, top + step / 2, em, room);
    svg.rectangle("tray", new Box(inset, top + step, width - 2 * inset, lines * step), inset);
    var operations = content.rows(Kind.BUFFERED).stream().limit(lines).toList();
    int hidden = content.buffered() - lines;
    int free = lines - operations.size();
    double y = top + 1.5 * step;
    for (var operation : operations) {
      var cell = operation.cells().getFirst();
      boolean isCount = hidden > 0 && operation.equals(operations.getLast());
      var rest = isCount ? STATE.get("buffer.more", hidden) : cell.figure();
      var whole = operation.label() + " " + rest;
      var parts =
          free > 0 && !svg.fits(whole, room) ? List.of(operation.label(), rest) : List.of(whole);
      free -= parts.size() - 1;
      for (var part : parts) {
        double middle = y;
        svg.group(
            "operation", cell.colour(), it -> it.write(part, "", width / 2, middle, em, room));
        y += step;
      }
    }
    var remarks = content.rows(Kind.TEXT);
    if (free > 0 && !remarks.isEmpty()) {
      svg.write(remarks.getLast().label(), "label", width / 2, y + (free - 1) * step / 2, em, room);
    }
  }
}
