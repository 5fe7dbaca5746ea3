package hearsay.journal.event;

import hearsay.base.text.Detail;
import hearsay.engine.crdt.Item;
import hearsay.engine.crdt.Operation;
import hearsay.engine.crdt.Update;
import java.time.Duration;
import java.util.Collection;
import java.util.List;
import java.util.Locale;
import java.util.stream.Collectors;

/// The names of items, carts, operations and timestamps, in the current language.
public final class CartNames {
  private static final long MILLIS_PER_SECOND = 1_000;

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

  /// Returns a timestamp as "1:05.250", or "−0:30.000" from a clock that is slow at the start. It
  /// always has milliseconds, because they may decide against a write that is yet to come.
  public static String time(long millis) {
    var size = Math.abs(millis);
    return (millis < 0 ? "−" : "")
        + clock(size / MILLIS_PER_SECOND)
        + String.format(Locale.ROOT, ".%03d", size % MILLIS_PER_SECOND);
  }

  /// Returns a clock's reading rounded down to whole seconds, such as "1:05" or "12:01:05".
  public static String wholeSeconds(long millis) {
    return (millis < 0 ? "−" : "") + clock(Math.abs(Math.floorDiv(millis, MILLIS_PER_SECOND)));
  }

  private static String clock(long seconds) {
    var time = Duration.ofSeconds(seconds);
    return time.toHours() == 0
        ? String.format(Locale.ROOT, "%d:%02d", time.toMinutes(), time.toSecondsPart())
        : String.format(
            Locale.ROOT,
            "%d:%02d:%02d",
            time.toHours(),
            time.toMinutesPart(),
            time.toSecondsPart());
  }
}
