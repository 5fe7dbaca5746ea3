package hearsay.verify.simulation;

import hearsay.engine.node.quorum.ConsistencyLevel;
import hearsay.verify.simulation.Schedule.Planned;
import hearsay.verify.simulation.ScheduledAction.DiskFault;
import java.util.ArrayList;
import java.util.List;
import java.util.SplittableRandom;

/// Replaces the updates of a schedule with quorum writes and reads. The calls come in bursts, so
/// that they overlap, and some bursts are interrupted by a power failure.
final class QuorumWorkload {
  private static final int BURSTS = 5;

  /// Each write uses its own bit of an `int`, so a schedule can have at most 31 writes.
  private static final int MAX_WRITES_PER_BURST = 6;

  private static final int MAX_READS_PER_BURST = 10;

  private final SimulationSettings settings;
  private final SplittableRandom random;
  private final List<Planned> actions = new ArrayList<>();
  private int writes;

  private QuorumWorkload(SimulationSettings settings) {
    // Without historical entries, the counter starts at zero, as the checker expects.
    this.settings = settings.withSize(settings.nodes(), 0);
    this.random = new SplittableRandom(settings.seed()).split();
  }

  static Schedule applyTo(Schedule schedule) {
    var workload = new QuorumWorkload(schedule.settings());
    schedule.actions().stream().filter(QuorumWorkload::isKept).forEach(workload.actions::add);
    long sliceNanos = schedule.actions().getLast().atNanos() / BURSTS + 1;
    for (int i = 0; i < BURSTS; i++) {
      workload.addBurst(i * sliceNanos + workload.random.nextLong(sliceNanos), i == BURSTS - 1);
    }
    return new Schedule(workload.settings, workload.actions);
  }

  /// Quorums assume a fixed N, honest senders, and logs that are not rolled back.
  private static boolean isKept(Planned planned) {
    return switch (planned.action()) {
      case ScheduledAction.Operate _,
          ScheduledAction.Join _,
          ScheduledAction.Leave _,
          ScheduledAction.Replay _ ->
          false;
      case ScheduledAction.InjectDiskFault(_, var fault) ->
          fault != DiskFault.BACKUP && fault != DiskFault.RESTORED;
      default -> true;
    };
  }

  private void addBurst(long atNanos, boolean isLast) {
    long stepNanos = settings.hopNanos() + (settings.isLogged() ? settings.diskNanos() : 0);
    long spanNanos = random.nextLong(1, 9) * stepNanos;
    for (int i = random.nextInt(MAX_WRITES_PER_BURST); i >= 0; i--) {
      int amount = (random.nextInt(3) == 0 ? -1 : 1) << writes++;
      var write = new ScheduledAction.Write(node(), amount, level(ConsistencyLevel.MAJORITY));
      add(atNanos + random.nextLong(spanNanos), write);
    }
    for (int i = random.nextInt(MAX_READS_PER_BURST); i >= 0; i--) {
      var read = new ScheduledAction.Read(node(), level(ConsistencyLevel.LINEARIZABLE));
      add(atNanos + random.nextLong(2 * spanNanos), read);
    }
    if (settings.isLogged() && (isLast || random.nextInt(4) == 0)) {
      addPowerFailure(atNanos + random.nextLong(2 * spanNanos), isLast);
    }
  }

  /// Restarts every node, so that only what is on disk survives.
  private void addPowerFailure(long atNanos, boolean destroysMinority) {
    int nodes = settings.nodes();
    int first = random.nextInt(nodes);
    for (int i = 0; i < nodes; i++) {
      var node = "n" + ((first + i) % nodes + 1);
      add(atNanos, new ScheduledAction.LosePower(node));
      if (destroysMinority && i < (nodes - 1) / 2) {
        add(atNanos, new ScheduledAction.InjectDiskFault(node, DiskFault.LOSS));
      }
      add(atNanos + 1, new ScheduledAction.Restart(node));
    }
  }

  private ConsistencyLevel level(ConsistencyLevel usual) {
    return switch (random.nextInt(8)) {
      case 0 -> ConsistencyLevel.ONE;
      case 1 -> ConsistencyLevel.of(random.nextInt(settings.nodes()) + 1);
      case 2 -> ConsistencyLevel.MAJORITY;
      case 3 -> ConsistencyLevel.ALL;
      default -> usual;
    };
  }

  private String node() {
    return "n" + (random.nextInt(settings.nodes()) + 1);
  }

  private void add(long atNanos, ScheduledAction action) {
    actions.add(new Planned(atNanos, action));
  }
}
