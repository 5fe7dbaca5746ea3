package hearsay.ui.graph.model;

import hearsay.base.text.Texts;
import hearsay.engine.crdt.Basis;
import hearsay.engine.crdt.CartState;
import hearsay.engine.crdt.CounterState;
import hearsay.engine.crdt.Item;
import hearsay.engine.crdt.PnCounter;
import hearsay.journal.event.CartLedger;
import hearsay.journal.event.CartNames;
import hearsay.journal.snapshot.NodeSnapshot;
import hearsay.ui.graph.model.CartContent.Row;
import hearsay.ui.model.command.NodeCommands;
import hearsay.ui.model.entry.CartText;
import hearsay.ui.model.entry.Replicas;
import java.util.ArrayList;
import java.util.List;
import java.util.stream.Collectors;
import java.util.stream.Stream;

/// Builds the [CartContent] of one node.
public final class CartContents {
  private static final Texts CART = Texts.of(CartContents.class, "cart");

  private final NodeSnapshot node;
  private final CartState cart;
  private final Replicas replicas;
  private final CardMarks marks;

  /// The state before the changes that are highlighted.
  private final CartState earlier;

  private CartContents(NodeSnapshot node, CartState cart, Replicas replicas, CardMarks marks) {
    this.node = node;
    this.cart = cart;
    this.replicas = replicas;
    this.marks = marks;
    earlier =
        switch (marks.earlierStates().getOrDefault(node.name(), cart)) {
          case CartState state -> state;
          case CounterState _ -> cart;
        };
  }

  public static CartContent of(
      NodeSnapshot node, CartState cart, CartLedger ledger, Replicas replicas, CardMarks marks) {
    var contents = new CartContents(node, cart, replicas, marks);
    return switch (marks.isStateHidden() ? new Basis.None() : cart.view().basis()) {
      // The card shows a printed state as CustomContent.
      case Basis.None _, Basis.Printed _ ->
          contents.content(false, List.of(), Row.of(""), List.of());
      case Basis.Timestamp stamp -> contents.ofTimestamp(stamp, ledger);
      case Basis.Siblings(var siblings) -> contents.ofSiblings(siblings);
      case Basis.Dots dots -> contents.ofDots(dots);
    };
  }

  private CartContent ofTimestamp(Basis.Timestamp stamp, CartLedger ledger) {
    var rows = new ArrayList<Row>();
    var summary = Row.of(CartText.timestamp(stamp, replicas));
    rows.add(Row.of(CART.get("written", summary.text())));
    var discarded = DiscardedWrite.of(ledger, cart.history(), stamp);
    if (discarded.isPresent()) {
      var update = discarded.get().update();
      var time = CartNames.time(update.timeMillis());
      if (discarded.get().hadSeenWinner() && update.replica().equals(node.actor())) {
        var operation = CartNames.operation(update.operation());
        var isTie = update.timeMillis() == stamp.timeMillis();
        rows.add(Row.warning(CART.get(isTie ? "ignored.tie" : "ignored", operation, time)));
        summary = Row.warning(CART.get("ignored.brief", time, CartNames.time(stamp.timeMillis())));
      } else {
        var key = update.timeMillis() == stamp.timeMillis() ? "discarded.tie" : "discarded";
        rows.add(Row.warning(CART.get(key, replicas.label(update.replica()), time)));
      }
    } else if (node.clockOffsetMillis() == 0) {
      rows.add(Row.of(CART.get("clock", NodeCommands.clockName(0))));
    }
    return content(false, rows, summary, rows.stream().map(Row::text).toList());
  }

  private CartContent ofSiblings(List<Basis.Sibling> siblings) {
    var rows = new ArrayList<Row>();
    var details = new ArrayList<String>();
    for (var sibling : siblings) {
      var items = CartNames.items(sibling.items());
      var text = siblings.size() == 1 ? items : CART.get("sibling", items);
      rows.add(new Row(text, items, cells(sibling.vector()), false));
      details.add(CART.get("details.sibling", text, vector(sibling.vector())));
    }
    var summary =
        switch (rows.size()) {
          case 0 -> Row.of("");
          case 1 -> new Row(CART.get("vector"), "", rows.getFirst().vector(), false);
          default -> Row.of(CART.get("siblings", rows.size()));
        };
    if (rows.size() > CartContent.MAX_ROWS) {
      rows.subList(CartContent.MAX_ROWS - 1, rows.size()).clear();
      rows.add(Row.of(CART.get("siblings.more", siblings.size() - rows.size())));
    }
    return content(false, rows, summary, details);
  }

  private CartContent ofDots(Basis.Dots dots) {
    var details = new ArrayList<String>();
    for (var item : cart.items()) {
      var texts = dots(cart, item).stream().map(CartContent.Dot::text);
      details.add(
          CART.get("details.dots", CartNames.item(item), texts.collect(Collectors.joining(" "))));
    }
    if (!dots.seen().isEmpty()) {
      details.add(CART.get("details.seen", vector(dots.seen())));
    }
    var seen = new Row(CART.get("seen"), CART.get("seen.brief"), cells(dots.seen()), false);
    return content(true, List.of(seen), dots.seen().isEmpty() ? Row.of("") : seen, details);
  }

  private CartContent content(boolean hasDots, List<Row> rows, Row summary, List<String> details) {
    var offsetMillis = marks.isStateHidden() ? 0 : node.clockOffsetMillis();
    var isUnused = rows.isEmpty() && cart.history().isEmpty() && !marks.isStateHidden();
    return new CartContent(
        Stream.of(Item.values()).map(item -> slot(item, hasDots)).toList(),
        hasDots,
        isUnused ? List.of(Row.of(CART.get("unused"))) : List.copyOf(rows),
        summary,
        offsetMillis == 0 ? "" : CART.get("clock", NodeCommands.clockName(offsetMillis)),
        List.copyOf(details));
  }

  private CartContent.Slot slot(Item item, boolean hasDots) {
    var isInCart = cart.items().contains(item);
    var dots = dots(cart, item);
    var isChanged = isInCart != earlier.items().contains(item) || !dots.equals(dots(earlier, item));
    return new CartContent.Slot(item, isInCart, hasDots ? dots : List.of(), isChanged);
  }

  private List<CartContent.Dot> dots(CartState state, Item item) {
    return switch (state.view().basis()) {
      case Basis.Dots(var dots, _) ->
          dots.stream()
              .filter(dot -> dot.item() == item)
              .map(
                  dot ->
                      new CartContent.Dot(
                          CartText.dot(dot, replicas), Replicas.colour(dot.replica().name())))
              .toList();
      case Basis.None _, Basis.Timestamp _, Basis.Siblings _, Basis.Printed _ -> List.of();
    };
  }

  private List<CardCell> cells(PnCounter vector) {
    return replicas.row(vector).stream()
        .map(
            entry ->
                new CardCell(
                    entry.label(),
                    Long.toString(entry.increments()),
                    entry.isEmpty() ? CardCell.EMPTY : entry.colour(),
                    (double) entry.increments(),
                    entry.increments() > earlier.history().tally(entry.actor()).increments(),
                    false,
                    marks.pointedAt().contains(entry.actor().name())))
        .toList();
  }

  private String vector(PnCounter vector) {
    return vector.isEmpty() ? "0" : String.join(" ", CartText.entries(vector, replicas));
  }
}
