package hearsay.journal;

import hearsay.base.text.Detail;
import hearsay.engine.crdt.ActorId;
import hearsay.engine.crdt.Basis;
import hearsay.engine.crdt.CartState;
import hearsay.engine.crdt.CartView;
import hearsay.engine.crdt.CustomCounterState;
import hearsay.engine.crdt.Item;
import hearsay.engine.crdt.Operation;
import hearsay.engine.crdt.PnCounter;
import hearsay.engine.crdt.Rule;
import hearsay.engine.crdt.Update;
import hearsay.engine.crdt.WholeState;
import hearsay.engine.node.peer.Reception;
import hearsay.engine.protocol.Message;
import hearsay.engine.protocol.PeerAddress;
import hearsay.journal.event.JournalEntry;
import hearsay.journal.event.JournalEvent;
import hearsay.journal.event.Link;
import hearsay.journal.snapshot.ClusterSnapshot;
import hearsay.journal.verdict.Verdict;
import java.math.BigInteger;
import java.util.HashMap;
import java.util.HashSet;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.function.BinaryOperator;

/// Writes the journal of a full mesh of nodes that run a custom rule, as real nodes would report
/// it.
public final class CustomJournal {
  /// Text that would do harm if a page, a graph or a terminal interpreted it.
  public static final String HOSTILE = "</script><b id=\"hostile\">&amp;\\N{0}\n\u001b[31m";

  public static final String NAME = "my" + HOSTILE + ".py";
  public static final Detail FAULT = Detail.literal("line 7: KeyError " + HOSTILE);

  private final Rule rule;
  private final BinaryOperator<BigInteger> merge;
  private final List<String> nodes;
  private final Story story = Story.of(Rule.PN);
  private final Map<String, WholeState> states = new HashMap<>();

  private CustomJournal(
      Rule rule, BinaryOperator<BigInteger> merge, Set<Item> initialItems, String... nodes) {
    this.rule = rule;
    this.merge = merge;
    this.nodes = List.of(nodes);
    var none = PnCounter.empty();
    for (var node : nodes) {
      states.put(
          node,
          rule.type().isCounter() ? counter(none, BigInteger.ZERO) : cart(none, initialItems));
    }
    story.entries().clear();
    happens(new JournalEvent.ClusterStarted(rule, "mesh", 0, 1, false, null, null, NAME, null));
    startNodes();
  }

  /// A counter whose state is one number.
  public static CustomJournal counter(BinaryOperator<BigInteger> merge, String... nodes) {
    return new CustomJournal(Rule.CUSTOM_COUNTER, merge, Set.of(), nodes);
  }

  /// A cart that starts with the given items, and merges by union.
  public static CustomJournal cart(Set<Item> initialItems, String... nodes) {
    return new CustomJournal(Rule.CUSTOM_CART, BigInteger::max, initialItems, nodes);
  }

  /// Returns a short run with a fork, in which n2 fails to merge at the end.
  public static CustomJournal sample(Rule rule) {
    return rule.type().isCounter()
        ? counter(BigInteger::max, "n1", "n2").play("n1+10 n1>n2 n2-1").fork().play("n1+1 n1!n2")
        : cart(Set.of(), "n1", "n2").play("n1+milk n1>n2 n2-milk").fork().play("n1+eggs n1!n2");
  }

  /// Plays steps such as `n1+1`, `n1-milk` and `n1>n2`. In `n1!n2`, the merge fails at n2.
  public CustomJournal play(String steps) {
    for (var step : steps.split(" ", -1)) {
      var node = step.substring(0, 2);
      var rest = step.substring(3);
      switch (step.charAt(2)) {
        case '>' -> deliver(node, rest, false);
        case '!' -> deliver(node, rest, true);
        default -> update(node, step.charAt(2) == '+', rest);
      }
    }
    return this;
  }

  private void update(String node, boolean isPlus, String what) {
    var before = state(node);
    var actor = new ActorId(node, 1);
    Operation operation;
    Update update = null;
    switch (before) {
      case CustomCounterState counter -> {
        int amount = Integer.parseInt(what) * (isPlus ? 1 : -1);
        operation = Operation.of(amount);
        var history = counter.history().plus(actor, Math.max(amount, 0), Math.max(-amount, 0));
        states.put(node, counter(history, counter.value().add(BigInteger.valueOf(amount))));
      }
      case CartState cart -> {
        var item = Item.parse(what).orElseThrow();
        operation = isPlus ? new Operation.Add(item) : new Operation.Remove(item);
        var history = cart.history().plus(actor, 1, 0);
        update = new Update(operation, actor, history.tally(actor).increments(), 0);
        var items = new HashSet<>(cart.items());
        items.add(item);
        items.removeIf(other -> !isPlus && other == item);
        states.put(node, cart(history, items));
      }
    }
    var tally = operation.tally();
    happens(new JournalEvent.OperationClicked(node, operation, entries().size()));
    happens(
        new JournalEvent.OperationsApplied(
            node, tally.increments(), tally.decrements(), before, state(node), null, update, null));
  }

  private void deliver(String from, String to, boolean fails) {
    var message = Message.Whole.push(state(from));
    var frame = story.send(from, to, message);
    var before = state(to);
    if (fails) {
      happens(new JournalEvent.RuleFailed(to, FAULT));
    } else {
      states.put(to, merged(before, state(from)));
    }
    var reception =
        fails ? Reception.REFUSED : state(to).equals(before) ? Reception.KNEW : Reception.CHANGED;
    happens(
        new JournalEvent.FrameDelivered(
            frame,
            new Link(from, to),
            message.kind(),
            reception,
            fails ? FAULT : Detail.NONE,
            before,
            state(to)));
  }

  private WholeState merged(WholeState own, WholeState other) {
    var history = own.history().merge(other.history());
    return switch (own) {
      case CustomCounterState counter ->
          counter(history, merge.apply(counter.value(), other.asCounter().value()));
      case CartState cart -> {
        var items = new HashSet<>(cart.items());
        items.addAll(((CartState) other).items());
        yield cart(history, items);
      }
    };
  }

  /// Continues in a new cluster whose nodes keep their states and replica IDs.
  public CustomJournal fork() {
    var from = snapshot();
    happens(new JournalEvent.ClusterStarted(rule, "mesh", 0, 2, false, null, null, NAME, null));
    happens(new JournalEvent.Forked(from.position(), from.atNanos(), from.operations(), null));
    startNodes();
    return this;
  }

  public CustomJournal cut(String one, String other) {
    story.cut(one, other);
    return this;
  }

  public CustomJournal happens(JournalEvent event) {
    story.happens(event);
    return this;
  }

  public WholeState state(String node) {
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

  /// Returns the journal with 100 ms between its entries.
  public Journal journal() {
    return story.spread(100);
  }

  private void startNodes() {
    for (var node : nodes) {
      var address = new PeerAddress("127.0.0.1", 7_001 + nodes.indexOf(node));
      happens(
          new JournalEvent.NodeStarted(node, address, new ActorId(node, 1), state(node), false));
    }
    happens(new JournalEvent.TopologyChanged("mesh", Story.mesh(nodes.toArray(String[]::new))));
  }

  private static CustomCounterState counter(PnCounter history, BigInteger value) {
    return new CustomCounterState(
        history, PnCounter.empty(), value.toString(), value, "state " + value + HOSTILE);
  }

  private static CartState cart(PnCounter history, Set<Item> items) {
    var payload = Item.setOf(items).toString();
    return new CartState(
        Rule.CUSTOM_CART,
        history,
        payload,
        new CartView(items, new Basis.Printed("state " + payload + HOSTILE)));
  }
}
