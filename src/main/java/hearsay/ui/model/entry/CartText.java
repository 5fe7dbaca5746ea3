package hearsay.ui.model.entry;

import hearsay.base.text.Texts;
import hearsay.engine.crdt.Basis;
import hearsay.engine.crdt.PnCounter;
import java.util.List;

/// The notation for timestamps, dots and version vectors in all views.
public final class CartText {
  private static final Texts CART = Texts.of(CartText.class, "cart");

  private CartText() {}

  /// Returns "0:09 by n2".
  public static String timestamp(Basis.Timestamp stamp, Replicas replicas) {
    return CART.get("stamp", replicas.time(stamp.timeMillis()), replicas.label(stamp.writer()));
  }

  /// Returns "n1·2".
  public static String dot(Basis.Dot dot, Replicas replicas) {
    return replicas.label(dot.replica()) + "·" + dot.number();
  }

  /// Returns the entries that are not zero, such as "n1:2".
  public static List<String> entries(PnCounter vector, Replicas replicas) {
    return replicas.entries(vector).stream()
        .map(entry -> entry.label() + ":" + entry.increments())
        .toList();
  }
}
