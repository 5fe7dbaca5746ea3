package hearsay.verify.simulation;

import hearsay.engine.crdt.ActorId;
import hearsay.engine.crdt.CounterState;
import hearsay.engine.crdt.CustomCounterState;
import hearsay.engine.crdt.Feature;
import hearsay.engine.crdt.PnCounter;
import hearsay.engine.crdt.Tally;
import hearsay.engine.crdt.VersionedCounter;
import hearsay.engine.fault.LinkFaults;
import hearsay.engine.node.Event;
import hearsay.engine.node.InjectedBug;
import hearsay.engine.node.RecoveredState;
import hearsay.engine.protocol.PeerAddress;
import hearsay.journal.event.GossipSettings;
import hearsay.journal.event.JournalEntry;
import hearsay.journal.event.JournalEvent;
import hearsay.journal.event.Link;
import hearsay.verify.simulation.history.Call;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.TreeMap;
import java.util.function.Predicate;
import java.util.function.UnaryOperator;
import java.util.stream.Stream;

/// One deterministic run of a schedule. After the last action, all faults are healed, crashed nodes
/// restart, and the cluster must converge.
public final class Simulation {
  /// The maximum number of anti-entropy intervals allowed for convergence. An idle node probes dead
  /// peers only every 50 intervals, so it can take that long to notice that a link has healed.
  public static final int MAX_INTERVALS = 100;

  /// The number of anti-entropy intervals for which recording continues after the last action. This
  /// is long enough for every node to run a round of anti-entropy.
  private static final int DEMO_INTERVALS = 20;

  private final Schedule schedule;
  private final VirtualWorld world;
  private CounterState initialState;
  private Set<Link> links = Set.of();

  /// The result of a simulation.
  ///
  /// @param violation the first invariant violation, if any
  /// @param intervals the number of anti-entropy intervals that the cluster needed to converge
  /// @param lost the number of acknowledged operations of which every copy was lost
  /// @param entries the journal entries; empty unless the run was recorded
  /// @param history the quorum writes and reads, as their clients saw them
  public record Outcome(
      Optional<Violation> violation,
      Map<CoveragePoint, Integer> coverage,
      long virtualNanos,
      int intervals,
      long lost,
      List<JournalEntry> entries,
      List<Call> history) {}

  private Simulation(Schedule schedule, boolean isRecorded, boolean enforcesInvariants) {
    this.schedule = schedule;
    var settings = schedule.settings();
    var eventQueue = new EventQueue();
    var recorder = new Recorder(eventQueue, isRecorded, Simulation::name);
    var coverage = new CoverageCounts();
    var network = new Network(settings, eventQueue, recorder, coverage);
    var invariants = new InvariantChecker(enforcesInvariants);
    this.world =
        new VirtualWorld(
            settings,
            eventQueue,
            network,
            invariants,
            new QuorumChecker(settings.nodes(), invariants),
            recorder,
            coverage);
    this.initialState = RecoveredState.empty(settings.rule()).asCounter();
  }

  private static String name(PeerAddress address) {
    return "n" + (address.port() - Machine.FIRST_PORT + 1);
  }

  /// Runs a schedule until it ends or an invariant is violated.
  public static Outcome run(Schedule schedule) {
    return new Simulation(schedule, false, true).run();
  }

  public static Outcome record(Schedule schedule) {
    return new Simulation(schedule, true, true).run();
  }

  /// Records a schedule without enforcing invariants, to show the consequences of a violation.
  public static List<JournalEntry> demonstrate(Schedule schedule) {
    var simulation = new Simulation(schedule, true, false);
    simulation.runActions();
    var eventQueue = simulation.world.eventQueue();
    eventQueue.runUntil(
        eventQueue.nowNanos() + DEMO_INTERVALS * schedule.settings().syncIntervalNanos());
    return simulation.world.recorder().entries();
  }

  /// Starts a cluster without a schedule, for a caller that drives it.
  static VirtualWorld open(SimulationSettings settings) {
    var simulation = new Simulation(new Schedule(settings, List.of()), false, true);
    simulation.start();
    return simulation.world;
  }

  private void runActions() {
    start();
    for (var planned : schedule.actions()) {
      world.eventQueue().runUntil(planned.atNanos());
      perform(planned.action());
    }
    recover();
  }

