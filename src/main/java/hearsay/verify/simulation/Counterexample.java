package hearsay.verify.simulation;

import hearsay.base.text.Language;
import hearsay.engine.crdt.Rule;
import hearsay.engine.node.InjectedBug;
import hearsay.journal.event.InjectedBugText;
import hearsay.journal.event.Topology;
import hearsay.journal.fold.ClusterFold;
import hearsay.journal.snapshot.ClusterSnapshot;
import hearsay.journal.verdict.Verdict;
import java.util.ArrayList;
import java.util.List;
import java.util.Optional;
import java.util.function.IntFunction;
import java.util.stream.IntStream;

/// A minimal schedule that exposes an injected bug. It is found by an exhaustive search that
/// prefers fewer actions, then fewer nodes, and finally a mesh topology to a line topology.
///
/// @param steps descriptions of the actions, such as "n1 increments"
public record Counterexample(List<String> steps, Schedule schedule, Violation violation) {
  static final int MAX_NODES = 3;
  private static final int MAX_STEPS = 4;

  /// Gap between sequential actions, long enough for gossip to finish.
  private static final long SEQUENTIAL_GAP_NANOS = 5_000_000_000L;

  /// Gap between concurrent actions, too short for any message to arrive.
  private static final long CONCURRENT_GAP_NANOS = 1_000;

  private record Step(int node, boolean isRestart, boolean isConcurrent) {
    String text() {
      return (isConcurrent ? "concurrently, n" : "n")
          + node
          + (isRestart ? " crashes and restarts" : " increments");
    }
  }

  public Counterexample {
    steps = List.copyOf(steps);
  }

  /// Returns an English description of the violated invariant, the steps and the result.
  public List<String> lines() {
    var settings = schedule.settings();
    var lines = new ArrayList<String>();
    if (!Counters.isPn(settings.rule())) {
      lines.add("Versioned counter");
      lines.add("Merge must preserve both states' updates, but here the highest version wins.");
    } else {
      lines.add(Language.inEnglish(() -> InjectedBugText.name(settings.bug())));
      lines.add(Language.inEnglish(() -> InjectedBugText.invariant(settings.bug())));
    }
    lines.add(
        "Minimal counterexample with "
            + (settings.nodes() == 1 ? "1 node" : settings.nodes() + " nodes")
            + (settings.topology() == Topology.LINE ? " in a line:" : ":"));
    for (var step : steps) {
      lines.add("  " + (lines.size() - 2) + ". " + step);
    }
    var then = Counters.isPn(settings.rule()) ? "Result: " : "Final status: ";
    // Incarnation numbers are irrelevant to these examples.
    lines.add(then + violation.text().replaceAll("#[0-9a-f]+", "") + ".");
    return lines;
  }

  /// Searches all short schedules for a minimal one that exposes the injected bug.
  public static Optional<Counterexample> find(InjectedBug bug) {
    return find(nodes ->
        SimulationSettings.of(nodes, Rule.PN, bug == InjectedBug.EARLY_ACK, 1)
            .with(Topology.MESH, bug));
  }

  /// Finds a minimal schedule in which the versioned counter loses an update even though the nodes
  /// are durable.
  public static Optional<Counterexample> ofVersioned() {
    return find(nodes -> SimulationSettings.of(nodes, Rule.VERSIONED, true, 1));
  }

  private static Optional<Counterexample> find(IntFunction<SimulationSettings> settings) {
    var clusters = new ArrayList<>(IntStream.rangeClosed(1, MAX_NODES).mapToObj(settings).toList());
    clusters.add(clusters.getLast().with(Topology.LINE, clusters.getLast().bug()));
    for (int count = 1; count <= MAX_STEPS; count++) {
      for (var cluster : clusters) {
        var found = search(cluster, new ArrayList<>(), count);
        if (found.isPresent()) {
          return found;
        }
      }
    }
    return Optional.empty();
  }

  private static Optional<Counterexample> search(
      SimulationSettings settings, List<Step> done, int more) {
    if (more == 0) {
      return attempt(settings, done);
    }
    // Nodes in a mesh are symmetric, so only schedules that first use them in order are tried.
    int known =
        settings.topology() == Topology.MESH
            ? done.stream().mapToInt(Step::node).max().orElse(0)
            : settings.nodes();
    for (int node = 1; node <= Math.min(known + 1, settings.nodes()); node++) {
      for (boolean isRestart : new boolean[] {false, true}) {
        for (boolean isConcurrent : done.isEmpty() ? new boolean[1] : new boolean[] {false, true}) {
          done.addLast(new Step(node, isRestart, isConcurrent));
          var found = search(settings, done, more - 1);
          done.removeLast();
          if (found.isPresent()) {
            return found;
          }
        }
      }
    }
    return Optional.empty();
  }

  private static Optional<Counterexample> attempt(SimulationSettings settings, List<Step> steps) {
    var actions = new ArrayList<Schedule.Planned>();
    long atNanos = 0;
    for (var step : steps) {
      atNanos += step.isConcurrent() ? CONCURRENT_GAP_NANOS : SEQUENTIAL_GAP_NANOS;
      var node = "n" + step.node();
      if (step.isRestart()) {
        actions.add(new Schedule.Planned(atNanos, new ScheduledAction.Crash(node)));
        actions.add(new Schedule.Planned(atNanos, new ScheduledAction.Restart(node)));
      } else {
        actions.add(new Schedule.Planned(atNanos, new ScheduledAction.Operate(node, 1, 0)));
      }
    }
    var schedule = new Schedule(settings, actions);
    return (Counters.isPn(settings.rule()) ? Simulation.run(schedule).violation() : loss(schedule))
        .map(violation ->
            new Counterexample(steps.stream().map(Step::text).toList(), schedule, violation));
  }

  /// Uses [Verdict] to detect a lost update. The simulation itself would miss the loss, because it
  /// does not check a versioned counter's total.
  private static Optional<Violation> loss(Schedule schedule) {
    var end = ClusterFold.apply(ClusterSnapshot.EMPTY, Simulation.record(schedule).entries());
    return Verdict.of(end) instanceof Verdict.AgreeButWrong wrong
        ? Optional.of(new Violation(Invariant.TOTAL, wrong.text(), end.atNanos(), end.position()))
        : Optional.empty();
  }
}
