package hearsay.teach.practice;

import hearsay.engine.crdt.CartView;
import hearsay.engine.crdt.Item;
import hearsay.engine.crdt.Operation;
import hearsay.engine.crdt.Rule;
import hearsay.engine.rule.CartRules;
import hearsay.engine.rule.MergeRule;
import hearsay.journal.event.CartNames;
import hearsay.teach.lesson.expression.Value;
import hearsay.teach.practice.CartNode.Past;
import java.util.ArrayList;
import java.util.Collections;
import java.util.Comparator;
import java.util.HashSet;
import java.util.List;
import java.util.Optional;
import java.util.Set;
import java.util.function.BiPredicate;
import java.util.function.Consumer;
import java.util.stream.Collectors;
import java.util.stream.Stream;
import org.jspecify.annotations.Nullable;

/// The items of an OR-Set.
record OrSetSolver(Vectors nodes) implements TopicSolver<CartNode> {
  private static final MergeRule<Object, CartView> RULE = CartRules.unencoded(Rule.OR_SET);

  /// From this many events, a problem also has a remove that takes effect on another node.
  private static final int EVENTS_FOR_BOTH = 8;

  @Override
  public CartNode start() {
    return CartNode.empty(RULE);
  }

  @Override
  public CartNode next(Event event, CartNode own, @Nullable CartNode message) {
    return own.next(RULE, nodes, event, message);
  }

  @Override
  public Value answer(CartNode state) {
    return new Value.Cart(state.items());
  }

  @Override
  public void rules(List<Event> events, Consumer<String> keys) {
    keys.accept("or-set");
  }

  @Override
  public List<WrongRule<CartNode>> wrongRules() {
    return List.of(
        showing(Slip.REMOVE_WINS, (move, item) -> ifRemoveWins(move.after()).contains(item)),
        showing(
            Slip.PLAIN_UNION, (move, item) -> isAdd(move, item).orElse(union(move).contains(item))),
        // If the rightmost update wins, a remove wins over a concurrent add to its left.
        showing(
            Slip.REMOVE_WINS,
            (move, item) ->
                move.past().flatMap(it -> isAdd(it, item).stream()).findFirst().orElse(false)),
        WrongRule.of(Slip.UPDATE_ONLY, OrSetSolver::ifOnlyUpdatesAreSent));
  }

  private static WrongRule<CartNode> showing(
      Slip slip, BiPredicate<Move<CartNode>, Item> isInCart) {
    return WrongRule.of(slip, move -> move.after().showing(item -> isInCart.test(move, item)));
  }

  /// Whether a move adds or removes an item; empty if it does neither.
  private static Optional<Boolean> isAdd(Move<CartNode> move, Item item) {
    return move.event().update() instanceof Operation.OnCart it && it.item() == item
        ? Optional.of(it instanceof Operation.Add)
        : Optional.empty();
  }

  /// Lets the message of an update carry only that update.
  private static CartNode ifOnlyUpdatesAreSent(Move<CartNode> move) {
    var after = move.after();
    var send = move.source();
    var known = new HashSet<>(after.updates());
    if (send != null && send.event().sendsUpdate()) {
      known.removeIf(
          it -> !it.event().equals(send.event()) && !move.before().updates().contains(it));
    }
    var node = new CartNode(after.state(), after.items(), after.version(), known);
    return node.showing(item ->
        updates(node, item, true)
            .anyMatch(add -> updates(node, item, false).noneMatch(it -> it.hasSeen(add))));
  }

  /// Keeps an item only if one of its adds has seen all of its removes.
  private static Set<Item> ifRemoveWins(CartNode node) {
    return node.items().stream()
        .filter(item ->
            updates(node, item, true)
                .anyMatch(add -> updates(node, item, false).allMatch(add::hasSeen)))
        .collect(Collectors.toSet());
  }

  private static Set<Item> union(Move<CartNode> move) {
    var items = new HashSet<>(move.before().items());
    if (move.source() != null) {
      items.addAll(move.source().after().items());
    }
    return items;
  }

