package hearsay.cluster.member;

import hearsay.cluster.settings.ClusterSettings;
import hearsay.cluster.settings.ListenConfig;
import hearsay.engine.crdt.ActorId;
import hearsay.engine.crdt.CounterState;
import hearsay.engine.crdt.ReplicaState;
import hearsay.engine.node.RecoveredState;
import hearsay.engine.wal.WalException;
import hearsay.engine.wal.WriteAheadLog;
import hearsay.journal.Journal;
import hearsay.journal.event.JournalEvent;
import hearsay.journal.snapshot.NodeSnapshot;
import java.io.IOException;
import java.util.List;
import java.util.Objects;
import java.util.random.RandomGenerator;
import org.jspecify.annotations.Nullable;

/// Provides the replica ID and state with which a node starts. A durable node recovers its ID and
/// state from its log. A node without a log starts empty and gets a new ID, unless the amnesia bug
/// is enabled. Callers must hold the `CommandLock`.
public final class NodeRecovery {
  private final ReplicaState empty;
  private final ListenConfig listenConfig;
  private final Journal journal;
  private final @Nullable LogDirectory logs;
  private final RandomGenerator incarnations;
  private boolean isAmnesiac;

  NodeRecovery(ClusterSettings settings, ReplicaState empty, Journal journal) {
    this.empty = empty;
    this.incarnations = settings.host().newRandom();
    this.listenConfig = settings.listenConfig();
    this.journal = journal;
    this.logs = settings.isLogged() ? new LogDirectory(settings.rule()) : null;
  }

  record InitialState(ActorId actor, RecoveredState recovered, @Nullable WriteAheadLog log) {
    void abandon() {
      if (log != null) {
        log.abandon();
      }
    }
  }

  public void setAmnesia(boolean isOn) {
    if (isAmnesiac != isOn) {
      isAmnesiac = isOn;
      journal.append(new JournalEvent.AmnesiaChanged(isOn));
    }
  }

  /// Loads a node's initial state. `before` is the previous replica ID, or null for a new node.
  InitialState begin(String node, @Nullable ActorId before) throws IOException {
    if (logs != null) {
      var log = logs.open(node);
      var recovery = log.recovery();
      var actor = recovery.actor().orElseGet(() -> newActor(node));
      begin(log, actor, recovery.state(), List.of());
      var state =
          new RecoveredState(recovery.state(), RecoveredState.Kind.LOG, recovery.actor().isEmpty());
      return new InitialState(actor, state, log);
    }
    if (isAmnesiac && before != null) {
      return new InitialState(before, new RecoveredState(empty, RecoveredState.Kind.AMNESIA), null);
    }
    return new InitialState(
        before == null ? newActor(node) : successor(before),
        new RecoveredState(empty, RecoveredState.Kind.NONE, true),
        null);
  }

  void continueFrom(ResumePoint point) {
    isAmnesiac = point.snapshot().environment().isAmnesiac();
  }

  /// Restores a node's replica ID, state and log. If a peer later reports higher totals for that ID
  /// than the node has, the node switches to a new ID, unless amnesia may be the cause.
  InitialState resume(NodeSnapshot past, ResumePoint point) throws IOException {
    if (logs != null) {
      var log = logs.open(past.name());
      var content = point.past().log(past);
      begin(log, past.actor(), content.snapshot(), content.records());
      var state = new RecoveredState(past.state(), RecoveredState.Kind.LOG, false);
      return new InitialState(past.actor(), state, log);
    }
    var kind = point.past().wasAmnesiac() ? RecoveredState.Kind.AMNESIA : RecoveredState.Kind.NONE;
    long writtenNanos = Objects.requireNonNullElse(past.writtenNanos(), 0L);
    var operations =
        point
            .snapshot()
            .broadcasts()
            .map(it -> new RecoveredState.Operations(it.buffer(past), it.delivered(past)));
    var memory =
        new RecoveredState(past.state(), kind, false, writtenNanos, operations.orElse(null));
    return new InitialState(past.actor(), memory, null);
  }

  private static void begin(
      WriteAheadLog log, ActorId actor, CounterState snapshot, List<CounterState> records)
      throws IOException {
    try {
      log.begin(actor, snapshot, records);
    } catch (WalException unwritable) {
      log.abandon();
      throw new IOException(unwritable.getMessage(), unwritable);
    }
  }

  /// Returns a random ID that sorts after `before`, so that a restarted node breaks a tie between
  /// timestamps in the same way in every run. It uses a small part of the remaining range.
  private ActorId successor(ActorId before) {
    long range = ~before.incarnation() >>> 4;
    return new ActorId(before.name(), before.incarnation() + 1 + incarnations.nextLong(range + 1));
  }

  private ActorId newActor(String node) {
    return new ActorId(listenConfig.actorName(node), incarnations.nextLong());
  }

  @Nullable LogDirectory logs() {
    return logs;
  }

  /// Deletes the closed log of a removed node. May run concurrently for different nodes.
  void deleteLog(String node) {
    if (logs != null) {
      logs.delete(node);
    }
  }

  void deleteLogs() {
    if (logs != null) {
      logs.deleteAll();
    }
  }
}
