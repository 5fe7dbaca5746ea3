package hearsay.verify.maelstrom;

import hearsay.engine.crdt.ActorId;
import hearsay.engine.crdt.CounterState;
import hearsay.engine.crdt.Rule;
import hearsay.engine.node.Effect;
import hearsay.engine.node.Event;
import hearsay.engine.node.InjectedBug;
import hearsay.engine.node.NodeCore;
import hearsay.engine.node.NodeSettings;
import hearsay.engine.node.RecoveredState;
import hearsay.engine.protocol.Frame;
import hearsay.engine.protocol.PeerAddress;
import hearsay.engine.wal.Log;
import hearsay.engine.wal.WriteAheadLog;
import java.math.BigInteger;
import java.util.SplittableRandom;
import java.util.function.Consumer;
import java.util.random.RandomGenerator;
import org.jspecify.annotations.Nullable;

/// Driver that executes a [NodeCore]'s effects synchronously, including disk writes. Not
/// thread-safe.
final class Replica {
  private final NodeSettings settings;
  private final NodeCore core;
  private final @Nullable Log log;
  private final FrameBatcher batcher;
  private final Consumer<String> out;

  /// Creates a replica from a newly opened log, or an in-memory replica if `log` is null.
  Replica(
      PeerAddress address,
      MaelstromSettings gossip,
      @Nullable WriteAheadLog log,
      RandomGenerator random,
      Consumer<String> out,
      long nowNanos) {
    var actor = new ActorId(address.host(), random.nextLong());
    var recovered = RecoveredState.none(Rule.PN);
    if (log != null) {
      var recovery = log.recovery();
      actor = recovery.actor().orElse(actor);
      recovered =
          new RecoveredState(recovery.state(), RecoveredState.Kind.LOG, recovery.actor().isEmpty());
      log.begin(actor, recovered.state().asCounter());
    }
    this.settings =
        new NodeSettings(
            actor,
            address,
            Rule.PN,
            gossip.syncIntervalNanos(),
            NodeSettings.DEFAULT_FANOUT,
            NodeSettings.DEFAULT_MAX_SYNC_PEERS,
            recovered,
            InjectedBug.NONE,
            null);
    this.core = new NodeCore(settings, new SplittableRandom(random.nextLong()), nowNanos);
    this.log = log;
    this.batcher = new FrameBatcher(gossip.batchDelayNanos());
    this.out = out;
  }

  boolean hasName(String name) {
    return settings.address().host().equals(name);
  }

  BigInteger value() {
    return core.state().asCounter().value();
  }

  /// Applies operations, or throws [RefusedRequestException] if they fail or the outcome is
  /// unknown.
  void operate(long increments, long decrements, long nowNanos) {
    var refusal = perform(new Event.Operate(increments, decrements), nowNanos);
    send(nowNanos);
    if (refusal != null) {
      throw refusal;
    }
  }

  void step(Event event, long nowNanos) {
    perform(event, nowNanos);
    send(nowNanos);
  }

  void wake(long nowNanos) {
    if (core.nextWakeNanos() <= nowNanos) {
      perform(new Event.Tick(), nowNanos);
    }
    send(nowNanos);
  }

  /// Returns the time at which [#wake] must next be called, or [Long#MAX_VALUE] if no call is
  /// needed.
  long nextWakeNanos() {
    return Math.min(core.nextWakeNanos(), batcher.nextDueNanos());
  }

  /// Writes a final snapshot and closes the log.
  void close() {
    if (log != null) {
      log.close(core.actor(), core.state().asCounter());
    }
  }

  private void send(long nowNanos) {
    var own = settings.address().host();
    batcher.flush(nowNanos, (to, body) -> out.accept(new Envelope(own, to.host(), body).line()));
  }

  /// Handles an event and returns the error of a failed operation, or null if no operation failed.
  private @Nullable RefusedRequestException perform(Event event, long nowNanos) {
    RefusedRequestException refusal = null;
    for (var effect : core.step(event, nowNanos)) {
      switch (effect) {
        case Effect.Persist(var actor, var promised) ->
            refusal = perform(write(actor, promised), nowNanos);
        case Effect.Send(var to, var message) ->
            batcher.add(to, new Frame(settings.address(), message), nowNanos);
        case Effect.Refuse(var reason) ->
            refusal =
                new RefusedRequestException(
                    event instanceof Event.PersistFailed
                        ? ErrorCode.TEMPORARILY_UNAVAILABLE
                        : ErrorCode.ABORT,
                    reason);
        case Effect.ReportUnknown(var reason) ->
            refusal = new RefusedRequestException(ErrorCode.CRASH, reason);
        case Effect.Acknowledge _, Effect.Publish _, Effect.Disconnect _ -> {}
      }
    }
    return refusal;
  }

  /// Persists only the node's own counter entry. After a restart, peers resend the other entries.
  private Event write(ActorId actor, CounterState promised) {
    if (log == null) {
      throw new IllegalStateException("cannot persist without a write-ahead log");
    }
    return switch (log.append(actor, promised)) {
      case Log.Appended.Durable _ -> new Event.Persisted();
      case Log.Appended.NotWritten(var reason) -> new Event.PersistFailed(reason, false);
      case Log.Appended.Unknown(var reason) -> new Event.PersistFailed(reason, true);
    };
  }
}