  /// Returns the adds or the removes of an item that a node has seen.
  private static Stream<Past> updates(CartNode node, Item item, boolean isAdd) {
    return node.updates().stream()
        .filter(it -> it.operation().item() == item && it.isAdd() == isAdd)
        .sorted(Comparator.comparing(it -> it.event().name()));
  }

  /// Explains the first item that is wrong.
  @Override
  public String working(Move<CartNode> move, Value typed) {
    var node = move.after();
    var item =
        Stream.of(Item.values())
            .filter(it -> node.items().contains(it) != items(typed).contains(it))
            .findFirst()
            .orElseThrow();
    var adds =
        updates(node, item, true)
            .filter(add ->
                !node.items().contains(item)
                    || updates(node, item, false).noneMatch(it -> it.hasSeen(add)));
    var addNames = names(adds);
    var kind = node.items().contains(item) ? "kept" : addNames.isEmpty() ? "unknown" : "removed";
    return TEXTS.get(
        "working.or-set." + kind,
        nodes.title(move.node()),
        CartNames.item(item),
        answer(node).label(),
        addNames,
        names(updates(node, item, false)));
  }

  private static String names(Stream<Past> updates) {
    return updates.map(it -> it.event().name()).collect(Collectors.joining(", "));
  }

  private static Set<Item> items(Value cart) {
    return ((Value.Cart) cart).items();
  }

  /// Items do not tell which adds they stand for, so a wrong item may come from either input.
  @Override
  public boolean follows(Move<CartNode> move, Boxes typed) {
    return Stream.of(Item.values())
        .filter(item -> isWrong(move, item, typed))
        .allMatch(item ->
            isAdd(move, item).isEmpty()
                && move.inputs().anyMatch(input -> isWrong(input, item, typed)));
  }

  private static boolean isWrong(Move<CartNode> move, Item item, Boxes typed) {
    return move.after().items().contains(item) != items(typed.at(move)).contains(item);
  }

  @Override
  public List<Kind> kinds() {
    return List.of(Kind.UPDATE, Kind.SENT_UPDATE, Kind.SENT_UPDATE, Kind.SENT_UPDATE, Kind.SEND);
  }

  /// Two items keep the boxes narrow. Updates of milk are the most likely, so that they meet.
  @Override
  public List<Operation> updates(CartNode state) {
    var updates = new ArrayList<Operation>();
    for (var item : List.of(Item.MILK, Item.MILK, Item.MILK, Item.EGGS, Item.EGGS)) {
      updates.add(new Operation.Add(item));
      if (state.items().contains(item)) {
        updates.addAll(Collections.nCopies(3, new Operation.Remove(item)));
      }
    }
    return updates;
  }

  /// An add has no effect if the next event replaces it before any message has carried it.
  @Override
  public boolean isIdle(Move<CartNode> move, List<Move<CartNode>> earlier) {
    var previous = move.previous();
    return CartNode.isIdle(move)
        || (move.event().update() instanceof Operation.OnCart update
            && previous != null
            && previous.event().isLocal()
            && new Operation.Add(update.item()).equals(previous.event().update()));
  }

  @Override
  public boolean isProblem(List<Move<CartNode>> moves) {
    var receives = moves.stream().filter(it -> it.event().receives()).toList();
    return receives.stream().anyMatch(it -> !ifRemoveWins(it.after()).equals(it.after().items()))
        && (moves.size() < EVENTS_FOR_BOTH
            || receives.stream().anyMatch(it -> !union(it).equals(it.after().items())))
        && moves.stream().noneMatch(it -> isIdleAdd(it, moves));
  }

  /// To add an item that is in the cart matters only if a remove of it is concurrent.
  private static boolean isIdleAdd(Move<CartNode> move, List<Move<CartNode>> moves) {
    var version = move.after().version();
    return move.event().update() instanceof Operation.Add(var item)
        && move.before().items().contains(item)
        && moves.stream()
            .filter(it -> new Operation.Remove(item).equals(it.event().update()))
            .map(it -> it.after().version())
            .allMatch(remove -> remove.covers(version) || version.covers(remove));
  }
}
