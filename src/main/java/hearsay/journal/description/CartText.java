package hearsay.journal.description;

import hearsay.base.text.Texts;
import hearsay.engine.crdt.Basis;
import hearsay.journal.event.CartNames;

/// The notation for clocks, timestamps, dots and version vectors in all views.
public final class CartText {
  private static final Texts CART = Texts.of(CartText.class, "cart");
  private static final long HOUR_MILLIS = 3_600_000;

  private CartText() {}

  /// Returns "0:09.250 by n2".
  public static String timestamp(Basis.Timestamp stamp, Replicas replicas) {
    return CART.get("stamp", CartNames.time(stamp.timeMillis()), replicas.label(stamp.writer()));
  }

  /// Returns "10 s slow", "correct" or "12 h fast".
  public static String clockName(long offsetMillis) {
    if (offsetMillis != 0 && offsetMillis % HOUR_MILLIS == 0) {
      var key = offsetMillis < 0 ? "clock.slow.hours" : "clock.fast.hours";
      return CART.get(key, Math.abs(offsetMillis / HOUR_MILLIS));
    }
    return offsetMillis == 0
        ? CART.get("clock.correct")
        : CART.get(offsetMillis < 0 ? "clock.slow" : "clock.fast", Math.abs(offsetMillis / 1e3));
  }

  /// Returns "n1·2".
  public static String dot(Basis.Dot dot, Replicas replicas) {
    return replicas.label(dot.replica()) + "·" + dot.number();
  }
}
