package hearsay.ui.graph.model;

import hearsay.base.text.Language;
import hearsay.engine.crdt.Item;
import hearsay.journal.event.CartNames;
import java.util.List;
import java.util.stream.Collectors;

/// A cart as its card draws it: the items, and what the rule decides by.
///
/// @param slots one for every [Item], so that each item keeps its place on all cards
/// @param hasDots whether the slots need room for dots
/// @param rows the lines below the items on a full card, at most [#MAX_ROWS]
/// @param summary the only line below the items on a small card
/// @param clock how wrong the node's clock is; empty if it is correct
/// @param details what the rule decides by, unabridged, for tooltips and screen readers
public record CartContent(
    List<Slot> slots,
    boolean hasDots,
    List<Row> rows,
    Row summary,
    String clock,
    List<String> details) {
  static final int MAX_ROWS = 3;

  /// The place of one item.
  ///
  /// @param isChanged whether the item or its dots have just changed
  public record Slot(Item item, boolean isInCart, List<Dot> dots, boolean isChanged) {}

  /// One add that keeps an item in the cart.
  ///
  /// @param colour the index of the colour of the node that added the item
  public record Dot(String text, int colour) {}

  /// A line of text, which may be followed by a version vector.
  ///
  /// @param brief the text to use if there is no room for `text`
  /// @param isWarning whether the line reports a discarded update
  public record Row(String text, String brief, List<CardCell> vector, boolean isWarning) {
    static Row of(String text) {
      return new Row(text, text, List.of(), false);
    }

    static Row warning(String text) {
      return new Row(text, text, List.of(), true);
    }
  }

  /// Returns the first letter of each item in the cart, for a disc, or a dash for an empty cart.
  public String initials() {
    var initials =
        slots.stream()
            .filter(Slot::isInCart)
            .map(slot -> CartNames.item(slot.item()).substring(0, 1))
            .collect(Collectors.joining());
    return initials.isEmpty() ? "–" : initials.toUpperCase(Language.current());
  }
}
