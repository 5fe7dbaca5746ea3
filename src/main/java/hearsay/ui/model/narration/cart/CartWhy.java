package hearsay.ui.model.narration.cart;

import hearsay.base.text.Texts;
import hearsay.engine.crdt.Basis;
import hearsay.engine.crdt.CartState;
import hearsay.engine.crdt.Operation;
import hearsay.journal.event.CartNames;
import hearsay.journal.snapshot.ClusterSnapshot;
import hearsay.journal.snapshot.ExpectedCart;
import java.util.ArrayList;
import java.util.List;
import java.util.Optional;

/// The lines of "Why?" that derive a cart: what is expected, and what the rule did instead.
public final class CartWhy {
  private static final Texts CART = Texts.of(CartWhy.class, "cart");

  private static final int MAX_REASONS = 6;

  private CartWhy() {}

  public static List<String> lines(ClusterSnapshot now) {
    var lines = new ArrayList<String>();
    if (now.running().isEmpty()) {
      return lines;
    }
    if (!ExpectedCart.lostUpdates(now).isEmpty()) {
      lines.add(CART.get("why.crash"));
    }
    lines.add(CART.get("why.expected", CartNames.items(ExpectedCart.ofAll(now))));
    CartNarrator.agreed(now).ifPresent(cart -> lines.addAll(derivation(cart, now)));
    now.running().stream()
        .flatMap(node -> ExpectedCart.cartOf(node.state()).stream())
        .flatMap(cart -> principle(cart.view().basis()).stream())
        .findFirst()
        .ifPresent(lines::add);
    return lines;
  }

  /// Names an update for each item that was lost or came back. This does not depend on the rule.
  public static List<String> overruled(CartState cart, ClusterSnapshot now) {
    var lines = new ArrayList<String>();
    var sentences = new CartSentences(now);
    for (var entry : new CartOutcome(cart, now).overruled()) {
      if (entry.update().operation() instanceof Operation.OnCart operation) {
        lines.add(
            CART.get(
                operation instanceof Operation.Add ? "why.lost" : "why.back",
                sentences.update(entry.update()),
                CartNames.item(operation.item())));
      }
    }
    return lines;
  }

  private static List<String> derivation(CartState cart, ClusterSnapshot now) {
    var lines = new ArrayList<>(overruled(cart, now));
    var ofSeen = ExpectedCart.ofSeen(now, cart.history());
    if (!lines.isEmpty() && !ofSeen.equals(ExpectedCart.ofAll(now))) {
      lines.addFirst(CART.get("why.seen", CartNames.items(ofSeen)));
    }
    var sentences = new CartSentences(now);
    new CartOutcome(cart, now)
        .reasons().stream().limit(MAX_REASONS).map(sentences::sentence).forEach(lines::add);
    if (cart.view().basis() instanceof Basis.Siblings(var siblings) && siblings.size() > 1) {
      for (var sibling : siblings) {
        var vector = sentences.vector(sibling.vector(), cart.history());
        lines.add(CART.get("why.sibling", vector, CartNames.items(sibling.items())));
      }
    }
    return lines;
  }

  private static Optional<String> principle(Basis basis) {
    return switch (basis) {
      case Basis.None _, Basis.Printed _ -> Optional.empty();
      case Basis.Timestamp _ -> Optional.of(CART.get("why.timestamps"));
      case Basis.Siblings _ -> Optional.of(CART.get("why.siblings"));
      case Basis.Dots _ -> Optional.of(CART.get("why.dots"));
    };
  }
}
