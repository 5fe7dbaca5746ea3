package hearsay.teach.practice;

import hearsay.engine.crdt.CartView;
import hearsay.engine.crdt.Item;
import hearsay.engine.crdt.Operation;
import hearsay.engine.crdt.Rule;
import hearsay.engine.rule.CartRules;
import hearsay.engine.rule.MergeRule;
import hearsay.teach.lesson.expression.Value;
import java.util.List;
import java.util.function.Consumer;
import java.util.stream.Stream;
import org.jspecify.annotations.Nullable;

/// The version vectors of carts.
record VersionSolver(Vectors nodes) implements TopicSolver<CartNode> {
  private static final MergeRule<Object, CartView> RULE = CartRules.unencoded(Rule.SIBLINGS);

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
    return nodes.value(state.version());
  }

  @Override
  public void rules(List<Event> events, Consumer<String> keys) {
    keys.accept("version-vectors");
  }

  @Override
  public List<WrongRule<CartNode>> wrongRules() {
    return List.of(
        counting(Slip.RECEIVE_COUNTED).where(it -> it.event().receives()),
        counting(Slip.SEND_COUNTED).where(it -> it.event().sends() && !it.event().receives()),
        counting(Slip.EVERY_EVENT_COUNTED).variant(),
        WrongRule.atReceive(
            Slip.REPLACED, (move, send) -> move.after().with(send.after().version())),
        WrongRule.atReceive(
            Slip.ADDED,
            (move, send) ->
                move.after().with(Vectors.sum(move.before().version(), send.after().version()))),
        WrongRule.atReceive(
            Slip.SENDER_ONLY,
            (move, send) -> {
              var entry = send.after().version().only(List.of(nodes.replica(send.event())));
              return move.after().with(move.before().version().merge(entry));
            }));
  }

  /// Counts events that are no updates.
  private WrongRule<CartNode> counting(Slip slip) {
    return WrongRule.of(
        slip,
        move ->
            move.event().update() != null
                ? move.after()
                : move.after()
                    .with(move.after().version().plus(nodes.replica(move.event()), 1, 0)));
  }

  @Override
  public String working(Move<CartNode> move, Value typed) {
    var source = move.source();
    var kind = source != null ? "receive" : move.event().update() != null ? "update" : "send";
    return TEXTS.get(
        "working.version." + kind,
        nodes.title(move.node()),
        answer(move.before()).text(),
        answer(move.after()).text(),
        source == null ? "" : answer(source.after()).text());
  }

  @Override
  public boolean follows(Move<CartNode> move, Boxes typed) {
    var own = Vectors.entries(typed.at(move.previous()));
    var merged = Vectors.combined(own, Vectors.entries(typed.at(move.source())), Math::max);
    var next = move.event().update() == null ? merged : Vectors.raised(merged, move.node());
    return next.equals(Vectors.entries(typed.at(move)));
  }

  @Override
  public List<Kind> kinds() {
    return List.of(Kind.UPDATE, Kind.SENT_UPDATE, Kind.SENT_UPDATE, Kind.SEND);
  }

  @Override
  public List<Operation> updates(CartNode state) {
    return Stream.of(Item.values())
        .<Operation>map(item ->
            state.items().contains(item) ? new Operation.Remove(item) : new Operation.Add(item))
        .toList();
  }

  @Override
  public boolean isIdle(Move<CartNode> move, List<Move<CartNode>> earlier) {
    return CartNode.isIdle(move);
  }

  /// Every receive brings news, so the writes are concurrent if the message also lacks some.
  @Override
  public boolean isProblem(List<Move<CartNode>> moves) {
    return moves.stream()
        .anyMatch(it ->
            it.source() != null && !it.source().after().version().covers(it.before().version()));
  }
}
