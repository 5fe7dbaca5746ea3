package hearsay.ui.export.page;

import hearsay.journal.event.CartNames;
import hearsay.ui.graph.flight.MessageContent;
import hearsay.ui.graph.model.CardCell;
import hearsay.ui.graph.model.CartContent;
import java.util.List;
import java.util.function.ToIntFunction;
import tools.jackson.databind.node.ArrayNode;
import tools.jackson.databind.node.JsonNodeFactory;
import tools.jackson.databind.node.ObjectNode;

/// The JSON form of the window's cart cards and cart messages, which `carts.js` draws.
final class PageCarts {
  private PageCarts() {}

  /// @param vectors returns the index of the row of entries that shows a version vector
  static ObjectNode card(CartContent cart, ToIntFunction<List<CardCell>> vectors) {
    var card = JsonNodeFactory.instance.objectNode();
    card.put("initials", cart.initials()).put("clock", cart.clock());
    card.put("details", String.join("; ", cart.details()));
    var slots = card.putArray("slots");
    for (var slot : cart.slots()) {
      var dots = slots.addArray().add(CartNames.item(slot.item())).add(slot.isInCart()).addArray();
      slot.dots().forEach(dot -> dots.addArray().add(dot.text()).add("node-" + dot.colour()));
    }
    var notes = card.putArray("notes");
    cart.rows().forEach(row -> note(notes.addArray(), row, vectors));
    note(card.putArray("summary"), cart.oneLine(), vectors);
    return card;
  }

  private static void note(
      ArrayNode note, CartContent.Row row, ToIntFunction<List<CardCell>> vectors) {
    note.add(row.text()).add(row.isWarning()).add(vectors.applyAsInt(row.vector()));
  }

  static ObjectNode message(MessageContent content) {
    var message = JsonNodeFactory.instance.objectNode();
    var lines = message.putArray("lines");
    content.cells().forEach(line -> lines.addArray().add(line.figure()).add(line.label()));
    return message;
  }
}
