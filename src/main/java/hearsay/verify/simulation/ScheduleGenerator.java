package hearsay.verify.simulation;

import hearsay.engine.crdt.Rule;
import hearsay.engine.fault.LinkFaults;
import hearsay.engine.node.InjectedBug;
import hearsay.journal.event.Link;
import hearsay.journal.event.Topology;
import hearsay.verify.simulation.Schedule.Planned;
import hearsay.verify.simulation.ScheduledAction.DiskFault;
import java.util.ArrayList;
import java.util.HashSet;
import java.util.List;
import java.util.SplittableRandom;

/// Generator of one random schedule. Most generated faults are undone by a later action.
final class ScheduleGenerator {
  private static final long MILLI = 1_000_000;

  private enum FaultType {
    CUT,
    SPLIT,
    DEGRADE_ALL,
    DEGRADE_LINK,
    CRASH,
    POWER,
    STALL,
    CHURN,
    DISK,
    REPLAY
  }

  private final SplittableRandom random;
  private final SimulationSettings settings;
  private final List<Planned> actions = new ArrayList<>();
  private final long spanNanos;
  private int nodes;

  ScheduleGenerator(long seed, Schedule.Constraints constraints) {
    random = new SplittableRandom(seed);
    settings = settings(seed, constraints);
    this.nodes = settings.nodes();
    spanNanos = random.nextLong(500, 10_000) * MILLI;
  }

  private SimulationSettings settings(long seed, Schedule.Constraints constraints) {
    int usual = random.nextInt(3, 8);
    int few = random.nextInt(1, 3);
    int many = random.nextInt(8, 25);
    int size = random.nextInt(100);
    int count = size < 2 ? many : size < 8 ? few : usual;
    if (constraints.minNodes() > 0) {
      count = random.nextInt(constraints.minNodes(), constraints.maxNodes() + 1);
    }
    var bug = constraints.bug();
    var drawn = random.nextInt(8) == 0 ? Rule.VERSIONED : Rule.PN;
    var rule = constraints.rule() != null ? constraints.rule() : drawn;
    if (bug != InjectedBug.NONE || constraints.hasQuorums()) {
      rule = Rule.PN;
    }
    boolean isLogged = random.nextBoolean();
    isLogged = bug.appliesTo(rule, isLogged) ? isLogged : !isLogged;
    // Most clusters have no past actors. Some have too many to always send the full state, and a
    // few have too many for one frame.
    int age = random.nextInt(150);
    return new SimulationSettings(
        seed,
        count,
        constraints.hasQuorums() ? Topology.MESH : topology(seed, bug),
        rule,
        isLogged,
        random.nextLong(50_000, random.nextBoolean() ? 1 * MILLI : 80 * MILLI),
        random.nextLong(50, 400) * MILLI,
        random.nextInt(4) == 0,
        random.nextBoolean() ? 0 : 0.2 * random.nextDouble(),
        random.nextLong(1, 20 * MILLI),
        age == 0 ? random.nextInt(1_990, 2_100) : age < 50 ? age : 0,
        bug);
  }

  /// Picks a topology with a separate random generator, so that other random choices are
  /// unaffected.
  private static Topology topology(long seed, InjectedBug bug) {
    var random = new SplittableRandom(~seed);
    var all = Topology.values();
    return random.nextInt(4) > 0 || bug != InjectedBug.NONE
        ? Topology.MESH
        : all[random.nextInt(all.length)];
  }

  Schedule generate() {
    var faultTypes = new ArrayList<FaultType>();
    for (var faultType : FaultType.values()) {
      boolean isPossible =
          switch (faultType) {
            case DISK -> settings.isLogged();
            case CHURN -> settings.topology() == Topology.MESH;
            default -> true;
          };
      if (random.nextInt(5) < 2 && isPossible) {
        faultTypes.add(faultType);
      }
    }
    int operations = random.nextInt(2, 30);
    for (int i = 0; i < operations; i++) {
      add(random.nextLong(spanNanos), operation());
    }
    int injectedFaults = faultTypes.isEmpty() ? 0 : random.nextInt(1, 20);
    for (int i = 0; i < injectedFaults; i++) {
      add(faultTypes.get(random.nextInt(faultTypes.size())));
    }
    return new Schedule(settings, actions);
  }

