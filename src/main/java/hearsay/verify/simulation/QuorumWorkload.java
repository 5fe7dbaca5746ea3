package hearsay.verify.simulation;

import hearsay.engine.fault.LinkFaults;
import hearsay.engine.node.quorum.ConsistencyLevel;
import hearsay.journal.event.Link;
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
    long spanNanos = random.nextLong(1, 9) * stepNanos();
    for (int i = random.nextInt(MAX_WRITES_PER_BURST); i >= 0; i--) {
      int amount = (random.nextInt(3) == 0 ? -1 : 1) << writes++;
      var write = new ScheduledAction.Write(node(), amount, level(ConsistencyLevel.MAJORITY));
      add(atNanos + random.nextLong(spanNanos), write);
    }
    for (int i = random.nextInt(MAX_READS_PER_BURST); i >= 0; i--) {
      add(atNanos + random.nextLong(2 * spanNanos), read(node()));
    }
    if (random.nextInt(3) == 0) {
      addSlowReader(atNanos, spanNanos);
    }
    if (settings.isLogged() && (isLast || random.nextInt(4) == 0)) {
      addPowerFailure(atNanos + random.nextLong(2 * spanNanos), isLast);
    }
  }

  /// Delays all messages to one node, so that old answers arrive during its later reads.
  private void addSlowReader(long atNanos, long spanNanos) {
    var reader = node();
    var slow = new LinkFaults(false, 2 * spanNanos, 0, 0, 0, 0);
    for (int i = 1; i <= settings.nodes(); i++) {
      var link = new Link("n" + i, reader);
      add(atNanos, new ScheduledAction.Disturb(link, slow));
      add(atNanos + 2 * spanNanos, new ScheduledAction.Disturb(link, LinkFaults.NONE));
    }
    for (int i = 0; i <= 2; i++) {
      add(atNanos + i * spanNanos, read(reader));
    }
  }

  private ScheduledAction read(String node) {
    return new ScheduledAction.Read(node, level(ConsistencyLevel.LINEARIZABLE));
  }

  /// Restarts every node, so that only what is on disk survives. A bare majority returns first and
  /// serves a read.
  private void addPowerFailure(long atNanos, boolean destroysMinority) {
    int nodes = settings.nodes();
    int first = random.nextInt(nodes);
    for (int i = 0; i < nodes; i++) {
      var node = "n" + ((first + i) % nodes + 1);
      add(atNanos, new ScheduledAction.LosePower(node));
      boolean isInMinority = i > nodes / 2;
      if (destroysMinority && isInMinority) {
        add(atNanos, new ScheduledAction.InjectDiskFault(node, DiskFault.LOSS));
      }
      add(atNanos + (isInMinority ? 8 * stepNanos() : 1), new ScheduledAction.Restart(node));
    }
    add(atNanos + 2, read("n" + (first + 1)));
  }

  /// Returns roughly how long it takes to deliver a message and store its entries.
  private long stepNanos() {
    return settings.hopNanos() + (settings.isLogged() ? settings.diskNanos() : 0);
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
