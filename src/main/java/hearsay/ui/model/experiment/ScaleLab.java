package hearsay.ui.model.experiment;

import hearsay.base.concurrent.SerialExecutor;
import hearsay.ui.model.pulse.PulseListeners;
import hearsay.ui.model.task.WorkerThreads;
import hearsay.verify.simulation.scale.MassFailure;
import hearsay.verify.simulation.scale.ScalePoint;
import hearsay.verify.simulation.scale.ScaleSweep;
import java.util.List;
import java.util.Queue;
import java.util.concurrent.CancellationException;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.ConcurrentLinkedQueue;
import java.util.function.Consumer;
import java.util.stream.Stream;
import javafx.beans.property.ReadOnlyDoubleProperty;
import javafx.beans.property.ReadOnlyDoubleWrapper;
import javafx.beans.property.ReadOnlyStringProperty;
import javafx.beans.property.ReadOnlyStringWrapper;
import javafx.collections.FXCollections;
import javafx.collections.ObservableList;
import org.jspecify.annotations.Nullable;

/// View model of the scaling and mass failure simulations, which run in the background and publish
/// each result as it is computed. Application thread only.
public final class ScaleLab {
  /// The value of [#progressProperty] while no simulation is running.
  public static final double IDLE = -1;

  private static final long SEED = 1;
  private static final List<Integer> SWEEP_LIMITS =
      List.of(1_000, 10_000, 100_000, ScaleSweep.MAX_NODES);

  /// Cluster sizes for the mass failure simulation. The published experiment used the larger size.
  public static final List<Integer> FAILURE_CLUSTER_SIZES = List.of(1_000, MassFailure.NODES);

  public static final List<Integer> FAILURE_PERCENTS = MassFailure.percents(10, 95);

  private static final class Run {
    final WorkerThreads workers = new WorkerThreads();
    final Queue<Runnable> found = new ConcurrentLinkedQueue<>();
    final CompletableFuture<Boolean> end;
    volatile double progress;

    Run(Consumer<Run> simulation, SerialExecutor background) {
      end = background.submit(() -> simulate(simulation));
    }

    private boolean simulate(Consumer<Run> simulation) {
      try (workers) {
        simulation.accept(this);
        return true;
      }
    }
  }

  private final SerialExecutor background = new SerialExecutor("hearsay-scale");
  private final ObservableList<ScalePoint> points = FXCollections.observableArrayList();
  private final ObservableList<MassFailure> massFailures = FXCollections.observableArrayList();
  private final ReadOnlyDoubleWrapper progress = new ReadOnlyDoubleWrapper(IDLE);
  private final ReadOnlyStringWrapper failure = new ReadOnlyStringWrapper("");
  private @Nullable Run run;

  public ScaleLab(PulseListeners pulses) {
    pulses.add(showing -> onFrame());
  }

  public ObservableList<ScalePoint> points() {
    return points;
  }

  public ObservableList<MassFailure> massFailures() {
    return massFailures;
  }

  /// Progress from 0 to 1, or [#IDLE].
  public ReadOnlyDoubleProperty progressProperty() {
    return progress.getReadOnlyProperty();
  }

  /// The error message of the last run; empty if it did not fail.
  public ReadOnlyStringProperty failureProperty() {
    return failure.getReadOnlyProperty();
  }

  /// Returns the choices for the largest cluster size to simulate. Sizes that would not fit in the
  /// heap are omitted.
  public static List<Integer> sweepLimits() {
    return fitting(Runtime.getRuntime().maxMemory()).toList();
  }

  static Stream<Integer> fitting(long heapBytes) {
    return SWEEP_LIMITS.stream().filter(end -> end * ScaleSweep.BYTES_PER_NODE <= heapBytes);
  }

  /// Starts simulating cluster sizes up to `maxNodes`. The results replace [#points].
  public void start(int maxNodes) {
    begin(
        points,
        job ->
            ScaleSweep.between(ScaleSweep.MIN_NODES, maxNodes, SEED)
                .run(
                    job.workers,
                    point -> job.found.add(() -> points.add(point)),
                    done -> job.progress = done));
  }

  /// Starts one simulation for each failure percentage. The results replace [#massFailures].
  public void startMassFailure(int nodes) {
    begin(
        massFailures,
        job -> {
          for (int percent : FAILURE_PERCENTS) {
            var next = MassFailure.run(percent, nodes, SEED, job.workers);
            job.found.add(() -> massFailures.add(next));
            job.progress = (FAILURE_PERCENTS.indexOf(percent) + 1.0) / FAILURE_PERCENTS.size();
          }
        });
  }

  private void begin(List<?> results, Consumer<Run> simulation) {
    cancel();
    results.clear();
    failure.set("");
    progress.set(0);
    run = new Run(simulation, background);
  }

  /// Stops the simulation and keeps the results so far.
  public void cancel() {
    if (run != null) {
      run.workers.cancel();
      run = null;
      progress.set(IDLE);
    }
  }

  void onFrame() {
    var present = run;
    if (present == null) {
      return;
    }
    boolean isOver = present.end.isDone(); // read before draining, so that no result is missed
    for (Runnable next; (next = present.found.poll()) != null; ) {
      next.run();
    }
    progress.set(isOver ? IDLE : present.progress);
    if (isOver) {
      run = null;
      if (present.end.isCompletedExceptionally()
          && !(present.end.exceptionNow() instanceof CancellationException)) {
        failure.set(String.valueOf(present.end.exceptionNow().getMessage()));
      }
    }
  }
}
