package hearsay.verify.simulation.scale;

import java.util.List;

/// Executor for simulation tasks. Simulation results do not depend on the number of threads.
public interface Workers {
  /// Runs the tasks in any order or in parallel, and waits for all of them. If a task throws, its
  /// exception is rethrown. An implementation may also throw to cancel the simulation.
  void run(List<Runnable> tasks);
}
