package hearsay.bench;

import hearsay.cluster.settings.ClusterSettings;
import hearsay.ui.model.PulsedLab;
import java.io.IOException;
import java.util.List;
import java.util.stream.Collectors;
import java.util.stream.IntStream;

/// The time from a key press until the window's model shows its result, while a story of 30 steps
/// on 5 nodes is played and then undone. Drawing is not included.
record StorySteps() implements Benchmark {
  private static final int NODES = 5;
  private static final int STEPS = 30;

  @Override
  public List<Figure> run(Effort effort) throws IOException {
    try (var lab = new PulsedLab(ClusterSettings.of(NODES))) {
      var player = lab.model().storyPlayer();
      var error = player.open(story());
      if (error.isPresent()) {
        throw new IOException(error.get());
      }
      var stepNanos = new long[STEPS];
      var undoNanos = new long[STEPS];
      for (int i = 0; i < STEPS; i++) {
        stepNanos[i] = nanosUntilListed(lab, player::next, i + 1);
      }
      for (int i = 0; i < STEPS; i++) {
        undoNanos[i] = nanosUntilListed(lab, lab.model().steps()::undo, STEPS - 1 - i);
      }
      return List.of(
          figure("step, median", stepNanos, 0.5),
          figure("step, slowest", stepNanos, 1),
          figure("undo, median", undoNanos, 0.5),
          figure("undo, slowest", undoNanos, 1));
    }
  }

  /// Each node in turn makes an update, which then arrives at the next node.
  private static String story() {
    return IntStream.range(0, STEPS / 2)
        .mapToObj(
            i -> "n%d+1>m%2$d m%2$d>n%3$d".formatted(i % NODES + 1, i + 1, (i + 1) % NODES + 1))
        .collect(Collectors.joining(" "));
  }

  private static long nanosUntilListed(PulsedLab lab, Runnable press, int steps) {
    lab.pulse();
    long startNanos = System.nanoTime();
    press.run();
    lab.until(() -> lab.model().steps().listProperty().get().labels().size() == steps);
    return System.nanoTime() - startNanos;
  }

  private static Figure figure(String name, long[] nanos, double share) {
    return Figure.of(name, Journalling.ON, Unit.MILLIS, Percentiles.of(nanos).at(share) / 1e6);
  }
}
