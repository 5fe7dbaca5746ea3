package hearsay.engine.node;

import hearsay.base.text.Detail;
import hearsay.engine.crdt.ActorId;
import hearsay.engine.crdt.CartState;
import hearsay.engine.crdt.CounterLimitException;
import hearsay.engine.crdt.CustomCounterState;
import hearsay.engine.crdt.Item;
import hearsay.engine.crdt.Operation;
import hearsay.engine.crdt.Update;
import hearsay.engine.crdt.WholeState;
import hearsay.engine.node.peer.Peer;
import hearsay.engine.node.peer.PeerTable;
import hearsay.engine.node.peer.ReceiveResult;
import hearsay.engine.protocol.Message;
import hearsay.engine.rule.MergeRule;
import hearsay.engine.rule.RuleFault;
import java.util.EnumSet;
import java.util.Set;
import org.jspecify.annotations.Nullable;

/// Replication by whole states, for carts and custom rules. This is the only class that calls a
/// [MergeRule] on a node, and it does not know how the rule merges.
///
/// The history grows with every update, whatever the rule does. A node forwards its state only if
/// the history grew, and speeds up anti-entropy only after it has merged a different history, so
/// even a merge that never settles or always fails cannot flood the network. The local state always
/// fits in one message, and a failed call leaves it unchanged.
final class WholeStateReplication implements Replication {
  private static final Detail INVALID_CART = Detail.of("cart.invalid");
  private static final Detail INVALID_STATE = Detail.of("state.invalid");
  private static final Detail FULL = Detail.of("cart.full");

  private final WholeStateRule rule;
  private final PeerTable peers;
  private final AntiEntropyRound round;
  private final Outbox outbox;
  private final ActorId actor;
  private WholeState state;

  /// What the rule last returned. It is equal to the published payload by the rule's own standard,
  /// but may behave differently, as a Python `defaultdict` differs from an equal `dict`.
  private String exactPayload;

  /// The faults reported since the state last changed. Anti-entropy would repeat them for ever.
  private final Set<RuleFault.Kind> reported = EnumSet.noneOf(RuleFault.Kind.class);

  WholeStateReplication(
      NodeSettings settings,
      WholeState state,
      PeerTable peers,
      AntiEntropyRound round,
      Outbox outbox) {
    this.rule = WholeStateRule.of(settings.rule(), settings.custom());
    this.actor = settings.actor();
    this.state = state;
    this.exactPayload = state.payload();
    this.peers = peers;
    this.round = round;
    this.outbox = outbox;
  }

  @Override
  public WholeState state() {
    return state;
  }

  @Override
  public ActorId actor() {
    return actor;
  }

  @Override
  public void apply(Event.Apply event, long nowNanos) {
    var operation = event.operation();
    if (operation instanceof Operation.Remove(var item) && !isShown(item)) {
      outbox.refuse(operation, Detail.of("cart.absent", item.label()));
      return;
    }
    var before = state;
    var tally = operation.tally();
    Update update;
    try {
      var history = state.history().plus(actor, tally.increments(), tally.decrements());
      var updates = state.updates().plus(actor, 1, 0);
      update = new Update(operation, actor, updates.tally(actor).increments(), event.timeMillis());
      var payload = rule.functions().apply(exactPayload, update);
      adopt(payload, rule.state(history, updates, payload));
    } catch (CounterLimitException e) {
      outbox.refuse(operation, e.reason());
      return;
    } catch (IllegalArgumentException tooLarge) {
      outbox.refuse(operation, FULL);
      return;
    } catch (RuleFault fault) {
      reported.remove(fault.kind()); // every click gets an answer
      outbox.refuse(operation, report(fault));
      return;
    }
    outbox.publish(
        new NodeObservation.OperationsApplied(
            tally.increments(),
            tally.decrements(),
            before,
            state,
            operation instanceof Operation.OnCart ? update : null,
            null));
    push(null);
    outbox.acknowledge();
    round.resetBackoff(nowNanos);
  }

  private boolean isShown(Item item) {
    return switch (state) {
      case CartState cart -> cart.items().contains(item);
      case CustomCounterState _ -> false;
    };
  }

  @Override
  public ReceiveResult receive(Peer from, Message message, long nowNanos) {
    if (!(message instanceof Message.Whole whole)) {
      return ReceiveResult.otherRule(message.kind(), state.rule());
    }
    ReceiveResult result;
    try {
      result = merge(whole.state(), from, nowNanos);
    } catch (IllegalArgumentException tooLarge) {
      result = ReceiveResult.refused(FULL);
    } catch (RuleFault fault) {
      result = ReceiveResult.refused(report(fault));
    }
    if (whole.isPull()) {
      outbox.send(from.address(), Message.Whole.push(state));
    }
    return result;
  }

  private ReceiveResult merge(WholeState theirs, Peer from, long nowNanos) {
    // A custom rule merges even an equal state, because it may not be idempotent.
    boolean isCustom = state.rule().isCustom();
    if (!isCustom && theirs.hash().equals(state.hash())) {
      return ReceiveResult.UNCHANGED;
    }
    if (!rule.isValid(theirs)) {
      return ReceiveResult.refused(isCustom ? INVALID_STATE : INVALID_CART);
    }
    var before = state;
    var history = state.history().merge(theirs.history());
    var payload = rule.functions().merge(exactPayload, theirs.payload());
    var merged = rule.state(history, state.updates().merge(theirs.updates()), payload);
    boolean isChanged = adopt(payload, merged);
    if (!theirs.history().equals(before.history())) {
      round.resetBackoff(nowNanos);
    }
    if (!history.equals(before.history())) {
      push(from);
    }
    return isChanged ? ReceiveResult.CHANGED : ReceiveResult.UNCHANGED;
  }

  /// Takes the result of a call, and returns whether the published state changed.
  private boolean adopt(String payload, WholeState next) {
    exactPayload = payload;
    if (next.equals(state)) {
      return false;
    }
    state = next;
    reported.clear();
    return true;
  }

  private Detail report(RuleFault fault) {
    if (fault.kind() != RuleFault.Kind.STOPPED && reported.add(fault.kind())) {
      outbox.publish(new NodeObservation.RuleFailed(fault.detail()));
    }
    return fault.detail();
  }

  private void push(@Nullable Peer source) {
    var push = Message.Whole.push(state);
    for (var peer : peers.reachable()) {
      if (peer != source) {
        outbox.send(peer.address(), push);
      }
    }
  }

  @Override
  public Message stateMessage() {
    return Message.Whole.push(state);
  }

  @Override
  public void startAntiEntropy(Peer peer, long nowNanos) {
    outbox.send(peer.address(), Message.Whole.pull(state));
  }
}