  private Outcome run() {
    var eventQueue = world.eventQueue();
    int intervals = 0;
    long lost = 0;
    Violation violation = null;
    try {
      runActions();
      var known = world.network().mergedState();
      intervals = awaitConvergence();
      int present = world.network().states().size();
      if (links.size() < present * (present - 1)) {
        world.coverage().hit(CoveragePoint.FAR_APART);
      }
      if (Counters.isPn(schedule.settings().rule())) {
        lost = world.invariants().checkTotal(known, world.network().mergedState());
        world.quorums().checkConverged(world.network().mergedState().value().longValue());
        if (lost > 0) {
          world.coverage().hit(CoveragePoint.LOST_FOR_GOOD);
        }
      }
    } catch (InvariantChecker.ViolationException broken) {
      violation = violation(broken.invariant, broken);
    } catch (RuntimeException broken) {
      // Report any exception as a violation, so that the batch continues and names the seed.
      violation = violation(Invariant.CONTRACT, broken);
    }
    return new Outcome(
        Optional.ofNullable(violation),
        world.coverage().counts(),
        eventQueue.nowNanos(),
        intervals,
        lost,
        world.recorder().entries(),
        world.quorums().history());
  }

  private Violation violation(Invariant invariant, RuntimeException broken) {
    return new Violation(
        invariant,
        String.valueOf(broken.getMessage()),
        world.eventQueue().nowNanos(),
        world.recorder().entries().size());
  }

  private List<Machine> machines() {
    return world.network().machines();
  }

  private void start() {
    var settings = schedule.settings();
    if (settings.historicalActors() > 0 && Counters.isPn(settings.rule())) {
      var historicalActors = new TreeMap<ActorId, Tally>();
      for (int i = 0; i < settings.historicalActors(); i++) {
        historicalActors.put(new ActorId("n0", i), new Tally(i + 1, i % 3));
      }
      var entries = PnCounter.of(historicalActors);
      initialState = entries;
      world.invariants().addHistoricalActors(entries);
    }
    world
        .recorder()
        .add(() ->
            new JournalEvent.ClusterStarted(
                settings.rule(),
                settings.topology().text(),
                settings.hopNanos(),
                settings.seed(),
                settings.isLogged(),
                settings.bug(),
                GossipSettings.withInterval(settings.syncIntervalNanos()),
                null,
                null));
    if (settings.bug() == InjectedBug.AMNESIA) {
      world.recorder().add(() -> new JournalEvent.AmnesiaChanged(true));
    }
    for (int i = 1; i <= settings.nodes(); i++) {
      world.network().add(new Machine(world, i));
    }
    linksChanged();
    machines().forEach(this::start);
    // Nodes that join later start empty, as in a real cluster.
    initialState = RecoveredState.empty(settings.rule()).asCounter();
  }

  private boolean start(Machine machine) {
    return machine.start(
        others(machine).filter(to -> areLinked(machine, to)).map(Machine::address).toList(),
        initialState);
  }

  private boolean areLinked(Machine from, Machine to) {
    return links.contains(new Link(from.name(), to.name()));
  }

  private Stream<Machine> others(Machine machine) {
    return machines().stream().filter(other -> other != machine);
  }

  private void linksChanged() {
    var settings = schedule.settings();
    var present =
        machines().stream().filter(machine -> !machine.hasLeft()).map(Machine::name).toList();
    links = settings.topology().links(present, settings.seed());
    world.recorder().add(() -> new JournalEvent.TopologyChanged(settings.topology().text(), links));
  }

  private Optional<Machine> machine(String name, boolean isRunning) {
    int number = Integer.parseInt(name.substring(1));
    return number > machines().size()
        ? Optional.empty()
        : Optional.of(machines().get(number - 1))
            .filter(machine -> !machine.hasLeft() && machine.isRunning() == isRunning);
  }