  private void add(long atNanos, ScheduledAction action) {
    actions.add(new Planned(atNanos, action));
  }

  private ScheduledAction operation() {
    boolean isSingle = !Counters.isPn(settings.rule()) || random.nextInt(4) > 0;
    long most = isSingle ? 1 : random.nextLong(1, 1_000_000_000);
    return random.nextInt(3) > 0
        ? new ScheduledAction.Operate(node(), most, 0)
        : new ScheduledAction.Operate(node(), isSingle ? 0 : 1, most);
  }

  private void add(FaultType faultType) {
    long at = random.nextLong(spanNanos);
    long later = at + random.nextLong(spanNanos / 2);
    switch (faultType) {
      case CUT -> {
        var link = link();
        add(at, new ScheduledAction.Sever(link));
        add(later, new ScheduledAction.Heal(link));
      }
      case SPLIT -> {
        add(at, split());
        add(later, random.nextBoolean() ? split() : new ScheduledAction.HealAll());
      }
      case DEGRADE_ALL -> {
        add(at, new ScheduledAction.DisturbAll(faults()));
        add(later, new ScheduledAction.DisturbAll(LinkFaults.NONE));
      }
      case DEGRADE_LINK -> add(at, new ScheduledAction.Disturb(link(), faults()));
      case CRASH, POWER -> {
        var node = node();
        add(
            at,
            faultType == FaultType.CRASH
                ? new ScheduledAction.Crash(node)
                : new ScheduledAction.LosePower(node));
        add(later, new ScheduledAction.Restart(node));
      }
      case STALL -> add(at, new ScheduledAction.Stall(node(), random.nextLong(5_000) * MILLI));
      case CHURN -> {
        if (random.nextInt(3) == 0) {
          add(at, new ScheduledAction.Leave(node()));
        } else {
          nodes++;
          add(at, new ScheduledAction.Join());
        }
      }
      case DISK -> addDiskFault(at, later);
      case REPLAY -> add(at, new ScheduledAction.Replay(node(), node()));
    }
  }

  private void addDiskFault(long at, long later) {
    var node = node();
    var all = DiskFault.values();
    var fault = all[random.nextInt(all.length)];
    switch (fault) {
      case FULL, FREED -> {
        add(at, new ScheduledAction.InjectDiskFault(node, DiskFault.FULL));
        add(later, new ScheduledAction.InjectDiskFault(node, DiskFault.FREED));
      }
      case FAILURE -> add(at, new ScheduledAction.InjectDiskFault(node, fault));
      case BACKUP, RESTORED -> {
        add(at, new ScheduledAction.InjectDiskFault(node, DiskFault.BACKUP));
        add((at + later) / 2, new ScheduledAction.Operate(node, 1, 0));
        add(later, new ScheduledAction.Crash(node));
        add(later, new ScheduledAction.InjectDiskFault(node, DiskFault.RESTORED));
        add(later + MILLI, new ScheduledAction.Restart(node));
        add(later + 2 * MILLI, new ScheduledAction.Operate(node, 1, 0));
      }
      case ROT, LOSS -> {
        add(at, new ScheduledAction.Crash(node));
        add(at, new ScheduledAction.InjectDiskFault(node, fault));
        add(later, new ScheduledAction.Restart(node));
      }
    }
  }

  private String node() {
    return "n" + random.nextInt(1, nodes + 1);
  }

  private Link link() {
    return new Link(node(), node());
  }

  private ScheduledAction split() {
    var apart = new HashSet<String>();
    int count = random.nextInt(1, Math.max(2, nodes / 2 + 1));
    for (int i = 0; i < count; i++) {
      apart.add(node());
    }
    return new ScheduledAction.Split(apart);
  }

  private LinkFaults faults() {
    return new LinkFaults(
        false,
        random.nextLong(50 * MILLI),
        random.nextLong(200 * MILLI),
        random.nextBoolean() ? random.nextDouble() : 0,
        random.nextBoolean() ? random.nextDouble() : 0,
        random.nextBoolean() ? random.nextDouble() : 0);
  }
}
