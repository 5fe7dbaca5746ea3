package hearsay.ui.inspector;

import hearsay.base.text.Texts;
import hearsay.engine.crdt.Basis;
import hearsay.engine.crdt.CartState;
import hearsay.journal.description.CartText;
import hearsay.journal.event.CartLedger;
import hearsay.journal.event.CartNames;
import hearsay.journal.snapshot.ExpectedCart;
import hearsay.journal.snapshot.NodeSnapshot;
import hearsay.ui.inspector.content.Cell;
import hearsay.ui.inspector.content.Row;
import hearsay.ui.inspector.content.Section;
import hearsay.ui.inspector.content.SectionColumn;
import hearsay.ui.inspector.content.Tone;
import hearsay.ui.model.selection.Selection;
import java.util.ArrayList;
import java.util.List;
import org.jspecify.annotations.Nullable;

/// The sections about a node's cart: its items and clock, what its rule decides by, and the updates
/// that it has seen.
record CartSections(InspectionContext context, NodeSnapshot node, CartState cart, CartRows texts) {
  private static final Texts CART = Texts.of(CartSections.class, "cart");

  private static final int MAX_LISTED_UPDATES = 8;
  private static final long MILLI_NANOS = 1_000_000;

  /// @param last the node's latest state change, or null
  static List<Section> of(
      InspectionContext context, NodeSnapshot node, CartState cart, @Nullable StateChange last) {
    var sections = new CartSections(context, node, cart, CartRows.of(context.snapshot()));
    if (cart.view().basis() instanceof Basis.None && !cart.history().isEmpty()) {
      return List.of(sections.items(last), sections.history()); // the items are the whole state
    }
    var basis =
        cart.rule().isCustom()
            ? new CustomSections(context.snapshot()).state(cart)
            : sections.basis();
    return List.of(sections.items(last), basis, sections.history());
  }

  private Section items(@Nullable StateChange last) {
    var rows = new ArrayList<Row>();
    rows.add(Row.cells(Cell.quiet(CART.get("items")), Cell.strong(CartNames.items(cart.items()))));
    if (last != null && last.after().equals(cart)) {
      var cause = last.cause(context.snapshot());
      CartRows.cart(last.before())
          .map(CartState::items)
          .filter(items -> !items.equals(cart.items()))
          .map(
              items ->
                  Row.labelled(CART.get("before"), CART.get("was", CartNames.items(items), cause)))
          .ifPresent(rows::add);
    }
    var expected = ExpectedCart.compare(context.snapshot(), cart);
    rows.add(Row.labelled(CART.get("expected"), CartNames.items(expected.items())));
    if (!expected.lost().isEmpty()) {
      rows.add(anomaly("lost", CartNames.items(expected.lost())));
    }
    var unexpected = cart.items().stream().filter(it -> !expected.items().contains(it)).toList();
    if (!unexpected.isEmpty()) {
      rows.add(anomaly("unexpected", CartNames.items(unexpected)));
    }
    rows.add(Row.labelled(CART.get("clock"), clock()));
    return Section.of(CART.get("cart"), SectionColumn.FACTS, rows);
  }

  private static Row anomaly(String key, String items) {
    return Row.cells(Cell.quiet(CART.get(key)), new Cell(items, Tone.CUT));
  }

  private String clock() {
    var wallMillis = context.showing().wallNanos() / MILLI_NANOS;
    var millis =
        context.journal().clockMillis(context.snapshot(), wallMillis) + node.clockOffsetMillis();
    return CartNames.time(millis) + " · " + CartText.clockName(node.clockOffsetMillis());
  }

  private Section basis() {
    var rows = texts.basis(cart.view());
    return Section.of(
        CART.get("basis"),
        SectionColumn.FACTS,
        rows.isEmpty() ? List.of(Row.text(CART.get("basis.none"))) : rows);
  }

  /// Lists the cluster's latest updates, and marks those that the node has not seen.
  private Section history() {
    var all = context.snapshot().cartLedger().entries();
    var rows = new ArrayList<Row>();
    rows.add(Row.text(CART.get("history.seen", texts.vector(cart.history()))));
    all.reversed().stream().limit(MAX_LISTED_UPDATES).map(this::update).forEach(rows::add);
    var older = context.snapshot().operations().increments().longValue() - MAX_LISTED_UPDATES;
    if (older > 0) {
      rows.add(Row.text(CART.get("history.older", older)));
    }
    return Section.of(CART.get("history"), SectionColumn.UPDATES, rows);
  }

  private Row update(CartLedger.Entry entry) {
    var update = entry.update();
    var isSeen = update.isIn(cart.history());
    var name = texts.replicas().label(update.replica()) + "·" + update.number();
    var cells =
        List.of(
            Cell.ofNode(name, update.replica().name()),
            Cell.of(CartNames.operation(update.operation())),
            Cell.quiet(CartNames.time(update.timeMillis())),
            Cell.quiet(isSeen ? "" : CART.get("history.unseen")));
    return new Row.Cells(cells, isSeen ? Row.Highlight.NONE : Row.Highlight.BEHIND, Selection.NONE);
  }
}