  private void perform(ScheduledAction action) {
    switch (action) {
      case ScheduledAction.Operate(var node, long increments, long decrements) ->
          machine(node, true).ifPresent(machine -> machine.operate(increments, decrements));
      case ScheduledAction.Write(var node, int amount, var level) ->
          machine(node, true).ifPresent(machine -> machine.client().write(amount, level));
      case ScheduledAction.Read(var node, var level) ->
          machine(node, true).ifPresent(machine -> machine.client().read(level));
      case ScheduledAction.Sever(var link) ->
          change(link::equals, faults -> faults.withSevered(true));
      case ScheduledAction.Heal(var link) ->
          change(link::equals, faults -> faults.withSevered(false));
      case ScheduledAction.Disturb(var link, var wrong) ->
          change(link::equals, faults -> wrong.withSevered(faults.isSevered()));
      case ScheduledAction.DisturbAll(var wrong) ->
          change(link -> true, faults -> wrong.withSevered(faults.isSevered()));
      case ScheduledAction.Split(var apart) -> {
        Predicate<Link> isBetween =
            link -> apart.contains(link.from()) != apart.contains(link.to());
        change(isBetween, faults -> faults.withSevered(true));
        change(isBetween.negate(), faults -> faults.withSevered(false));
      }
      case ScheduledAction.HealAll _ -> change(link -> true, faults -> LinkFaults.NONE);
      case ScheduledAction.Crash(var node) ->
          machine(node, true).ifPresent(machine -> machine.crash(false));
      case ScheduledAction.LosePower(var node) ->
          machine(node, true).ifPresent(machine -> machine.crash(true));
      case ScheduledAction.Restart(var node) -> machine(node, false).ifPresent(this::start);
      case ScheduledAction.Stall(var node, long nanos) ->
          machine(node, true).ifPresent(machine -> machine.stall(nanos));
      case ScheduledAction.Join _ -> join();
      case ScheduledAction.Leave(var node) -> machine(node, true).ifPresent(this::leave);
      case ScheduledAction.InjectDiskFault(var node, var fault) -> {
        machine(node, true).ifPresent(machine -> machine.log().injectFault(fault, false));
        machine(node, false).ifPresent(machine -> machine.log().injectFault(fault, true));
      }
      case ScheduledAction.Replay(var node, var forgedSender) ->
          machine(node, true)
              .ifPresent(machine ->
                  machine(forgedSender, true)
                      .filter(other -> areLinked(other, machine))
                      .ifPresent(other -> world.network().replay(machine, other)));
    }
  }

  private void change(Predicate<Link> which, UnaryOperator<LinkFaults> change) {
    var network = world.network();
    for (var from : machines()) {
      others(from)
          .filter(to -> areLinked(from, to) && which.test(new Link(from.name(), to.name())))
          .forEach(to -> network.setFaults(from, to, change.apply(network.faults(from, to))));
    }
  }

  private void join() {
    if (machines().size() < SimulationSettings.MAX_NODES) {
      var newcomer = new Machine(world, machines().size() + 1);
      world.network().add(newcomer);
      linksChanged();
      start(newcomer);
    }
  }

  private void leave(Machine leaver) {
    if (others(leaver).anyMatch(Machine::isRunning)) {
      leaver.leave();
      linksChanged();
      others(leaver)
          .filter(Machine::isRunning)
          .forEach(
              other -> other.receive(new Event.PeersForgotten(List.of(leaver.address())), null));
    }
  }

  private void recover() {
    perform(new ScheduledAction.HealAll());
    for (var machine : machines()) {
      machine.log().injectFault(ScheduledAction.DiskFault.FREED, false);
      if (machine.isRunning()) {
        machine.endStall();
      } else if (!machine.hasLeft() && !start(machine)) {
        throw new InvariantChecker.ViolationException(
            Invariant.RETURN, machine.name() + " can't be started: " + machine.log().lastError());
      }
    }
  }

  private int awaitConvergence() {
    var eventQueue = world.eventQueue();
    for (int intervals = 0; intervals < MAX_INTERVALS; intervals++) {
      if (isConverged()) {
        return intervals;
      }
      eventQueue.runUntil(eventQueue.nowNanos() + schedule.settings().syncIntervalNanos());
    }
    throw new InvariantChecker.ViolationException(
        Invariant.AGREEMENT,
        "after %d intervals the nodes hold %s"
            .formatted(
                MAX_INTERVALS,
                world.network().states().stream().map(InvariantChecker::printable).toList()));
  }

  /// Returns whether all nodes are idle and agree. Versioned counters need only agree on the
  /// version.
  private boolean isConverged() {
    var states = world.network().states();
    var one = states.getFirst();
    return machines().stream().allMatch(Machine::isIdle)
        && states.stream()
            .allMatch(state ->
                switch (state) {
                  case PnCounter counter -> counter.equals(one);
                  case VersionedCounter counter -> counter.version().equals(one.version());
                  case CustomCounterState _ -> throw Feature.SIMULATOR.refused();
                });
  }
}
