package hearsay.engine.node;

import hearsay.base.text.Detail;
import hearsay.engine.crdt.ActorId;
import hearsay.engine.crdt.CartState;
import hearsay.engine.crdt.CartView;
import hearsay.engine.crdt.CounterLimitException;
import hearsay.engine.crdt.Operation;
import hearsay.engine.crdt.PnCounter;
import hearsay.engine.crdt.Rule;
import hearsay.engine.crdt.Update;
import hearsay.engine.node.peer.Peer;
import hearsay.engine.node.peer.PeerTable;
import hearsay.engine.node.peer.ReceiveResult;
import hearsay.engine.protocol.CartCodec;
import hearsay.engine.protocol.Message;
import hearsay.engine.rule.CartRules;
import hearsay.engine.rule.MergeRule;
import java.util.function.Supplier;
import org.jspecify.annotations.Nullable;

/// Replication of a cart by whole states. This is the only class that calls a [MergeRule] on a
/// node, and it does not know how the rule merges.
///
/// The history grows with every update, whatever the rule does. A node forwards a state only if its
/// history grew, so even a merge that never settles cannot flood the network. Anti-entropy compares
/// fingerprints, which cover the payload too. The local state always fits in one message.
final class CartReplication implements Replication {
  private static final Detail INVALID = Detail.of("cart.invalid");
  private static final Detail FULL = Detail.of("cart.full");

  private final MergeRule<String, CartView> rule;
  private final PeerTable peers;
  private final AntiEntropyRound round;
  private final Outbox outbox;
  private final ActorId actor;
  private CartState state;

  CartReplication(
      ActorId actor, CartState state, PeerTable peers, AntiEntropyRound round, Outbox outbox) {
    this.rule = CartRules.of(state.rule());
    this.actor = actor;
    this.state = state;
    this.peers = peers;
    this.round = round;
    this.outbox = outbox;
  }

  static CartState empty(Rule chosen) {
    var rule = CartRules.of(chosen);
    var payload = rule.empty();
    return new CartState(chosen, PnCounter.empty(), payload, rule.value(payload));
  }

  /// Whether the rule can read the payload of an untrusted state, and shows its view for it.
  static boolean isValid(CartState state) {
    try {
      return CartRules.of(state.rule()).value(state.payload()).equals(state.view());
    } catch (IllegalArgumentException malformed) {
      return false;
    }
  }

  @Override
  public CartState state() {
    return state;
  }

  @Override
  public ActorId actor() {
    return actor;
  }

  @Override
  public void apply(Event.Apply event, long nowNanos) {
    var operation = event.operation();
    if (operation instanceof Operation.Remove(var item) && !state.items().contains(item)) {
      outbox.refuse(operation, Detail.of("cart.absent", item.label()));
      return;
    }
    PnCounter history;
    try {
      history = state.history().plus(actor, 1, 0);
    } catch (CounterLimitException e) {
      outbox.refuse(operation, e.reason());
      return;
    }
    var update =
        new Update(operation, actor, history.tally(actor).increments(), event.timeMillis());
    var after = stateOf(history, () -> rule.apply(state.payload(), update));
    if (after == null) {
      outbox.refuse(operation, FULL);
      return;
    }
    outbox.publish(new NodeObservation.OperationsApplied(1, 0, state, after, update));
    state = after;
    push(null);
    outbox.acknowledge();
    round.resetBackoff(nowNanos);
  }

  @Override
  public ReceiveResult receive(Peer from, Message message, long nowNanos) {
    return switch (message) {
      case Message.CartPull(var theirs) -> {
        var result = merge(theirs, from, nowNanos);
        outbox.send(from.address(), new Message.CartPush(state));
        yield result;
      }
      case Message.CartPush(var theirs) -> merge(theirs, from, nowNanos);
      case Message.Pull _,
          Message.Push _,
          Message.Digest _,
          Message.DigestAck _,
          Message.Request _,
          Message.Delta _,
          Message.State _,
          Message.Prune _,
          Message.Graft _,
          Message.Quorum _,
          Message.CustomCounter _ ->
          ReceiveResult.otherRule(message.kind(), state.rule());
    };
  }

  private ReceiveResult merge(CartState theirs, Peer from, long nowNanos) {
    if (theirs.hash().equals(state.hash())) {
      return ReceiveResult.UNCHANGED;
    }
    if (!isValid(theirs)) {
      return ReceiveResult.refused(INVALID);
    }
    round.resetBackoff(nowNanos);
    var history = state.history().merge(theirs.history());
    var merged = stateOf(history, () -> rule.merge(state.payload(), theirs.payload()));
    if (merged == null) {
      return ReceiveResult.refused(FULL);
    }
    if (merged.equals(state)) {
      return ReceiveResult.UNCHANGED;
    }
    boolean hasGrown = !history.equals(state.history());
    state = merged;
    if (hasGrown) {
      push(from);
    }
    return ReceiveResult.CHANGED;
  }

  /// Returns the next state, or null if it is too large for the rule or for a message.
  private @Nullable CartState stateOf(PnCounter history, Supplier<String> nextPayload) {
    String payload;
    try {
      payload = nextPayload.get();
    } catch (IllegalArgumentException tooLong) {
      return null;
    }
    var next = new CartState(state.rule(), history, payload, rule.value(payload));
    return CartCodec.fits(next) ? next : null;
  }

  private void push(@Nullable Peer source) {
    var push = new Message.CartPush(state);
    for (var peer : peers.reachable()) {
      if (peer != source) {
        outbox.send(peer.address(), push);
      }
    }
  }

  @Override
  public void startAntiEntropy(Peer peer, long nowNanos) {
    outbox.send(peer.address(), new Message.CartPull(state));
  }
}
