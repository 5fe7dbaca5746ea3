package hearsay.bench;

import hearsay.cluster.settings.ClusterSettings;
import hearsay.ui.model.PulsedLab;
import hearsay.ui.model.TypedStory;
import java.io.IOException;
import java.util.ArrayList;
import java.util.List;
import java.util.stream.Collectors;
import java.util.stream.IntStream;

/// The time from a key press until the window's model shows its result, while a story of 30 steps
/// on 5 nodes is played and taken back, and while its run is continued from the past. Drawing is
/// not included.
record StorySteps() implements Benchmark {
  private static final int NODES = 5;
  private static final int STEPS = 30;

  @Override
  public List<Figure> run(Effort effort) throws IOException {
    var stepNanos = new long[STEPS];
    var backNanos = new long[STEPS];
    var continueNanos = new long[STEPS];
    var startOverNanos = new long[STEPS];
    try (var lab = new PulsedLab(ClusterSettings.of(NODES))) {

      var error = TypedStory.open(lab.model(), story());
      if (error.isPresent()) {
        throw new IOException(error.get());
      }
      var steps = lab.model().steps();
      for (int i = 0; i < STEPS; i++) {
        stepNanos[i] = nanosUntilTaken(lab, steps::next, i + 1);
      }
      for (int i = 0; i < STEPS; i++) {
        backNanos[i] = nanosUntilTaken(lab, steps::back, STEPS - 1 - i);
      }
      lab.model().timeline().backToLive();
      for (int i = 0; i < STEPS; i++) {
        var _ = nanosUntilTaken(lab, steps::back, STEPS - 1);
        continueNanos[i] =
            nanosUntilTaken(lab, () -> lab.model().operations().operate("n1", 1), STEPS);
        startOverNanos[i] = nanosUntilTaken(lab, lab.model().run()::startOver, 0);
        var _ = nanosUntilTaken(lab, steps::back, STEPS);
      }
    }
    var figures =
        new ArrayList<>(
            List.of(
                figure("step, median", stepNanos, 0.5),
                figure("step, slowest", stepNanos, 1),
                figure("undo, median", backNanos, 0.5),
                figure("undo, slowest", backNanos, 1),
                figure("continue, median", continueNanos, 0.5),
                figure("start over, median", startOverNanos, 0.5)));
    figures.addAll(
        effort.equals(Effort.FULL)
            ? SceneJumps.measure(List.of("replicas", "gossip", "time"), 9)
            : SceneJumps.measure(List.of("time"), 1));
    return figures;
  }

  /// Each node in turn makes an update, which then arrives at the next node.
  private static String story() {
    return IntStream.range(0, STEPS / 2)
        .mapToObj(
            i -> "n%d+1>m%2$d m%2$d>n%3$d".formatted(i % NODES + 1, i + 1, (i + 1) % NODES + 1))
        .collect(Collectors.joining(" "));
  }

  private static long nanosUntilTaken(PulsedLab lab, Runnable press, int steps) {
    lab.pulse();
    long startNanos = System.nanoTime();
    press.run();
    do {
      lab.pulse();
    } while (lab.model().steps().listProperty().get().taken() != steps);
    return System.nanoTime() - startNanos;
  }

  private static Figure figure(String name, long[] nanos, double share) {
    return Figure.of(name, Journalling.ON, Unit.MILLIS, Percentiles.of(nanos).at(share) / 1e6);
  }
}
