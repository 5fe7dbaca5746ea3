package hearsay.ui.export.page;

import hearsay.engine.crdt.Item;
import hearsay.journal.description.Description.Cell;
import hearsay.journal.event.CartNames;
import hearsay.ui.draw.SvgSurface;
import hearsay.ui.graph.geometry.Box;
import hearsay.ui.graph.model.CardContent;
import hearsay.ui.graph.model.CartContent;
import java.util.List;
import java.util.stream.Collectors;

/// Draws the items of a cart on a page's card and, below them, what the rule decides by.
record CartDrawing(Markup svg, double em) {
  /// The side of the square in which an item's picture is drawn.
  private static final double UNITS = 24;

  void draw(CardContent content, CartContent cart, Box box, boolean isFull, CardSlots slots) {
    double gap = 0.3 * em;
    double height = Math.min(box.height(), (isFull ? 2.7 : 2.15) * em);
    double width = (box.width() + gap) / cart.slots().size() - gap;
    double x = box.x();
    // Every item has a tile of its own, so that it keeps its place on all cards.
    for (var slot : cart.slots()) {
      var tile = new Box(x, box.y(), width, height);
      svg.group(slot.isInCart() ? "item in" : "item", Cell.NEUTRAL, it -> draw(it, slot, tile));
      x += width + gap;
    }
    double top = box.y() + height + 0.2 * em;
    var below = new Box(box.x(), top, box.width(), Math.max(0, box.bottom() - top));
    int lines = (int) (below.height() / (RowDrawing.LINE * svg.smallest()));
    var rows = new RowDrawing(svg, em);
    if (lines > 0 && RowDrawing.hasState(content)) {
      rows.drawState(content, below, slots);
    } else if (lines > 0) {
      var notes = content.notes(CardContent.MAX_NOTES);
      rows.drawNotes(isFull && notes.size() <= lines ? notes : content.notes(1), below);
    }
    slots.put(null, box);
  }

  private void draw(Markup tile, CartContent.Slot slot, Box box) {
    tile.rectangle("", box, 0.4 * em);
    boolean hasDots =
        !slot.dots().isEmpty() && box.height() >= RowDrawing.LABELLED_ENTRY * tile.smallest();
    var name = CartNames.item(slot.item());
    double size = Math.min(1.25 * em, 0.5 * box.height());
    double y = box.y() + (hasDots ? 0.3 : 0.5) * box.height();
    double pad = 0.2 * em;
    double room = box.width() - 2 * pad;
    double side = Math.min(1.1 * size, 0.3 * box.width());
    if (slot.isInCart() && tile.fits(name, room - side)) {
      room -= side;
      tile.add(
          "<g stroke=\"#2A2E35\" transform=\"translate(%s %s) scale(%s)\">%s</g>"
              .formatted(
                  Markup.number(box.x() + pad),
                  Markup.number(y - side / 2),
                  Math.round(100 * side / UNITS) / 100.0,
                  picture(slot.item())));
    }
    tile.write(name, "item-name", box.right() - pad - room / 2, y, size, room);
    if (hasDots) {
      writeDots(tile, slot.dots(), box, 0.75 * size);
    }
  }

  private static void writeDots(Markup tile, List<Cell> dots, Box box, double size) {
    var texts = dots.stream().map(it -> dot(tile, it.figure(), box.width() / dots.size())).toList();
    var spans = new StringBuilder();
    for (int index = 0; index < dots.size(); index++) {
      spans.append(
          "<tspan fill=\"%s\">%s </tspan>"
              .formatted(
                  Markup.colour(dots.get(index).colour()), SvgSurface.escaped(texts.get(index))));
    }
    tile.writeMarkup(
        spans.toString(),
        "dots",
        box.center().x(),
        box.y() + 0.75 * box.height(),
        tile.size(String.join(" ", texts), size, 0.95 * box.width()));
  }

  /// Without room for its name, a dot has its number and its colour.
  private static String dot(Markup tile, String whole, double room) {
    var text = tile.fitting(whole, room);
    return tile.fits(text, room) ? text : text.replaceFirst(".*(?=·)", "");
  }

  /// Returns the window's picture of an item, as pairs of a path and its fill.
  private static String picture(Item item) {
    var parts =
        switch (item) {
          case MILK ->
              List.of(
                  List.of("M8 1h8v3l3 5v14H5V9l3-5z", "white"),
                  List.of("M8 1h8v3H8zM5 13h14v6H5z", "#3D8BE0"));
          case EGGS ->
              List.of(
                  List.of("M16 2c4 0 7 7 7 11a7 7 0 0 1-14 0c0-4 3-11 7-11z", "#E8B98A"),
                  List.of("M8 5c4 0 7 7 7 11a7 7 0 0 1-14 0c0-4 3-11 7-11z", "white"));
          case BREAD ->
              List.of(
                  List.of("M0 15c0-6 5-9 12-9s12 3 12 9q0 5-4 5H4q-4 0-4-5z", "#D48A35"),
                  List.of("M8 10l-2 4M13 9.5l-2 4.5M18 10l-2 4", "none"));
        };
    return parts.stream()
        .map(it -> "<path d=\"%s\" fill=\"%s\"/>".formatted(it.getFirst(), it.getLast()))
        .collect(Collectors.joining());
  }
}
