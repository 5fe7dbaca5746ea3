package hearsay.verify.simulation;

import static java.util.Objects.requireNonNull;

import hearsay.base.text.Detail;
import hearsay.engine.crdt.ActorId;
import hearsay.engine.crdt.CounterState;
import hearsay.engine.node.Event;
import hearsay.engine.node.RecoveredState;
import hearsay.engine.wal.Log.Appended;
import hearsay.engine.wal.LogContent;
import hearsay.engine.wal.Recovery;
import hearsay.engine.wal.WalException;
import hearsay.engine.wal.WalSettings;
import hearsay.engine.wal.WriteAheadLog;
import hearsay.journal.event.JournalEvent;
import java.nio.file.Path;
import java.util.EnumSet;
import java.util.Set;
import java.util.SplittableRandom;
import org.jspecify.annotations.Nullable;

/// A simulated machine's write-ahead log. Writes take virtual time, and a crash may interrupt them.
final class MachineLog {
  /// Delay before remote updates are persisted, as in the real runtime.
  private static final long REMOTE_WRITE_DELAY_NANOS = 1_000_000_000L;

  private final VirtualWorld world;
  private final Machine machine;
  private final VirtualDisk disk;
  private final SplittableRandom random;
  private final WalSettings settings;
  private @Nullable WriteAheadLog log;
  private @Nullable LogContent content;
  private ActorId actor;
  private CounterState state;
  private @Nullable PendingWrite pendingWrite;
  private boolean isRemoteWriteScheduled;

  /// Whether a backup was restored in a way that log recovery cannot detect.
  private boolean isRolledBack;

  /// The disk faults injected so far. `ROT` is never removed from the set, because even a restored
  /// backup may be corrupt.
  private final Set<ScheduledAction.DiskFault> injectedFaults =
      EnumSet.noneOf(ScheduledAction.DiskFault.class);

  private boolean isRepaired;

  /// The result of the last recovery, or null before the first restart.
  private JournalEvent.@Nullable LogRecovered found;

  private long records;
  private String lastError = "";

  private record PendingWrite(ActorId actor, CounterState promised, CounterState state) {}

  MachineLog(VirtualWorld world, Machine machine, long seed) {
    this.world = world;
    this.machine = machine;
    this.random = new SplittableRandom(seed);
    boolean lacksFileIds = random.nextInt(4) == 0;
    this.disk = new VirtualDisk(world.eventQueue()::nowNanos, random.nextLong(), lacksFileIds);
    this.settings =
        new WalSettings(
            Path.of(machine.name()),
            machine.name(),
            world.settings().rule(),
            WalSettings.MIN_SEGMENT_BYTES);
    this.actor = new ActorId(machine.name(), 0);
    this.state = RecoveredState.empty(world.settings().rule()).asCounter();
  }

  ActorId actor() {
    return actor;
  }

  CounterState state() {
    return state;
  }

  /// Returns the error from the last failed attempt to open the log, or an empty string if none has
  /// failed.
  String lastError() {
    return lastError;
  }

  /// Opens the log, repairing it if necessary, and returns whether it is writable.
  ///
  /// @param newActor the replica ID to use if none can be recovered
  /// @param first the initial state, used only on the first start
  boolean open(ActorId newActor, CounterState first) {
    disk.restarted();
    WriteAheadLog opened = null;
    try {
      opened = openOrRepair();
      var recovery = opened.recovery();
      boolean isFirst = machine.epoch() == 0;
      if (!isFirst) {
        world.invariants().checkRecovered(machine.name(), recovery.state());
        if (!isRolledBack) {
          recovery.actor().ifPresent(as -> world.invariants().checkResumed(as, recovery.state()));
        }
        recordCoverage(recovery);
        var dropped = isRepaired ? Detail.of("log.repaired") : recovery.discarded();
        found = new JournalEvent.LogRecovered(machine.name(), recovery.records(), dropped);
      }
      actor = recovery.actor().orElse(newActor);
      state = isFirst ? first : recovery.state();
      opened.begin(actor, state);
    } catch (WalException unusable) {
      lastError = String.valueOf(unusable.getMessage());
      if (opened != null) {
        opened.abandon();
      }
      return false;
    }
    log = opened;
    content = new LogContent(actor, state);
    isRemoteWriteScheduled = false;
    records = 0;
    injectedFaults.remove(ScheduledAction.DiskFault.RESTORED);
    isRepaired = false;
    return true;
  }

  void journalRecovery() {
    var event = found;
    if (event != null) {
      world.recorder().add(() -> event);
    }
  }

  private WriteAheadLog openOrRepair() {
    try {
      return WriteAheadLog.open(settings, disk);
    } catch (WalException damaged) {
      WriteAheadLog.repair(settings, disk);
      isRepaired = true;
      return WriteAheadLog.open(settings, disk);
    }
  }

