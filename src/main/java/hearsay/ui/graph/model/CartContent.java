package hearsay.ui.graph.model;

import hearsay.base.text.Language;
import hearsay.base.text.Texts;
import hearsay.engine.crdt.Item;
import hearsay.journal.description.Description.Cell;
import hearsay.journal.event.CartNames;
import java.util.List;
import java.util.stream.Collectors;
import java.util.stream.Stream;
import org.jspecify.annotations.Nullable;

/// The items and the clock on the card of a cart.
///
/// @param slots one for every [Item], so that each item keeps its place on all cards; none if the
///   node is down
/// @param time the running clock and its error; empty unless timestamps decide
/// @param clock how wrong the node's clock is; empty if it is correct
public record CartContent(List<Slot> slots, String time, String clock) {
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
  /// @param missing the entry of a node whose add or remove of the item has not arrived yet
  public record Slot(
      Item item,
      boolean isInCart,
      boolean isRemovable,
      List<Cell> dots,
      boolean isChanged,
      Anomaly anomaly,
      @Nullable Cell missing) {}

  CartContent withoutAnomalies() {
    var plain =
        slots.stream()
            .map(it ->
                new Slot(
                    it.item,
                    it.isInCart,
                    it.isRemovable,
                    it.dots,
                    it.isChanged,
                    Anomaly.NONE,
                    null));
    return new CartContent(plain.toList(), time, clock);
  }

  Stream<Cell> missing() {
    return slots.stream().flatMap(slot -> Stream.ofNullable(slot.missing));
  }

  /// Returns "eggs: lost", or an empty string if the cart is as expected.
  String anomalies() {
    return slots.stream()
        .filter(slot -> slot.anomaly != Anomaly.NONE)
        .map(slot -> CartNames.item(slot.item) + ": " + slot.anomaly.text())
        .collect(Collectors.joining(", "));
  }

  /// Returns the first letter of each item in the cart, for a tiny card, or a dash for an empty
  /// cart.
  public String initials() {
    var initials =
        slots.stream()
            .filter(Slot::isInCart)
            .map(slot -> CartNames.item(slot.item()).substring(0, 1))
            .collect(Collectors.joining());
    return initials.isEmpty() ? "–" : initials.toUpperCase(Language.current());
  }
}
