package hearsay.ui.inspector;

import hearsay.base.text.Texts;
import hearsay.engine.crdt.CartState;
import hearsay.journal.event.CartNames;
import hearsay.journal.event.JournalEvent;
import hearsay.journal.snapshot.ClusterSnapshot;
import hearsay.journal.snapshot.ExpectedCart;
import hearsay.ui.inspector.content.Cell;
import hearsay.ui.inspector.content.Row;
import hearsay.ui.inspector.content.Section;
import hearsay.ui.inspector.content.SectionColumn;
import hearsay.ui.inspector.content.Tone;
import hearsay.ui.model.narration.cart.CartMerge;
import java.util.ArrayList;
import java.util.List;
import java.util.Optional;

/// The sections about two carts: a message and its receiver, or two compared nodes. The window
/// never calls a rule, so it shows the result of a merge only after a node has made it.
final class CartMergeSections {
  private static final Texts CART = Texts.of(CartMergeSections.class, "cart");

  private CartMergeSections() {}

  /// Describes the cart in a message and, if it was delivered, what the merge did.
  static List<Section> ofMessage(
      ClusterSnapshot snapshot, CartState sent, Optional<JournalEvent.FrameDelivered> delivery) {
    var texts = CartRows.of(snapshot);
    var rows = new ArrayList<>(cart(texts, CART.get("cart.label"), sent));
    rows.add(Row.labelled(CART.get("history.label"), texts.vector(sent.history())));
    var sections = new ArrayList<Section>();
    sections.add(Section.of(CART.get("carried"), SectionColumn.FACTS, rows));
    delivery.flatMap(delivered -> merge(texts, sent, delivered)).ifPresent(sections::add);
    return sections;
  }

  private static Optional<Section> merge(
      CartRows texts, CartState sent, JournalEvent.FrameDelivered delivery) {
    var before = CartRows.cart(delivery.before()).orElse(null);
    var after = CartRows.cart(delivery.after()).orElse(null);
    if (before == null || after == null) {
      return Optional.empty();
    }
    var rows = new ArrayList<Row>();
    var why = CartMerge.explain(texts.snapshot(), delivery, sent);
    if (!why.isEmpty()) {
      rows.add(new Row.Text(why, Tone.PLAIN));
    }
    rows.add(Row.labelled(CART.get("new"), texts.updates(before.history(), after.history())));
    if (after.equals(before)) {
      rows.addAll(cart(texts, CART.get("kept"), before));
    } else {
      rows.addAll(cart(texts, CART.get("before"), before));
      rows.addAll(cart(texts, CART.get("after"), after));
    }
    return Optional.of(
        Section.of(CART.get("merge", delivery.link().to()), SectionColumn.FACTS, rows));
  }

  /// Compares two nodes' carts by the updates that each has seen.
  static List<Row> comparison(
      ClusterSnapshot snapshot, String one, CartState mine, String other, CartState theirs) {
    var texts = CartRows.of(snapshot);
    var rows = new ArrayList<>(cart(texts, one, mine));
    rows.add(Row.labelled(CART.get("only", one), texts.updates(theirs.history(), mine.history())));
    rows.addAll(cart(texts, other, theirs));
    rows.add(
        Row.labelled(CART.get("only", other), texts.updates(mine.history(), theirs.history())));
    rows.add(Row.text(order(one, mine, other, theirs)));
    var expected = ExpectedCart.ofSeen(snapshot, mine.history().merge(theirs.history()));
    rows.add(Row.text(CART.get("compare.expected", CartNames.items(expected))));
    return rows;
  }

  private static String order(String one, CartState mine, String other, CartState theirs) {
    var isAhead = mine.history().covers(theirs.history());
    var isBehind = theirs.history().covers(mine.history());
    if (isAhead && isBehind) {
      return CART.get("compare.same");
    }
    if (isAhead || isBehind) {
      return CART.get("compare.covers", isAhead ? one : other, isAhead ? other : one);
    }
    return CART.get("compare.concurrent");
  }

  private static List<Row> cart(CartRows texts, String label, CartState cart) {
    var rows = new ArrayList<Row>();
    rows.add(Row.cells(Cell.strong(label), Cell.strong(CartNames.items(cart.items()))));
    rows.addAll(texts.basis(cart.view()));
    return rows;
  }
}
