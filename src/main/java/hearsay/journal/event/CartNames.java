package hearsay.journal.event;

import hearsay.base.text.Detail;
import hearsay.engine.crdt.Item;
import hearsay.engine.crdt.Operation;
import hearsay.engine.crdt.Update;
import java.util.Collection;
import java.util.List;
import java.util.Locale;
import java.util.stream.Collectors;

/// The names of items, carts, operations and timestamps, in the current language.
public final class CartNames {
  private static final long MILLIS_PER_SECOND = 1_000;
  private static final long MILLIS_PER_MINUTE = 60_000;

  private CartNames() {}

  /// Returns "milk".
  public static String item(Item item) {
    return item.label().text();
  }

  /// Returns "milk, eggs", or "empty".
  public static String items(Collection<Item> items) {
    return items.isEmpty()
        ? Detail.of("cart.empty").text()
        : items.stream().sorted().map(CartNames::item).collect(Collectors.joining(", "));
  }

  /// Returns "+milk", "−milk", "+1" or "−10".
  public static String operation(Operation operation) {
    return switch (operation) {
      case Operation.OnCounter counted -> NodeNames.signed(counted.tally());
      case Operation.OnCart edit -> label(edit).text();
    };
  }

  /// Returns "+milk, −eggs".
  public static String operations(List<Update> updates) {
    return updates.stream()
        .map(update -> operation(update.operation()))
        .collect(Collectors.joining(", "));
  }

  /// Returns the translatable form of "+milk" or "−milk".
  public static Detail label(Operation.OnCart operation) {
    return switch (operation) {
      case Operation.Add(var item) -> Detail.of("cart.add", item.label());
      case Operation.Remove(var item) -> Detail.of("cart.remove", item.label());
    };
  }

  /// Returns a timestamp as "1:05.250", or "−0:30.000" from a clock that is slow at the start.
  public static String time(long millis) {
    return String.format(
        Locale.ROOT,
        "%s%d:%02d.%03d",
        millis < 0 ? "−" : "",
        Math.abs(millis / MILLIS_PER_MINUTE),
        Math.abs(millis % MILLIS_PER_MINUTE / MILLIS_PER_SECOND),
        Math.abs(millis % MILLIS_PER_SECOND));
  }
}
