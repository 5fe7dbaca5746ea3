package hearsay.verify.simulation;

import hearsay.engine.node.NodeSettings;
import hearsay.verify.simulation.Schedule.Planned;
import java.util.ArrayList;
import java.util.HashSet;
import java.util.List;
import java.util.Optional;
import java.util.Set;
import java.util.function.BooleanSupplier;
import java.util.function.UnaryOperator;

/// Minimises the number of nodes and actions in a failing schedule by delta debugging (Zeller and
/// Hildebrandt: "Simplifying and Isolating Failure-Inducing Input", 2002).
public final class Shrinker {
  /// Maximum number of simulation runs, which limits shrinking to a few seconds.
  private static final int MAX_RUNS = 3_000;

  private static final int SEED_ATTEMPTS = 6;

  private final Invariant invariant;
  private final BooleanSupplier isCancelled;
  private Schedule smallest;
  private int runs;

  private Shrinker(Schedule failing, Invariant invariant, BooleanSupplier isCancelled) {
    this.smallest = failing;
    this.invariant = invariant;
    this.isCancelled = isCancelled;
  }

  /// Shrinks a schedule for as long as it still violates the same invariant. A schedule that
  /// violates no invariant is returned unchanged.
  ///
  /// @param isCancelled polled between runs; if true, the smallest schedule found so far is
  ///   returned
  public static Schedule shrink(Schedule failing, BooleanSupplier isCancelled) {
    return Simulation.run(failing)
        .violation()
        .map(violation -> new Shrinker(failing, violation.invariant(), isCancelled).shrink())
        .orElse(failing);
  }

  @SuppressWarnings("ReferenceEquality") // the instance is replaced only on progress
  private Schedule shrink() {
    Schedule before;
    do {
      before = smallest;
      shrinkCluster();
      shrinkActions();
      tryWithoutJoin();
    } while (smallest != before);
    return smallest;
  }

  private boolean tryCandidate(Schedule candidate) {
    if (candidate.equals(smallest) || runs >= MAX_RUNS || isCancelled.getAsBoolean()) {
      return false;
    }
    runs++;
    boolean isSame =
        Simulation.run(candidate)
            .violation()
            .filter(found -> found.invariant() == invariant)
            .isPresent();
    if (isSame) {
      smallest = candidate;
    }
    return isSame;
  }

  private boolean trySettings(SimulationSettings settings) {
    return tryCandidate(new Schedule(settings, smallest.actions()));
  }

  private void shrinkCluster() {
    var first = smallest.settings();
    var plain = SimulationSettings.of(first.nodes(), first.rule(), first.isLogged(), first.seed());
    trySettings(plain.with(plain.topology(), first.bug()));
    trySettings(smallest.settings().withSize(first.nodes(), 0));
    var settings = smallest.settings();
    for (int nodes = 1; nodes < smallest.settings().nodes(); nodes++) {
      if (trySettings(settings.withSize(nodes, settings.historicalActors()))) {
        break;
      }
    }
    for (int node = smallest.settings().nodes(); node >= 1; node--) {
      withoutIdle(node).ifPresent(this::tryWithSeeds);
    }
  }

  /// Tries a candidate schedule with several seeds. Renumbering the nodes changes their random
  /// faults, so the original seed may no longer reproduce the violation.
  private void tryWithSeeds(Schedule candidate) {
    var settings = candidate.settings();
    for (int more = 0; more < SEED_ATTEMPTS; more++) {
      if (tryCandidate(
          new Schedule(settings.withSeed(settings.seed() + more), candidate.actions()))) {
        return;
      }
    }
  }

  private void tryWithoutJoin() {
    var settings = smallest.settings();
    int first =
        smallest.actions().stream()
            .map(Planned::action)
            .toList()
            .indexOf(new ScheduledAction.Join());
    if (first >= 0 && settings.nodes() < SimulationSettings.MAX_NODES) {
      var larger = settings.withSize(settings.nodes() + 1, settings.historicalActors());
      tryWithSeeds(new Schedule(larger, without(first, first + 1).actions()));
    }
  }

  /// Returns the schedule without `node`, or empty if an action uses that node or no node would
  /// remain.
  private Optional<Schedule> withoutIdle(int node) {
    var settings = smallest.settings();
    var named = new HashSet<Integer>();
    UnaryOperator<String> movingUp =
        name -> {
          int number = Integer.parseInt(name.substring(1));
          named.add(number);
          return number > node ? "n" + (number - 1) : name;
        };
    var actions =
        smallest.actions().stream()
            .map(planned -> new Planned(planned.atNanos(), planned.action().renamed(movingUp)))
            .toList();
    return settings.nodes() == 1 || named.contains(node)
        ? Optional.empty()
        : Optional.of(
            new Schedule(
                settings.withSize(settings.nodes() - 1, settings.historicalActors()), actions));
  }

  private void shrinkActions() {
    for (int size = (smallest.actions().size() + 1) / 2; size >= 1; size /= 2) {
      for (int from = 0; from < smallest.actions().size(); ) {
        if (!tryCandidate(without(from, Math.min(from + size, smallest.actions().size())))) {
          from += size;
        }
      }
    }
    for (int i = 0; i < smallest.actions().size(); i++) {
      simplify(i);
    }
  }

  private Schedule without(int from, int to) {
    var rest = new ArrayList<>(smallest.actions());
    rest.subList(from, to).clear();
    return new Schedule(smallest.settings(), rest);
  }

  private static List<ScheduledAction> simpler(ScheduledAction action) {
    return switch (action) {
      case ScheduledAction.Operate(var node, long increments, long decrements) ->
          increments + decrements > 1
              ? List.of(new ScheduledAction.Operate(node, 1, 0))
              : List.of();
      case ScheduledAction.LosePower(var node) -> List.of(new ScheduledAction.Crash(node));
      case ScheduledAction.Split(var apart) when apart.size() > 1 ->
          apart.stream()
              .sorted()
              .map(node -> (ScheduledAction) new ScheduledAction.Split(Set.of(node)))
              .toList();
      default -> List.of();
    };
  }

  private void simplify(int index) {
    var planned = smallest.actions().get(index);
    for (var simpler : simpler(planned.action())) {
      if (tryCandidate(with(index, new Planned(planned.atNanos(), simpler)))) {
        break;
      }
    }
    long calmNanos = (index + 1) * 5L * NodeSettings.DEFAULT_SYNC_INTERVAL_NANOS;
    var action = smallest.actions().get(index).action();
    if (planned.atNanos() != calmNanos
        && !tryCandidate(with(index, new Planned(calmNanos, action)))
        && index > 0) {
      // Simultaneous actions are concurrent at any cluster size.
      tryCandidate(with(index, new Planned(smallest.actions().get(index - 1).atNanos(), action)));
    }
  }

  private Schedule with(int index, Planned other) {
    List<Planned> changed = new ArrayList<>(smallest.actions());
    changed.set(index, other);
    return new Schedule(smallest.settings(), changed);
  }
}
