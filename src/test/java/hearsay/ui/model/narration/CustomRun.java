package hearsay.ui.model.narration;

import hearsay.base.text.Detail;
import hearsay.engine.crdt.ActorId;
import hearsay.engine.crdt.Basis;
import hearsay.engine.crdt.CartState;
import hearsay.engine.crdt.CartView;
import hearsay.engine.crdt.CustomCounterState;
import hearsay.engine.crdt.Item;
import hearsay.engine.crdt.Operation;
import hearsay.engine.crdt.PnCounter;
import hearsay.engine.crdt.Update;
import hearsay.engine.crdt.WholeState;
import hearsay.engine.node.peer.Reception;
import hearsay.engine.protocol.Message;
import hearsay.engine.protocol.PeerAddress;
import hearsay.engine.rule.CustomRule;
import hearsay.engine.rule.RuleFault;
import hearsay.journal.Story;
import hearsay.journal.event.FrameKey;
import hearsay.journal.event.JournalEvent;
import hearsay.journal.event.Link;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Objects;

/// Writes the journal of three nodes that run a custom rule, as real nodes would report it.
final class CustomRun {
  static final List<String> NODES = List.of("n1", "n2", "n3");

  record Flight(FrameKey key, Link link, Message.Whole message) {}

  final Story story;
  private final CustomRule rule;
  private final Map<String, WholeState> states = new HashMap<>();
  private final Map<String, ActorId> actors = new HashMap<>();
  private long incarnations;

  CustomRun(CustomRule rule) {
    this.rule = rule;
    story = Story.of(rule.rule());
    story.happens(
        new JournalEvent.ClusterStarted(
            rule.rule(), "mesh", 0, 1, false, null, null, rule.name(), null));
    NODES.forEach(this::restart);
    story.happens(
        new JournalEvent.TopologyChanged("mesh", Story.mesh(NODES.toArray(String[]::new))));
  }

  /// Plays steps such as `n1+10 n1>n2` or `n1-milk`.
  CustomRun play(String steps) {
    for (var step : steps.split(" ", -1)) {
      var node = step.substring(0, 2);
      var rest = step.substring(3);
      if (step.charAt(2) == '>') {
        deliver(send(node, rest));
      } else if (rule.isCounter()) {
        operate(node, Operation.of(Long.parseLong(step.substring(2))));
      } else {
        var item = Item.parse(rest).orElseThrow();
        operate(node, step.charAt(2) == '+' ? new Operation.Add(item) : new Operation.Remove(item));
      }
    }
    return this;
  }

  void operate(String node, Operation operation) {
    var before = state(node);
    var actor = Objects.requireNonNull(actors.get(node));
    var updates = before.updates().plus(actor, 1, 0);
    var update = new Update(operation, actor, updates.tally(actor).increments(), 0);
    long up = operation.tally().increments();
    long down = operation.tally().decrements();
    story.happens(new JournalEvent.OperationClicked(node, operation, story.entries().size()));
    try {
      var payload = rule.apply(before.payload(), update);
      var after = stateOf(before.history().plus(actor, up, down), updates, payload);
      states.put(node, after);
      story.happens(
          new JournalEvent.OperationsApplied(
              node, up, down, before, after, null, rule.isCounter() ? null : update, null));
    } catch (RuleFault fault) {
      story.happens(new JournalEvent.RuleFailed(node, fault.detail()));
      story.happens(new JournalEvent.OperationsRefused(node, up, down, fault.detail()));
    }
  }

  Flight send(String from, String to) {
    var message = Message.Whole.push(state(from));
    return new Flight(story.send(from, to, message), new Link(from, to), message);
  }

  void deliver(Flight flight) {
    var to = flight.link().to();
    var before = state(to);
    var sent = flight.message().state();
    var reason = Detail.NONE;
    try {
      if (!sent.equals(before)) {
        states.put(
            to,
            stateOf(
                before.history().merge(sent.history()),
                before.updates().merge(sent.updates()),
                rule.merge(before.payload(), sent.payload())));
      }
    } catch (RuleFault fault) {
      reason = fault.detail();
      story.happens(new JournalEvent.RuleFailed(to, reason));
    }
    var reception =
        !reason.isEmpty()
            ? Reception.REFUSED
            : state(to).equals(before) ? Reception.KNEW : Reception.CHANGED;
    story.happens(
        new JournalEvent.FrameDelivered(
            flight.key(),
            flight.link(),
            flight.message().kind(),
            reception,
            reason,
            before,
            state(to)));
  }

  CustomRun crash(String node) {
    story.happens(new JournalEvent.NodeCrashed(node));
    return this;
  }

  CustomRun restart(String node) {
    var actor = new ActorId(node, ++incarnations);
    actors.put(node, actor);
    states.put(node, stateOf(PnCounter.empty(), PnCounter.empty(), rule.empty()));
    var address = new PeerAddress("127.0.0.1", 7_001 + NODES.indexOf(node));
    story.happens(new JournalEvent.NodeStarted(node, address, actor, state(node), false));
    return this;
  }

  CustomRun cutAll() {
    story.cut("n1", "n2");
    story.cut("n1", "n3");
    story.cut("n2", "n3");
    return this;
  }

  WholeState state(String node) {
    return Objects.requireNonNull(states.get(node));
  }

  private WholeState stateOf(PnCounter history, PnCounter updates, String payload) {
    return switch (rule.value(payload)) {
      case CustomRule.Count(var value, var text) ->
          new CustomCounterState(history, updates, payload, value, text);
      case CustomRule.Cart(var items, var text) ->
          new CartState(
              rule.rule(), history, payload, new CartView(items, new Basis.Printed(text)));
    };
  }
}
