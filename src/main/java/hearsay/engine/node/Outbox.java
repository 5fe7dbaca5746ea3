package hearsay.engine.node;

import static hearsay.base.contract.Contract.require;

import hearsay.base.text.Detail;
import hearsay.engine.crdt.ActorId;
import hearsay.engine.crdt.CounterState;
import hearsay.engine.crdt.Operation;
import hearsay.engine.crdt.ReplicaState;
import hearsay.engine.protocol.Message;
import hearsay.engine.protocol.MessageSplitter;
import hearsay.engine.protocol.PeerAddress;
import java.util.ArrayList;
import java.util.List;
import java.util.function.Predicate;
import org.jspecify.annotations.Nullable;

/// A buffer that orders the effects of one step: log writes, observations, then sends and replies.
final class Outbox {
  private @Nullable Effect persist;
  private List<Effect> publications = new ArrayList<>();
  private final List<Effect> actions = new ArrayList<>();
  private boolean isQuiet;

  /// The gossip that the current step sends although the outbox is quiet.
  private @Nullable Predicate<Effect.Send> exception;

  /// A quiet outbox discards gossip, which is every message that is not part of a quorum request.
  void setQuiet(boolean quiet) {
    isQuiet = quiet;
  }

  boolean isQuiet() {
    return isQuiet;
  }

  /// Lets a quiet outbox send some gossip until the end of this step, each message once.
  void allow(Predicate<Effect.Send> sends) {
    exception = sends.and(it -> !actions.contains(it));
  }

  void persist(ActorId actor, CounterState state) {
    require(persist == null, "a step may persist at most once");
    persist = new Effect.Persist(actor, state);
  }

  void send(PeerAddress to, Message message) {
    if (!isQuiet
        || message.kind().isQuorum()
        || (exception != null && exception.test(new Effect.Send(to, message)))) {
      sendEvenIfQuiet(to, message);
    }
  }

  /// Queues a message, splitting it if it does not fit in one frame.
  void sendEvenIfQuiet(PeerAddress to, Message message) {
    for (var page : MessageSplitter.of(message)) {
      actions.add(new Effect.Send(to, page));
    }
  }

  void disconnect(PeerAddress peer) {
    actions.add(new Effect.Disconnect(peer));
  }

  void acknowledge() {
    actions.add(new Effect.Acknowledge());
  }

  /// Acknowledges a batch and publishes the change that it made.
  void acknowledge(Event.Operate operation, ReplicaState before, ReplicaState after) {
    acknowledge();
    publish(
        new NodeObservation.OperationsApplied(
            operation.increments(), operation.decrements(), before, after, null, null));
  }

  void refuse(Event.Operate operation, Detail reason) {
    actions.add(new Effect.Refuse(reason));
    publish(
        new NodeObservation.OperationsRefused(
            operation.increments(), operation.decrements(), reason, null));
  }

  void refuse(Operation operation, Detail reason) {
    var tally = operation.tally();
    actions.add(new Effect.Refuse(reason));
    publish(
        new NodeObservation.OperationsRefused(
            tally.increments(),
            tally.decrements(),
            reason,
            operation instanceof Operation.OnCart ? operation : null));
  }

  void reportUnknown(Event.Operate operation, Detail reason) {
    actions.add(new Effect.ReportUnknown(reason));
    publish(
        new NodeObservation.OperationsInDoubt(
            operation.increments(), operation.decrements(), reason));
  }

  void publish(NodeObservation observation) {
    publications.add(new Effect.Publish(observation));
  }

  List<Effect> drain() {
    var effects = publications;
    if (persist != null) {
      effects.addFirst(persist);
      persist = null;
    }
    effects.addAll(actions);
    publications = new ArrayList<>();
    actions.clear();
    exception = null;
    return effects;
  }
}
