package hearsay.verify.simulation;

import java.util.ArrayList;
import java.util.EnumMap;
import java.util.List;
import java.util.Map;

/// Collects the results of a batch of simulations, each of which has its own seed. The simulations
/// may run in any order and in parallel. Thread-safe.
public final class SimulationBatch {
  private static final int MAX_FAILURES = 100;

  private static final int MIN_EXPECTED_HITS = 5;

  private final Schedule.Constraints constraints;
  private final List<CoveragePoint> targets;
  private final Map<CoveragePoint, Long> coverage = new EnumMap<>(CoveragePoint.class);
  private final List<Failure> failures = new ArrayList<>();
  private long schedules;
  private long virtualNanos;
  private int intervals;
  private long withLosses;
  private long versionedRuns;

  public record Failure(long seed, Violation violation) {}

  /// The results of the simulations run so far.
  ///
  /// @param intervals the largest number of anti-entropy intervals that any run needed to converge
  /// @param withLosses the number of runs that lost every copy of an acknowledged operation
  /// @param versionedRuns how many runs used the versioned counter, where losses are expected
  /// @param targets the coverage points that the batch is meant to reach
  /// @param coverage the number of runs that reached each target
  /// @param failures the invariant violations, sorted by seed
  public record Report(
      long schedules,
      long virtualNanos,
      int intervals,
      long withLosses,
      long versionedRuns,
      List<CoveragePoint> targets,
      Map<CoveragePoint, Long> coverage,
      List<Failure> failures) {
    /// Returns the coverage points that were reached less often than required. Points that are too
    /// rare to be expected in a batch of this size are ignored.
    public List<CoveragePoint> missed() {
      return targets.stream().filter(this::isMissed).toList();
    }

    private boolean isMissed(CoveragePoint point) {
      long least = schedules * point.minPerTenThousand() / 10_000;
      return least >= MIN_EXPECTED_HITS && coverage.getOrDefault(point, 0L) < least;
    }
  }

  public SimulationBatch(Schedule.Constraints constraints) {
    this.constraints = constraints;
    this.targets = CoveragePoint.targets(constraints.hasQuorums());
  }

  public void run(long seed) {
    var schedule = Schedule.generate(seed, constraints);
    var outcome = Simulation.run(schedule);
    synchronized (this) {
      schedules++;
      virtualNanos += outcome.virtualNanos();
      intervals = Math.max(intervals, outcome.intervals());
      withLosses += outcome.lost() > 0 ? 1 : 0;
      versionedRuns += Counters.isPn(schedule.settings().rule()) ? 0 : 1;
      targets.stream()
          .filter(outcome.coverage()::containsKey)
          .forEach(point -> coverage.merge(point, 1L, Long::sum));
      if (failures.size() < MAX_FAILURES) {
        outcome.violation().ifPresent(broken -> failures.add(new Failure(seed, broken)));
      }
    }
  }

  public synchronized Report report() {
    var sorted = new ArrayList<>(failures);
    sorted.sort((a, b) -> Long.compare(a.seed, b.seed));
    return new Report(
        schedules,
        virtualNanos,
        intervals,
        withLosses,
        versionedRuns,
        targets,
        Map.copyOf(coverage),
        List.copyOf(sorted));
  }
}
