package hearsay.ui.graph.model;

import static java.util.Objects.requireNonNull;

import hearsay.base.text.Texts;
import hearsay.engine.crdt.ActorId;
import hearsay.engine.crdt.CartState;
import hearsay.engine.crdt.CounterState;
import hearsay.engine.crdt.Item;
import hearsay.engine.crdt.Operation;
import hearsay.engine.crdt.ReplicaState;
import hearsay.engine.crdt.StateHash;
import hearsay.engine.crdt.Tally;
import hearsay.journal.description.CartText;
import hearsay.journal.description.Description;
import hearsay.journal.description.Description.Cell;
import hearsay.journal.description.Description.Kind;
import hearsay.journal.description.Description.Mark;
import hearsay.journal.description.Description.Row;
import hearsay.journal.description.Entry;
import hearsay.journal.description.EntryStyle;
import hearsay.journal.description.ExpectedValue;
import hearsay.journal.description.NumberText;
import hearsay.journal.description.Replicas;
import hearsay.journal.description.Unconfirmed;
import hearsay.journal.event.CartNames;
import hearsay.journal.snapshot.ClusterSnapshot;
import hearsay.journal.snapshot.ExpectedCart;
import hearsay.journal.snapshot.NodeSnapshot;
import hearsay.ui.graph.model.CartContent.Anomaly;
import hearsay.ui.graph.model.CartContent.Slot;
import java.util.ArrayList;
import java.util.EnumMap;
import java.util.EnumSet;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.OptionalInt;
import java.util.Set;
import java.util.stream.Collectors;
import org.jspecify.annotations.Nullable;

/// Builds the [CardContent] of the nodes of one snapshot, by adding marks to their descriptions.
public final class CardContents {
  private static final Texts CART = Texts.of(CardContents.class, "cart");
  private static final Texts RULE = Texts.of(CardContents.class, "rule");
  private static final Texts STATE = Texts.of(CardContents.class, "state");

  private final ClusterSnapshot snapshot;
  private final Replicas replicas;
  private final CardMarks marks;
  private final Unconfirmed unconfirmed;
  private final PrintedStates printed;
  private final Map<StateHash, CardContent> ofCrowd = new HashMap<>();

  public CardContents(
      ClusterSnapshot snapshot, Replicas replicas, CardMarks marks, Unconfirmed unconfirmed) {
    this.snapshot = snapshot;
    this.replicas = replicas;
    this.marks = marks;
    this.unconfirmed = unconfirmed;
    printed = PrintedStates.of(snapshot, replicas);
  }

  public CardContent of(NodeSnapshot node) {
    if (node.isDown()) {
      var cart = snapshot.rule().type().isCounter() ? null : new CartContent(List.of(), "", "");
      return new CardContent(List.of(), cart, "", 0, 0);
    }
    // An external node may report a value without sending the entries that add up to it.
    if (marks.isStateHidden()
        || !node.hasKnownValue()
        || (node.isExternal() && !node.shownHash().equals(node.state().hash()))) {
      return new CardContent(List.of(), cart(node, List.of(), List.of()), "", 0, 0);
    }
    // Describing each node of a large cluster would be slow, so equal states share one row.
    if (snapshot.nodes().size() > Replicas.MAX_BAR_NODES || node.isTraced()) {
      var hasEntries =
          node.isRunning()
              && node.state().rule().isStateBasedCounter()
              && node.state().rule().type().hasHistory();
      return hasEntries
          ? ofCrowd.computeIfAbsent(node.state().hash(), _ -> brief(node.state()))
          : CardContent.NONE;
    }
    var described = Description.of(node, replicas).rows();
    var earlier = earlier(node);
    var before = earlier.equals(node.state()) ? described : Description.aligned(earlier, replicas);
    var rows = new ArrayList<Row>();
    for (var row : described) {
      rows.addAll(shown(row, node, before));
    }
    var buffered = snapshot.broadcasts().filter(_ -> node.isRunning());
    return new CardContent(
        List.copyOf(rows),
        cart(node, described, before),
        correction(node),
        printed.differsAt(),
        buffered.map(all -> all.buffer(node).buffered().size()).orElse(0));
  }

