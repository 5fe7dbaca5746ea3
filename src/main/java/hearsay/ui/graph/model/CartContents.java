package hearsay.ui.graph.model;

import hearsay.base.text.Texts;
import hearsay.engine.crdt.Basis;
import hearsay.engine.crdt.CartState;
import hearsay.engine.crdt.CounterState;
import hearsay.engine.crdt.Item;
import hearsay.engine.crdt.PnCounter;
import hearsay.journal.description.CartText;
import hearsay.journal.description.Replicas;
import hearsay.journal.event.CartLedger;
import hearsay.journal.event.CartNames;
import hearsay.journal.snapshot.ClusterSnapshot;
import hearsay.journal.snapshot.DiscardedWrite;
import hearsay.journal.snapshot.ExpectedCart;
import hearsay.journal.snapshot.NodeSnapshot;
import hearsay.ui.graph.model.CartContent.Anomaly;
import hearsay.ui.graph.model.CartContent.Row;
import java.util.ArrayList;
import java.util.List;
import java.util.stream.Collectors;
import java.util.stream.Stream;

/// Builds the [CartContent] of one node.
public final class CartContents {
  private static final Texts CART = Texts.of(CartContents.class, "cart");

  private final NodeSnapshot node;
  private final CartState cart;
  private final ExpectedCart expected;
  private final Basis basis;
  private final Replicas replicas;
  private final CardMarks marks;

  /// The state before the changes that are highlighted.
  private final CartState earlier;

  private CartContents(
      NodeSnapshot node,
      CartState cart,
      ExpectedCart expected,
      Replicas replicas,
      CardMarks marks) {
    this.node = node;
    this.cart = cart;
    this.expected = expected;
    basis = marks.isStateHidden() ? new Basis.None() : cart.view().basis();
    this.replicas = replicas;
    this.marks = marks;
    earlier =
        switch (marks.earlierStates().getOrDefault(node.name(), cart)) {
          case CartState state -> state;
          case CounterState _ -> cart;
        };
  }

  public static CartContent of(
      NodeSnapshot node,
      CartState cart,
      ClusterSnapshot snapshot,
      Replicas replicas,
      CardMarks marks) {
    var contents =
        new CartContents(node, cart, ExpectedCart.compare(snapshot, cart), replicas, marks);
    return switch (contents.basis) {
      // The card shows a printed state as CustomContent.
      case Basis.None _, Basis.Printed _ -> contents.content(List.of(), List.of(), List.of());
      case Basis.Timestamp stamp -> contents.ofTimestamp(stamp, snapshot.cartLedger());
      case Basis.Siblings(var siblings) -> contents.ofSiblings(siblings);
      case Basis.Dots dots -> contents.ofDots(dots);
    };
  }

  private CartContent ofTimestamp(Basis.Timestamp stamp, CartLedger ledger) {
    var winner = CartText.timestamp(stamp, replicas);
    var written = Row.of(CART.get("written", winner));
    var discarded = DiscardedWrite.of(ledger, node.actor(), cart.history(), stamp);
    if (discarded.isEmpty()) {
      return content(List.of(written), List.of(Row.of(winner)), List.of(written.text()));
    }
    var update = discarded.get().update();
    var operation = CartNames.operation(update.operation());
    var time = replicas.time(update.timeMillis());
    var verb = discarded.get().hadSeenWinner() ? "ignored" : "discarded";
    var isTie = update.timeMillis() == stamp.timeMillis();
    var own = replicas.label(update.replica());
    var other = replicas.label(stamp.writer());
    var reason = isTie ? CART.get("tie", own, other) : CART.get(verb, operation, time);
    var brief = isTie ? reason : CART.get(verb + ".brief", time, replicas.time(stamp.timeMillis()));
    return content(
        List.of(written, Row.warning(reason)),
        List.of(Row.warning(brief)),
        List.of(written.text(), isTie ? CART.get("details.tie", own, other) : reason));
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
    return content(
        first(rows, CartContent.MAX_ROWS), first(rows, CartContent.MAX_SUMMARY_ROWS), details);
  }

  /// Returns at most `max` rows. The last one counts the siblings that do not fit.
  private static List<Row> first(List<Row> siblings, int max) {
    if (siblings.size() <= max) {
      return siblings;
    }
    var rows = new ArrayList<>(siblings.subList(0, max - 1));
    rows.add(Row.of(CART.get("siblings.more", siblings.size() - rows.size())));
    return rows;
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
    return content(List.of(seen), dots.seen().isEmpty() ? List.of() : List.of(seen), details);
  }

  private CartContent content(List<Row> rows, List<Row> summary, List<String> details) {
    var offsetMillis = marks.isStateHidden() ? 0 : node.clockOffsetMillis();
    var isUnused = rows.isEmpty() && cart.history().isEmpty() && !marks.isStateHidden();
    return new CartContent(
        Stream.of(Item.values()).map(this::slot).toList(),
        basis instanceof Basis.Dots,
        isUnused ? List.of(Row.of(CART.get("unused"))) : List.copyOf(rows),
        List.copyOf(summary),
        basis instanceof Basis.Siblings,
        time(),
        offsetMillis == 0 ? "" : CART.get("clock", CartText.clockName(offsetMillis)),
        List.copyOf(details));
  }

  private String time() {
    var hasTimestamps = cart.rule().usesClocks() && !cart.rule().isCustom();
    if (!hasTimestamps || marks.isStateHidden() || marks.clockMillis().isEmpty()) {
      return "";
    }
    var offsetMillis = node.clockOffsetMillis();
    var time = CartNames.wholeSeconds(marks.clockMillis().getAsLong() + offsetMillis);
    return offsetMillis == 0 ? time : time + " · " + CartText.clockName(offsetMillis);
  }

  private CartContent.Slot slot(Item item) {
    var isInCart = cart.items().contains(item);
    var dots = dots(cart, item);
    var isChanged = isInCart != earlier.items().contains(item) || !dots.equals(dots(earlier, item));
    var shownDots = basis instanceof Basis.Dots ? dots : List.<CartContent.Dot>of();
    var isRemovable = isInCart && cart.rule().hasRemove();
    return new CartContent.Slot(item, isInCart, isRemovable, shownDots, isChanged, anomaly(item));
  }

  private Anomaly anomaly(Item item) {
    if (marks.isStateHidden() || node.isDown()) {
      return Anomaly.NONE;
    }
    if (expected.lost().contains(item)) {
      return Anomaly.LOST;
    }
    return expected.cameBack().contains(item) ? Anomaly.CAME_BACK : Anomaly.NONE;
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
