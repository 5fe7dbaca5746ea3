package hearsay.bench;

import java.io.IOException;
import java.nio.file.Path;
import java.time.Duration;
import java.util.ArrayList;
import java.util.List;

/// The processor time of the packaged window with five nodes, beside that of another build. Each
/// build starts without settings, and the two take turns.
record WindowCost(Venue venue) implements Benchmark {
  private static final List<String> CASES =
      List.of(
          "default window at rest",
          "default window, an update every 2 s",
          "Explore, an update every 2 s");
  private static final Duration UPDATE_INTERVAL = Duration.ofSeconds(2);
  private static final int NODES = 5;

  @Override
  public List<Figure> run(Effort effort) throws IOException, InterruptedException {
    var launcher = venue.launcher();
    var baseline = venue.baseline();
    if (!venue.isOnScreen() || launcher == null || baseline == null) {
      var why = "it needs --screen, --launcher and --baseline";
      return List.of(Figure.notMeasured(CASES.getFirst(), Journalling.ON, Unit.RATIO, why));
    }
    // In this order, a machine that steadily slows down favours neither build.
    var firstBaseline = measure(baseline, effort);
    var first = measure(launcher, effort);
    var second = measure(launcher, effort);
    var secondBaseline = measure(baseline, effort);
    var figures = new ArrayList<Figure>();
    for (int i = 0; i < CASES.size(); i++) {
      var ratio = (first[i] + second[i]) / (firstBaseline[i] + secondBaseline[i]);
      figures.add(
          Figure.of(CASES.get(i), Journalling.ON, Unit.RATIO, ratio)
              .noting(
                  "%.0f and %.0f ms of processor time a second; baseline %.0f and %.0f"
                      .formatted(first[i], second[i], firstBaseline[i], secondBaseline[i])));
    }
    return figures;
  }

  /// Returns the milliseconds of processor time a second in each of the [#CASES].
  private static double[] measure(Path launcher, Effort effort)
      throws IOException, InterruptedException {
    var isQuick = effort.equals(Effort.QUICK);
    try (var folder = DiskFolder.create()) {
      var program = new ProcessBuilder(launcher.toString());
      program.environment().put("XDG_CONFIG_HOME", folder.path().toString());
      program.environment().merge("HEARSAY_JAVA_OPTIONS", " -Dprism.order=sw", String::concat);
      try (var window = ShownWindow.start(program)) {
        WindowProbe.rest(isQuick ? UPDATE_INTERVAL : WindowProbe.SETTLING);
        var atRest = window.cpuDuring(() -> WindowProbe.rest(effort.span().multipliedBy(3)));
        var updating = cpuOfUpdates(window, isQuick);
        window.type('E');
        return new double[] {atRest, updating, cpuOfUpdates(window, isQuick)};
      }
    }
  }

  /// The first updates are not measured, because they run code that is not compiled yet.
  private static double cpuOfUpdates(ShownWindow window, boolean isQuick)
      throws InterruptedException {
    update(window, isQuick ? 0 : NODES);
    return window.cpuDuring(() -> update(window, isQuick ? 2 : 8));
  }

  private static void update(ShownWindow window, int count) throws InterruptedException {
    for (int i = 0; i < count; i++) {
      window.type((char) ('1' + i % NODES));
      WindowProbe.rest(UPDATE_INTERVAL);
    }
  }
}