  /// Records the coverage points that a log recovery reached. Recovery may report a fault that
  /// never occurred, so its result is checked against the injected faults.
  private void recordCoverage(Recovery recovery) {
    if (recovery.isCopy() && injectedFaults.contains(ScheduledAction.DiskFault.RESTORED)) {
      world.coverage().hit(CoveragePoint.COPIED_LOG);
    }
    if (recovery.mayBeRolledBack()) {
      world.coverage().hit(CoveragePoint.MACHINE_DOWN);
    }
    if (isRepaired || !recovery.discarded().isEmpty()) {
      var isDamaged = isRepaired || injectedFaults.contains(ScheduledAction.DiskFault.ROT);
      world.coverage().hit(isDamaged ? CoveragePoint.DAMAGED_LOG : CoveragePoint.TORN_LOG);
    }
  }

  void commit(ActorId as, CounterState promised, CounterState now) {
    world.invariants().promised(as, promised);
    pendingWrite = new PendingWrite(as, promised, now);
    machine.scheduleInEpoch(
        random.nextLong(world.settings().diskNanos() + 1), () -> machine.receive(written(), null));
  }

  private Event written() {
    var written = requireNonNull(pendingWrite);
    pendingWrite = null;
    var changed =
        requireNonNull(content).commitRecord(written.actor, written.promised, written.state);
    var answer = append(written.actor, changed);
    if (disk.isFull() && !(answer instanceof Appended.Durable)) {
      world.coverage().hit(CoveragePoint.DISK_FULL);
    }
    return switch (answer) {
      case Appended.Durable _ -> {
        requireNonNull(content).written(written.actor, written.promised, written.state);
        world.invariants().durable(written.actor, written.promised);
        yield new Event.Persisted();
      }
      case Appended.NotWritten(var reason) -> new Event.PersistFailed(reason, false);
      case Appended.Unknown(var reason) -> new Event.PersistFailed(reason, true);
    };
  }

  private Appended append(ActorId as, CounterState changed) {
    var answer = requireNonNull(log).append(as, changed);
    if (answer instanceof Appended.Durable) {
      long record = ++records;
      world.recorder().add(() -> new JournalEvent.LogAppended(machine.name(), record, as, changed));
    }
    return answer;
  }

  /// Persists the state of an idle node. A new replica ID is written immediately, whereas updates
  /// from other nodes are written after a delay.
  @SuppressWarnings("ReferenceEquality") // an unchanged state is the same instance
  void persistWhenIdle(ActorId as, CounterState now) {
    if (!as.equals(actor)) {
      writeRemote(as, now);
    } else if (!isRemoteWriteScheduled && now != state) {
      isRemoteWriteScheduled = true;
      machine.scheduleInEpoch(
          REMOTE_WRITE_DELAY_NANOS,
          () -> {
            isRemoteWriteScheduled = false;
            if (pendingWrite == null) {
              writeRemote(machine.actor(), machine.state());
            }
          });
    }
  }

  private void writeRemote(ActorId as, CounterState now) {
    var changed = requireNonNull(content).remoteRecord(as, now);
    if (changed == null || append(as, changed) instanceof Appended.Durable) {
      requireNonNull(content).written(as, null, now);
    }
    actor = as;
    state = now;
  }

  /// Simulates killing the process, possibly in the middle of a write.
  void crash(ActorId as, CounterState now, boolean isPowerLost) {
    var next =
        pendingWrite == null
            ? requireNonNull(content).remoteRecord(as, now)
            : requireNonNull(content)
                .commitRecord(pendingWrite.actor, pendingWrite.promised, pendingWrite.state);
    if (next != null && random.nextBoolean()) {
      disk.tearNextWrite(true);
      requireNonNull(log).append(pendingWrite == null ? as : pendingWrite.actor, next);
    }
    requireNonNull(log).abandon();
    pendingWrite = null;
    if (isPowerLost) {
      disk.losePower();
    }
  }

  /// Injects a disk fault. Faults that corrupt the log, delete it or restore a backup take effect
  /// only while the node is down.
  void injectFault(ScheduledAction.DiskFault fault, boolean isDown) {
    switch (fault) {
      case FULL, FREED -> {
        boolean isFull = fault == ScheduledAction.DiskFault.FULL;
        if (isFull != disk.isFull() && world.settings().isLogged() && !machine.hasLeft()) {
          machine.recordFault(isFull ? Detail.of("card.disk.full") : Detail.of("card.disk.freed"));
        }
        disk.setFull(isFull);
      }
      case FAILURE -> disk.tearNextWrite(false);
      case BACKUP -> disk.backUp();
      case ROT -> recordLossIf(isDown && disk.flipBit(), fault, Detail.of("card.log.rotten"));
      case LOSS -> recordLossIf(isDown && disk.wipe(), fault, Detail.of("card.log.gone"));
      case RESTORED -> {
        boolean isRestored = isDown && disk.restore();
        isRolledBack |= isRestored && disk.lacksFileIds();
        recordLossIf(isRestored, fault, Detail.of("card.log.copy"));
      }
    }
  }

  private void recordLossIf(boolean isLost, ScheduledAction.DiskFault fault, Detail text) {
    if (isLost) {
      world.stateLost(machine.name());
      injectedFaults.add(fault);
      machine.recordFault(text);
    }
  }
}
