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
/// state from its log. A node whose log is missing or erased starts empty and gets a new ID, unless
/// the amnesia bug is enabled. Callers must hold the `CommandLock`.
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
    var log = logs == null ? null : logs.open(node);
    var logged = log == null ? null : log.recovery().actor().orElse(null);
    boolean isReused = logged == null && isAmnesiac && before != null;
    var actor = logged == null ? actorWithoutLog(node, before) : logged;
    var state = log == null ? empty : log.recovery().state();
    if (log != null) {
      begin(log, actor, state.asCounter(), List.of());
    }
    var kind = RecoveredState.Kind.of(log != null, isReused);
    return new InitialState(
        actor, new RecoveredState(state, kind, logged == null && !isReused), log);
  }

  private ActorId actorWithoutLog(String node, @Nullable ActorId before) {
    if (before == null) {
      return newActor(node);
    }
    return isAmnesiac ? before : successor(before);
  }

  void continueFrom(ResumePoint point) {
    isAmnesiac = point.snapshot().environment().isAmnesiac();
  }

  /// Restores a node's replica ID, state and log. If a peer later reports higher totals for that ID
  /// than the node has, the node switches to a new ID, unless amnesia may be the cause.
  InitialState resume(NodeSnapshot past, ResumePoint point) throws IOException {
    boolean wasAmnesiac = point.past().wasAmnesiac();
    if (logs != null && !(past.isDown() && past.isErased())) {
      var log = logs.open(past.name());
      var content = point.past().log(past);
      begin(log, past.actor(), content.snapshot(), content.records());
      var kind = RecoveredState.Kind.of(/* isLogged= */ true, wasAmnesiac && past.isErased());
      return new InitialState(past.actor(), new RecoveredState(past.state(), kind), log);
    }
    var kind = RecoveredState.Kind.of(/* isLogged= */ false, wasAmnesiac);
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

  /// Deletes a node's closed log, and returns whether it had one. May run concurrently for
  /// different nodes.
  boolean deleteLog(String node) {
    return logs != null && logs.delete(node);
  }

  void deleteLogs() {
    if (logs != null) {
      logs.deleteAll();
    }
  }
}