  /// Returns a counter's entries if they are few.
  private CardContent brief(ReplicaState state) {
    if (state.history().size() > Replicas.MAX_ROW_ENTRIES) {
      return CardContent.NONE;
    }
    var cells = replicas.entries(state).stream().map(Entry::cell).toList();
    return CardContent.of(List.of(new Row(Kind.ENTRIES, "", "", cells)));
  }

  /// Whether a card shows a version. Operations have none, unless a lesson hides the rule. Gossip
  /// in rounds shows it only if it decides a merge, because a rumour is either known or not.
  boolean hasVersion(NodeSnapshot node) {
    var rule = snapshot.rule();
    if (!rule.type().isCounter() || node.isDown() || node.isTraced() || !node.hasKnownValue()) {
      return false;
    }
    var isIdle = snapshot.rounds().isOn() && rule.type().hasHistory();
    return marks.isStateHidden() || (rule.sendsStates() && !isIdle);
  }

  /// Returns "lacks 2 updates", or an empty string unless the node is behind. A tiny card has no
  /// number.
  public String behindText(NodeSnapshot node) {
    var lag = marks.lag().onSideOf(node.name());
    if (!lag.isBehind(node.name())) {
      return "";
    }
    var count = replicas.style() == EntryStyle.DOT ? OptionalInt.empty() : lag.count(node);
    return count.isEmpty() ? STATE.get("behind") : STATE.get("behind.count", count.getAsInt());
  }

  /// Returns the node's state before the changes that are highlighted.
  private ReplicaState earlier(NodeSnapshot node) {
    return marks.earlierStates().getOrDefault(node.name(), node.state());
  }

  /// Returns what the card shows in place of a row.
  private List<Row> shown(Row row, NodeSnapshot node, List<Row> before) {
    return switch (row.kind()) {
      case BAR ->
          replicas.style() == EntryStyle.DOT ? List.of() : List.of(marked(row, node, before));
      case ENTRIES, SIBLING, SEEN -> List.of(marked(row, node, before));
      case PRINTED ->
          node.isRunning() ? List.of(printed.row(row, node.state(), earlier(node))) : List.of();
      case VERSION, TEXT, WARNING, DOTS, DELIVERED, BUFFERED, OPERATION -> List.of(row);
    };
  }

  private Row marked(Row row, NodeSnapshot node, List<Row> before) {
    var old = before.stream().flatMap(it -> it.cells().stream()).collect(Collectors.toSet());
    var missing = marks.lag().onSideOf(node.name()).missing(node).totals();
    var cells = new ArrayList<Cell>();
    for (var cell : row.cells()) {
      var replica = requireNonNull(cell.replica());
      var its = EnumSet.noneOf(Mark.class);
      if (!old.contains(cell) && !(cell.isEmpty() && row.isVector())) {
        its.add(Mark.CHANGED);
      }
      if (!missing.tally(replica).equals(Tally.ZERO)) {
        its.add(Mark.MISSING);
      }
      if (!unconfirmed.in(node.state(), replica).equals(Tally.ZERO)) {
        its.add(Mark.UNCONFIRMED);
      }
      if (marks.pointedAt().contains(replica.name())) {
        its.add(Mark.POINTED_AT);
      }
      if (its.isEmpty() && cell.isEmpty() && replicas.isUnused(replica)) {
        its.add(Mark.UNUSED);
      }
      if (cell.isEmpty() && marks.isOpened(node.name()) && !knows(node, replica)) {
        its.add(Mark.UNKNOWN);
      }
      // An empty entry that lacks updates is a socket in their colour.
      var shown = its.contains(Mark.MISSING) ? cell.coloured(replicas.colour(replica)) : cell;
      cells.add(its.isEmpty() ? cell : shown.with(its));
    }
    return row.with(cells);
  }

