package hearsay.ui.graph.model;

import hearsay.base.text.Language;
import hearsay.base.text.Texts;
import hearsay.engine.crdt.Item;
import hearsay.journal.event.CartNames;
import java.util.List;
import java.util.stream.Collectors;

/// A cart as its card draws it: the items, and what the rule decides by.
///
/// @param slots one for every [Item], so that each item keeps its place on all cards
/// @param hasDots whether the slots need room for dots
/// @param rows the lines below the items on a full card, at most [#MAX_ROWS]
/// @param summary the lines below the items on a small card, at most [#MAX_SUMMARY_ROWS]
/// @param hasSiblings whether a small card needs room for two lines
/// @param time the running clock and its error; empty unless timestamps decide
/// @param clock how wrong the node's clock is; empty if it is correct
/// @param details what the rule decides by, unabridged, for tooltips and screen readers
public record CartContent(
    List<Slot> slots,
    boolean hasDots,
    List<Row> rows,
    List<Row> summary,
    boolean hasSiblings,
    String time,
    String clock,
    List<String> details) {
  static final int MAX_ROWS = 3;
  static final int MAX_SUMMARY_ROWS = 2;

  private static final Texts CART = Texts.of(CartContent.class, "cart");

  /// How an item differs from the expected cart of the updates that the node has seen.
  public enum Anomaly {
    NONE,
    LOST,
    CAME_BACK;

    public String text() {
      return switch (this) {
        case NONE -> "";
        case LOST -> CART.get("item.lost");
        case CAME_BACK -> CART.get("item.back");
      };
    }
  }

  /// The place of one item.
  ///
  /// @param isChanged whether the item or its dots have just changed
  public record Slot(
      Item item,
      boolean isInCart,
      boolean isRemovable,
      List<Dot> dots,
      boolean isChanged,
      Anomaly anomaly) {}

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

  /// Returns the summary for a card that has room for one line only.
  public Row oneLine() {
    return switch (summary.size()) {
      case 0 -> Row.of("");
      case 1 -> summary.getFirst();
      default -> Row.of(CART.get("siblings", details.size()));
    };
  }

  CartContent withoutAnomalies() {
    var plain =
        slots.stream()
            .map(
                it ->
                    new Slot(
                        it.item, it.isInCart, it.isRemovable, it.dots, it.isChanged, Anomaly.NONE));
    return new CartContent(
        plain.toList(), hasDots, rows, summary, hasSiblings, time, clock, details);
  }

  /// Returns "eggs: lost", for screen readers.
  String anomalies() {
    return slots.stream()
        .filter(slot -> slot.anomaly != Anomaly.NONE)
        .map(slot -> CartNames.item(slot.item) + ": " + slot.anomaly.text())
        .collect(Collectors.joining(", "));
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
