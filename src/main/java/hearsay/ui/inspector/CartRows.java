package hearsay.ui.inspector;

import hearsay.base.text.Texts;
import hearsay.engine.crdt.Basis;
import hearsay.engine.crdt.CartState;
import hearsay.engine.crdt.CartView;
import hearsay.engine.crdt.CounterState;
import hearsay.engine.crdt.Item;
import hearsay.engine.crdt.PnCounter;
import hearsay.engine.crdt.ReplicaState;
import hearsay.engine.crdt.Update;
import hearsay.journal.description.CartText;
import hearsay.journal.description.Replicas;
import hearsay.journal.event.CartNames;
import hearsay.journal.snapshot.ClusterSnapshot;
import hearsay.journal.snapshot.PnOperations;
import hearsay.ui.inspector.content.Row;
import java.util.ArrayList;
import java.util.List;
import java.util.Optional;
import java.util.stream.Collectors;

/// The rows and phrases that describe a cart, whether a node holds it or a message carries it.
record CartRows(ClusterSnapshot snapshot, Replicas replicas) {
  private static final Texts CART = Texts.of(CartRows.class, "cart");

  private static final int MAX_NAMED_UPDATES = 6;

  static CartRows of(ClusterSnapshot snapshot) {
    return new CartRows(snapshot, Replicas.of(snapshot));
  }

  static Optional<CartState> cart(ReplicaState state) {
    return switch (state) {
      case CartState cart -> Optional.of(cart);
      case CounterState _ -> Optional.empty();
    };
  }

  /// Returns what the rule decides by, unabridged.
  List<Row> basis(CartView cart) {
    return switch (cart.basis()) {
      // CustomSections gives a printed state a section of its own.
      case Basis.None _, Basis.Printed _ -> List.of();
      case Basis.Timestamp stamp ->
          List.of(Row.labelled(CART.get("timestamp"), CartText.timestamp(stamp, replicas)));
      case Basis.Siblings(var siblings) ->
          siblings.stream().map(sibling -> sibling(sibling, siblings.size())).toList();
      case Basis.Dots dots -> dots(cart, dots);
    };
  }

  private Row sibling(Basis.Sibling sibling, int count) {
    var vector = vector(sibling.vector());
    return count == 1
        ? Row.labelled(CART.get("vector"), vector)
        : Row.labelled(
            CART.get("sibling"),
            CART.get("sibling.with", CartNames.items(sibling.items()), vector));
  }

  private List<Row> dots(CartView cart, Basis.Dots basis) {
    var rows = new ArrayList<Row>();
    for (var item : cart.items()) {
      rows.add(Row.labelled(CART.get("dots", CartNames.item(item)), dotsOf(item, basis)));
    }
    if (!basis.seen().isEmpty()) {
      rows.add(Row.labelled(CART.get("vector"), vector(basis.seen())));
    }
    return rows;
  }

  private String dotsOf(Item item, Basis.Dots basis) {
    return basis.dots().stream()
        .filter(dot -> dot.item() == item)
        .map(dot -> CartText.dot(dot, replicas))
        .collect(Collectors.joining(" "));
  }

  /// Returns "n1:2 n2:1".
  String vector(PnCounter vector) {
    return vector.isEmpty()
        ? CART.get("none")
        : String.join(" ", CartText.entries(vector, replicas));
  }

  /// Names the updates that are in `history` but not in `known`, or counts them if they are many or
  /// no longer recorded.
  String updates(PnCounter known, PnCounter history) {
    var count = PnOperations.sum(PnOperations.missing(known, history)).increments();
    var updates = snapshot.cartLedger().between(known, history);
    if (count == 0) {
      return CART.get("none");
    }
    return count == updates.size() && count <= MAX_NAMED_UPDATES
        ? updates.stream().map(this::update).collect(Collectors.joining(", "))
        : CART.get("updates", count);
  }

  private String update(Update update) {
    return CART.get(
        "update.at", CartNames.operation(update.operation()), replicas.label(update.replica()));
  }
}
