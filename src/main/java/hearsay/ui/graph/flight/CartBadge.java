package hearsay.ui.graph.flight;

import hearsay.base.text.Texts;
import hearsay.engine.crdt.Basis;
import hearsay.engine.crdt.CartView;
import hearsay.engine.crdt.Item;
import hearsay.journal.description.CartText;
import hearsay.journal.description.Replicas;
import hearsay.journal.event.CartNames;
import hearsay.ui.graph.flight.MessageContent.Cell;
import java.util.ArrayList;
import java.util.List;
import java.util.Set;

/// The lines on a message that carries a cart: its items, and what the rule decides by.
public final class CartBadge {
  private static final Texts CART = Texts.of(CartBadge.class, "cart");

  // A badge must fit on a link. The inspector shows what is left out.
  private static final int MAX_SIBLINGS = 2;
  private static final int MAX_DOTS = 2;
  private static final int MAX_ENTRIES = 3;

  private CartBadge() {}

  /// Returns the badge for a cart. A brief badge has only the items.
  public static MessageContent of(CartView cart, Replicas replicas, boolean isBrief) {
    var lines =
        switch (isBrief ? new Basis.None() : cart.basis()) {
          case Basis.None _ -> List.of(items(cart.items()));
          case Basis.Printed(var text) ->
              List.of(items(cart.items()), MessageContent.printed(text));
          case Basis.Timestamp stamp ->
              List.of(items(cart.items()), note(CartText.timestamp(stamp, replicas)));
          case Basis.Siblings(var siblings) -> siblings(cart, siblings, replicas);
          case Basis.Dots dots -> dots(cart, dots, replicas);
        };
    return new MessageContent(lines, MessageContent.Form.LINES);
  }

  private static List<Cell> siblings(
      CartView cart, List<Basis.Sibling> siblings, Replicas replicas) {
    if (siblings.isEmpty()) {
      return List.of(items(cart.items()));
    }
    if (siblings.size() > MAX_SIBLINGS) {
      return List.of(items(cart.items()), note(CART.get("siblings", siblings.size())));
    }
    var lines = new ArrayList<Cell>();
    for (var sibling : siblings) {
      lines.add(items(sibling.items()));
      lines.add(note(abridged(CartText.entries(sibling.vector(), replicas), MAX_ENTRIES)));
    }
    return lines;
  }

  private static List<Cell> dots(CartView cart, Basis.Dots basis, Replicas replicas) {
    var lines = new ArrayList<Cell>();
    for (var item : cart.items()) {
      var dots =
          basis.dots().stream()
              .filter(dot -> dot.item() == item)
              .map(dot -> CartText.dot(dot, replicas))
              .toList();
      lines.add(new Cell(abridged(dots, MAX_DOTS), CartNames.item(item), Cell.NEUTRAL, 1));
    }
    if (lines.isEmpty()) {
      lines.add(items(cart.items()));
    }
    if (!basis.seen().isEmpty()) {
      var seen = abridged(CartText.entries(basis.seen(), replicas), MAX_ENTRIES);
      lines.add(note(CART.get("seen.message", seen)));
    }
    return lines;
  }

  private static String abridged(List<String> parts, int most) {
    return parts.size() <= most
        ? String.join(" ", parts)
        : String.join(" ", parts.subList(0, most)) + " …";
  }

  private static Cell items(Set<Item> items) {
    return new Cell("", CartNames.items(items), Cell.NEUTRAL, 1);
  }

  private static Cell note(String text) {
    return new Cell(text, "", Cell.NEUTRAL, 1);
  }
}
