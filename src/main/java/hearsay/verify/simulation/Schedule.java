package hearsay.verify.simulation;

import hearsay.engine.crdt.Rule;
import hearsay.engine.node.InjectedBug;
import java.util.Comparator;
import java.util.List;
import org.jspecify.annotations.Nullable;

/// The settings and timed actions that fully determine a simulation.
public record Schedule(SimulationSettings settings, List<Planned> actions) {
  /// An action and the virtual time at which it occurs, measured from the start of the run.
  public record Planned(long atNanos, ScheduledAction action) {}

  public Schedule {
    actions = actions.stream().sorted(Comparator.comparingLong(Planned::atNanos)).toList();
  }

  /// Generates a cluster and its actions from a seed. Each schedule uses a random subset of the
  /// fault types (Groce et al.: "Swarm Testing", 2012).
  public static Schedule generate(long seed, Constraints constraints) {
    var schedule = new ScheduleGenerator(seed, constraints).generate();
    return constraints.hasQuorums() ? QuorumWorkload.applyTo(schedule) : schedule;
  }

  /// Constraints on a generated schedule.
  ///
  /// @param minNodes the minimum cluster size, or 0 for the default sizes (mostly 3 to 7 nodes)
  /// @param maxNodes the maximum cluster size, which must be at least `minNodes`
  /// @param rule the counter type, or null for a random one
  /// @param hasQuorums whether clients make quorum writes and reads, which need the PN-counter
  public record Constraints(
      int minNodes, int maxNodes, @Nullable Rule rule, InjectedBug bug, boolean hasQuorums) {
    public static final Constraints NONE = new Constraints(0, 0, null, InjectedBug.NONE, false);
    public static final Constraints QUORUMS = new Constraints(0, 0, null, InjectedBug.NONE, true);
  }
}
