package hearsay.engine.runtime;

import hearsay.base.text.Detail;
import hearsay.engine.crdt.ActorId;
import hearsay.engine.crdt.ReplicaState;
import hearsay.engine.net.transport.Clock;
import hearsay.engine.net.transport.FrameId;
import hearsay.engine.net.transport.Transport;
import hearsay.engine.node.Effect;
import hearsay.engine.node.Event;
import hearsay.engine.node.NodeCore;
import hearsay.engine.node.NodeObservation;
import hearsay.engine.node.peer.PeerStatus;
import hearsay.engine.node.quorum.ConsistencyLevel;
import hearsay.engine.node.quorum.QuorumStatus;
import java.util.ArrayDeque;
import java.util.ArrayList;
import java.util.List;
import java.util.Queue;
import org.jspecify.annotations.Nullable;

/// A driver that passes events to a [NodeCore] and executes the resulting [Effect]s in order. Only
/// [#published] may be used outside the node's event loop.
///
/// The state can be published and sent to peers without waiting for the log, because `NodeCore`
/// applies an operation only after the operation is durable.
final class EffectExecutor {
  private final NodeCore core;
  private final Transport transport;
  private final Clock clock;
  private final NodeObserver observer;
  private final LogWriter log;
  private final Queue<QuorumStatus> statuses = new ArrayDeque<>(0);
  private long nowNanos;
  private volatile Published published;

  /// An immutable copy of the node's state and replica ID for other threads to read.
  record Published(ReplicaState state, ActorId actor, boolean isPersisting) {}

  EffectExecutor(
      NodeCore core, Transport transport, Clock clock, NodeObserver observer, LogWriter log) {
    this.core = core;
    this.log = log;
    this.transport = transport;
    this.clock = clock;
    this.observer = observer;
    this.nowNanos = clock.nowNanos();
    this.published = new Published(core.state(), core.actor(), core.isPersisting());
  }

  /// Passes one event to the `NodeCore` and executes the resulting effects.
  ///
  /// @param cause the frame that carried the event, or null
  /// @return the outcome of local operations, or null if this step completed none
  @Nullable Outcome step(Event event, @Nullable FrameId cause) {
    nowNanos = Math.max(nowNanos, clock.nowNanos());
    var effects = core.step(event, nowNanos);
    var observations = new ArrayList<NodeObservation>();
    for (var effect : effects) {
      switch (effect) {
        case Effect.Persist(var actor, var result) -> log.commit(actor, result, core.state());
        case Effect.Publish(var observation) -> observations.add(observation);
        case Effect.Send _,
            Effect.Disconnect _,
            Effect.Acknowledge _,
            Effect.Refuse _,
            Effect.ReportUnknown _ -> {}
      }
    }
    published = new Published(core.state(), core.actor(), core.isPersisting());
    observer.stepped(cause, observations, nowNanos);
    return sendAndReply(effects, event instanceof Event.PersistFailed);
  }

  private @Nullable Outcome sendAndReply(List<Effect> effects, boolean isDiskFailing) {
    Outcome outcome = null;
    for (var effect : effects) {
      switch (effect) {
        case Effect.Send(var to, var message) -> transport.send(to, message);
        case Effect.Disconnect(var peer) -> transport.disconnect(peer);
        case Effect.Acknowledge _ -> outcome = new Outcome.Acknowledged(core.state());
        case Effect.Refuse(var reason) ->
            outcome =
                new Outcome.Refused(
                    isDiskFailing ? Outcome.Cause.DISK : Outcome.Cause.COUNTER, reason);
        case Effect.ReportUnknown(var reason) -> outcome = new Outcome.Unknown(reason);
        case Effect.Publish(NodeObservation.QuorumChanged(var status)) -> statuses.add(status);
        case Effect.Persist _, Effect.Publish _ -> {}
      }
    }
    return outcome;
  }

  /// Removes and returns the oldest status change of a quorum request, or null if there is none.
  @Nullable QuorumStatus pollStatus() {
    return statuses.poll();
  }

  @Nullable Detail quorumRefusal(ConsistencyLevel level, boolean isWrite) {
    return core.quorumRefusal(level, isWrite);
  }

  /// Publishes an observation that did not originate in the `NodeCore`.
  void publish(NodeObservation observation) {
    observer.stepped(null, List.of(observation), nowNanos);
  }

  /// Delivers an `Event.Tick` if one is due. The `WakeTimer` may fire before the tick is due.
  void tickIfDue() {
    nowNanos = Math.max(nowNanos, clock.nowNanos());
    if (core.nextWakeNanos() <= nowNanos) {
      step(new Event.Tick(), null);
    }
  }

  /// Delivers an `Event.Tick` if one was already due when the last event was handled. Returns
  /// whether a tick was delivered. A busy node needs this check because the `WakeTimer` is armed
  /// only when the node is idle.
  boolean tickIfOverdue() {
    boolean isOverdue = core.nextWakeNanos() <= nowNanos;
    if (isOverdue) {
      step(new Event.Tick(), null);
    }
    return isOverdue;
  }

  long nextWakeNanos() {
    return core.nextWakeNanos();
  }

  List<PeerStatus> peers() {
    return core.peers();
  }

  ReplicaState state() {
    return core.state();
  }

  ActorId actor() {
    return core.actor();
  }

  void onIdle() {
    if (!core.isPersisting()) {
      log.scheduleFlush(core.actor(), core.state());
    }
  }

  /// Writes updates received from peers to the log, unless a commit is pending.
  void logRemoteUpdates() {
    log.cancelTimer();
    if (!core.isPersisting()) {
      log.flush(core.actor(), core.state());
    }
  }

  Published published() {
    return published;
  }
}
