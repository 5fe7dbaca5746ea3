package hearsay.ui.graph;

import static java.util.Objects.requireNonNull;

import hearsay.base.text.Detail;
import hearsay.engine.crdt.ActorId;
import hearsay.engine.crdt.CartState;
import hearsay.engine.crdt.CartView;
import hearsay.engine.crdt.Item;
import hearsay.engine.crdt.Operation;
import hearsay.engine.crdt.PnCounter;
import hearsay.engine.crdt.Rule;
import hearsay.engine.crdt.Update;
import hearsay.engine.node.peer.Reception;
import hearsay.engine.protocol.Message;
import hearsay.engine.protocol.PeerAddress;
import hearsay.engine.rule.CartRules;
import hearsay.engine.rule.MergeRule;
import hearsay.journal.Journal;
import hearsay.journal.event.FrameKey;
import hearsay.journal.event.JournalEvent;
import hearsay.journal.event.Link;
import hearsay.journal.event.Topology;
import hearsay.journal.snapshot.ClusterSnapshot;
import java.util.HashMap;
import java.util.Map;
import java.util.stream.IntStream;

/// Writes the journal of a mesh of carts from a story. Each update is one second after the last.
public final class CartWorld {
  private final Rule rule;
  private final MergeRule<String, CartView> merges;
  private final Journal journal = new Journal(() -> 0);
  private final Map<String, CartState> states = new HashMap<>();
  private final Map<String, Long> offsets = new HashMap<>();
  private long nowMillis;

  public CartWorld(Rule rule, int nodes) {
    this(rule, CartRules.of(rule), nodes);
  }

  CartWorld(Rule rule, MergeRule<String, CartView> merges, int nodes) {
    this.rule = rule;
    this.merges = merges;
    journal.append(new JournalEvent.ClusterStarted(rule, "mesh", GraphWorld.HOP_NANOS, 1, false));
    var names = IntStream.rangeClosed(1, nodes).mapToObj(i -> "n" + i).toList();
    for (var name : names) {
      var address = new PeerAddress("127.0.0.1", 20_000 + states.size());
      var empty = put(name, PnCounter.empty(), merges.empty());
      journal.append(
          new JournalEvent.NodeStarted(name, address, new ActorId(name, 1), empty, false));
    }
    journal.append(new JournalEvent.TopologyChanged("mesh", Topology.MESH.links(names, 1)));
  }

  /// Plays steps such as `n1+milk n1>n2 n1-milk`.
  public CartWorld play(String story) {
    for (var step : story.split(" ", -1)) {
      var parts = step.split("[-+>]", -1);
      if (step.contains(">")) {
        merge(parts[0], parts[1]);
      } else {
        var item = Item.parse(parts[1]).orElseThrow();
        apply(parts[0], step.contains("+") ? new Operation.Add(item) : new Operation.Remove(item));
      }
    }
    return this;
  }

  public CartWorld setClock(String node, long offsetMillis) {
    offsets.put(node, offsetMillis);
    journal.append(new JournalEvent.ClockChanged(node, offsetMillis));
    return this;
  }

  private void apply(String node, Operation operation) {
    nowMillis += 1_000;
    var actor = new ActorId(node, 1);
    var before = state(node);
    var history = before.history().plus(actor, 1, 0);
    var timeMillis = nowMillis + offsets.getOrDefault(node, 0L);
    var update = new Update(operation, actor, history.tally(actor).increments(), timeMillis);
    var after = put(node, history, merges.apply(before.payload(), update));
    journal.append(
        new JournalEvent.OperationsApplied(node, 1, 0, before, after, null, update, null));
  }

  private void merge(String from, String to) {
    var sent = state(from);
    var before = state(to);
    var history = before.history().merge(sent.history());
    var after = put(to, history, merges.merge(before.payload(), sent.payload()));
    var frame = new FrameKey(1, journal.end(), 0);
    var link = new Link(from, to);
    var message = new Message.CartPush(sent);
    var reception = after.equals(before) ? Reception.KNEW : Reception.CHANGED;
    journal.append(new JournalEvent.FrameSent(frame, link, message, 60));
    journal.append(
        new JournalEvent.FrameDelivered(
            frame, link, message.kind(), reception, Detail.NONE, before, after));
  }

  private CartState put(String node, PnCounter history, String payload) {
    var state = new CartState(rule, history, payload, merges.value(payload));
    states.put(node, state);
    return state;
  }

  public CartState state(String node) {
    return requireNonNull(states.get(node));
  }

  public Journal journal() {
    return journal;
  }

  public ClusterSnapshot snapshot() {
    return journal.latest();
  }
}
