package hearsay.ui.graph;

import static java.util.Objects.requireNonNull;

import hearsay.base.text.Detail;
import hearsay.engine.crdt.ActorId;
import hearsay.engine.crdt.Basis;
import hearsay.engine.crdt.CartView;
import hearsay.engine.crdt.CustomCounterState;
import hearsay.engine.crdt.Item;
import hearsay.engine.crdt.Operation;
import hearsay.engine.crdt.PnCounter;
import hearsay.engine.crdt.Rule;
import hearsay.engine.crdt.Update;
import hearsay.engine.node.peer.Reception;
import hearsay.engine.protocol.Message;
import hearsay.engine.protocol.PeerAddress;
import hearsay.engine.rule.MergeRule;
import hearsay.journal.Journal;
import hearsay.journal.event.FrameKey;
import hearsay.journal.event.JournalEvent;
import hearsay.journal.event.Link;
import hearsay.journal.event.Topology;
import hearsay.journal.snapshot.ClusterSnapshot;
import java.math.BigInteger;
import java.util.HashMap;
import java.util.Map;
import java.util.Set;
import java.util.function.LongBinaryOperator;
import java.util.stream.Collectors;
import java.util.stream.IntStream;
import java.util.stream.Stream;

/// Writes the journal of a mesh that runs a user's counter whose state is one number.
public final class CustomWorld {
  private final Journal journal = new Journal(() -> 0);
  private final Map<String, CustomCounterState> states = new HashMap<>();
  private final LongBinaryOperator merge;

  public CustomWorld(int nodes, LongBinaryOperator merge) {
    this.merge = merge;
    journal.append(
        new JournalEvent.ClusterStarted(
            Rule.CUSTOM_COUNTER,
            "mesh",
            GraphWorld.HOP_NANOS,
            1,
            false,
            null,
            null,
            "mine.py",
            null));
    var names = IntStream.rangeClosed(1, nodes).mapToObj(i -> "n" + i).toList();
    for (var name : names) {
      var address = new PeerAddress("127.0.0.1", 20_000 + states.size());
      var empty = put(name, PnCounter.empty(), 0);
      journal.append(
          new JournalEvent.NodeStarted(name, address, new ActorId(name, 1), empty, false));
    }
    journal.append(new JournalEvent.TopologyChanged("mesh", Topology.MESH.links(names, 1)));
  }

  /// Returns a mesh that runs a user's cart which ignores removes.
  public static CartWorld growingCart(int nodes) {
    var rule =
        new MergeRule<String, CartView>() {
          @Override
          public String empty() {
            return "";
          }

          @Override
          public String apply(String state, Update update) {
            return update.operation() instanceof Operation.Add(var item)
                ? merge(state, item.keyword())
                : state;
          }

          @Override
          public String merge(String one, String other) {
            return items(one + other).stream().map(Item::keyword).collect(Collectors.joining(" "));
          }

          @Override
          public CartView value(String state) {
            return new CartView(items(state), new Basis.Printed("{" + state + "}"));
          }
        };
    return new CartWorld(Rule.CUSTOM_CART, rule, nodes);
  }

  private static Set<Item> items(String state) {
    return Item.setOf(Stream.of(Item.values()).filter(it -> state.contains(it.keyword())).toList());
  }

  /// Returns the printed state that has the given value.
  public static String text(long value) {
    return "Counter(\n  total=" + value + ")";
  }

  public CustomWorld increment(String node) {
    var before = state(node);
    var history = before.history().plus(new ActorId(node, 1), 1, 0);
    var after = put(node, history, before.value().longValue() + 1);
    journal.append(new JournalEvent.OperationsApplied(node, 1, 0, before, after, null, null, null));
    return this;
  }

  public CustomWorld merge(String from, String to) {
    var value = merge.applyAsLong(state(to).value().longValue(), state(from).value().longValue());
    var before = state(to);
    put(to, before.history().merge(state(from).history()), value);
    var reception = state(to).equals(before) ? Reception.KNEW : Reception.CHANGED;
    return deliver(new Link(from, to), reception, Detail.NONE, before);
  }

  /// Delivers a message on which the receiver's rule fails.
  public CustomWorld fail(String from, String to, Detail reason) {
    journal.append(new JournalEvent.RuleFailed(to, reason));
    return deliver(new Link(from, to), Reception.REFUSED, reason, state(to));
  }

  private CustomWorld deliver(
      Link link, Reception reception, Detail reason, CustomCounterState before) {
    var frame = new FrameKey(1, journal.end(), 0);
    var message = new Message.CounterPush(state(link.from()));
    journal.append(new JournalEvent.FrameSent(frame, link, message, 60));
    journal.append(
        new JournalEvent.FrameDelivered(
            frame, link, message.kind(), reception, reason, before, state(link.to())));
    return this;
  }

  private CustomCounterState put(String node, PnCounter history, long value) {
    var state =
        new CustomCounterState(
            history, history, "#" + value, BigInteger.valueOf(value), text(value));
    states.put(node, state);
    return state;
  }

  public CustomCounterState state(String node) {
    return requireNonNull(states.get(node));
  }

  public Journal journal() {
    return journal;
  }

  public ClusterSnapshot snapshot() {
    return journal.latest();
  }
}