  /// A table of peers has their names, but not the replica IDs that they take when they restart.
  private boolean knows(NodeSnapshot node, ActorId replica) {
    return replica.equals(node.actor())
        || (node.peers().containsKey(replica.name()) && !replicas.isLaterIncarnation(replica));
  }

  private String correction(NodeSnapshot node) {
    if (!snapshot.rule().isCustom() || !node.isRunning()) {
      return "";
    }
    var expected = ExpectedValue.of(snapshot, node.state(), NumberText::of);
    var key = snapshot.rule().type().isCounter() ? "wrong.counter" : "wrong.cart";
    return expected.isMet() ? "" : RULE.get(key, expected.text());
  }

  private @Nullable CartContent cart(NodeSnapshot node, List<Row> rows, List<Row> before) {
    return switch (node.state()) {
      case CounterState _ -> null;
      case CartState cart -> {
        var offsetMillis = marks.isStateHidden() ? 0 : node.clockOffsetMillis();
        var clock = offsetMillis == 0 ? "" : CART.get("clock", CartText.clockName(offsetMillis));
        yield new CartContent(slots(node, cart, rows, before), time(offsetMillis), clock);
      }
    };
  }

  private List<Slot> slots(NodeSnapshot node, CartState cart, List<Row> rows, List<Row> before) {
    var expected = ExpectedCart.compare(snapshot, cart);
    var earlierItems =
        switch (earlier(node)) {
          case CartState old -> old.items();
          case CounterState _ -> cart.items();
        };
    var missing = missingItems(node);
    var slots = new ArrayList<Slot>();
    for (var item : Item.values()) {
      var isInCart = cart.items().contains(item);
      var dots = dots(rows, item);
      var isChanged = isInCart != earlierItems.contains(item) || !dots.equals(dots(before, item));
      var anomaly = marks.isStateHidden() ? Anomaly.NONE : anomaly(expected, item);
      var isRemovable = isInCart && cart.rule().hasRemove();
      slots.add(new Slot(item, isInCart, isRemovable, dots, isChanged, anomaly, missing.get(item)));
    }
    return List.copyOf(slots);
  }

  /// Returns the author of the latest update of each item that the node lacks.
  private Map<Item, Cell> missingItems(NodeSnapshot node) {
    var authors = new EnumMap<Item, Cell>(Item.class);
    var missing = marks.lag().onSideOf(node.name()).missing(node).totals();
    for (var update : snapshot.cartLedger().between(node.state().history(), missing)) {
      if (update.operation() instanceof Operation.OnCart operation) {
        var author = update.replica();
        var cell = new Cell(replicas.label(author), "", replicas.colour(author), 1);
        authors.put(operation.item(), cell.with(Set.of(Mark.MISSING)));
      }
    }
    return authors;
  }

  private static Anomaly anomaly(ExpectedCart expected, Item item) {
    if (expected.lost().contains(item)) {
      return Anomaly.LOST;
    }
    return expected.cameBack().contains(item) ? Anomaly.CAME_BACK : Anomaly.NONE;
  }

  private static List<Cell> dots(List<Row> rows, Item item) {
    return rows.stream()
        .filter(row -> row.kind() == Kind.DOTS && row.brief().equals(CartNames.item(item)))
        .flatMap(row -> row.cells().stream())
        .toList();
  }

  /// A rule file may read the clock, but need not.
  private String time(long offsetMillis) {
    var hasTimestamps = snapshot.rule().usesClocks() && !snapshot.rule().isCustom();
    if (!hasTimestamps || marks.isStateHidden() || marks.clockMillis().isEmpty()) {
      return "";
    }
    var time = CartNames.wholeSeconds(marks.clockMillis().getAsLong() + offsetMillis);
    return offsetMillis == 0 ? time : time + " · " + CartText.clockName(offsetMillis);
  }
}
