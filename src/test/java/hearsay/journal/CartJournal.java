package hearsay.journal;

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
import hearsay.journal.event.FrameKey;
import hearsay.journal.event.JournalEntry;
import hearsay.journal.event.JournalEvent;
import hearsay.journal.event.Link;
import hearsay.journal.snapshot.ClusterSnapshot;
import hearsay.journal.verdict.Verdict;
import java.util.HashMap;
import java.util.List;
import java.util.Map;

/// Writes the journal of a full mesh of cart nodes, as real nodes would report it.
public final class CartJournal {
  private final Rule rule;
  private final MergeRule<String, CartView> merge;
  private final List<String> nodes;
  private final Story story;
  private final Map<String, CartState> states = new HashMap<>();
  private final Map<String, ActorId> actors = new HashMap<>();
  private final Map<FrameKey, CartState> inFlight = new HashMap<>();
  private final Map<FrameKey, Link> links = new HashMap<>();
  private long incarnations;

  public CartJournal(Rule rule, String... nodes) {
    this.rule = rule;
    this.merge = CartRules.of(rule);
    this.nodes = List.of(nodes);
    this.story = Story.of(rule);
    this.nodes.forEach(this::restart);
    connect();
  }

  /// Plays steps such as `n1+milk n1>n2 n1-milk`.
  public CartJournal play(String steps) {
    for (var step : steps.split(" ", -1)) {
      var node = step.substring(0, 2);
      var rest = step.substring(3);
      switch (step.charAt(2)) {
        case '+' -> operate(node, new Operation.Add(Item.parse(rest).orElseThrow()));
        case '-' -> operate(node, new Operation.Remove(Item.parse(rest).orElseThrow()));
        default -> deliver(send(node, rest));
      }
    }
    return this;
  }

  public void operate(String node, Operation operation) {
    var before = state(node);
    var actor = actors.get(node);
    var history = before.history().plus(actor, 1, 0);
    long time = snapshot().clockMillis() + snapshot().nodes().get(node).clockOffsetMillis();
    var update = new Update(operation, actor, history.tally(actor).increments(), time);
    states.put(node, cart(history, merge.apply(before.payload(), update)));
    happens(new JournalEvent.OperationClicked(node, operation, entries().size()));
    happens(
        new JournalEvent.OperationsApplied(node, 1, 0, before, state(node), null, update, null));
  }

  public FrameKey send(String from, String to) {
    var frame = story.send(from, to, new Message.CartPush(state(from)));
    inFlight.put(frame, state(from));
    links.put(frame, new Link(from, to));
    return frame;
  }

  public CartJournal deliver(FrameKey frame) {
    var sent = inFlight.remove(frame);
    var link = links.remove(frame);
    var before = state(link.to());
    var after =
        cart(before.history().merge(sent.history()), merge.merge(before.payload(), sent.payload()));
    states.put(link.to(), after);
    var reception = after.equals(before) ? Reception.KNEW : Reception.CHANGED;
    return happens(
        new JournalEvent.FrameDelivered(
            frame, link, new Message.CartPush(sent).kind(), reception, Detail.NONE, before, after));
  }

  public CartJournal crash(String node) {
    return happens(new JournalEvent.NodeCrashed(node));
  }

  /// Starts a node with an empty cart and a new replica ID.
  public CartJournal restart(String node) {
    actors.put(node, new ActorId(node, ++incarnations));
    states.put(node, cart(PnCounter.empty(), merge.empty()));
    return announce(node);
  }

  public CartJournal cut(String one, String other) {
    story.cut(one, other);
    return this;
  }

  /// Continues in a new cluster whose nodes keep their states and replica IDs.
  public CartJournal fork() {
    var from = snapshot();
    happens(new JournalEvent.ClusterStarted(rule, "mesh", 0, 2, false));
    happens(new JournalEvent.Forked(from.position(), from.atNanos(), from.operations(), null));
    nodes.forEach(this::announce);
    return connect();
  }

  public CartJournal happens(JournalEvent event) {
    story.happens(event);
    return this;
  }

  public CartState state(String node) {
    return states.get(node);
  }

  public List<JournalEntry> entries() {
    return story.entries();
  }

  public ClusterSnapshot snapshot() {
    return story.snapshot();
  }

  public Verdict verdict() {
    return story.verdict();
  }

  public Journal journal() {
    return story.spread(1);
  }

  private CartJournal announce(String node) {
    var address = new PeerAddress("127.0.0.1", 7_001 + nodes.indexOf(node));
    return happens(
        new JournalEvent.NodeStarted(node, address, actors.get(node), state(node), false));
  }

  private CartJournal connect() {
    return happens(
        new JournalEvent.TopologyChanged("mesh", Story.mesh(nodes.toArray(String[]::new))));
  }

  private CartState cart(PnCounter history, String payload) {
    return new CartState(rule, history, payload, merge.value(payload));
  }
}
