package hearsay.bench;

import java.io.IOException;
import java.util.ArrayList;
import java.util.List;
import java.util.Locale;

/// Whether a thousand TCP nodes in one process start, agree and stay small in the window.
record Crowd(Venue venue) implements Benchmark {
  /// As much as the launcher gives the window.
  static final String WINDOW_HEAP = "-Xmx1g";

  @Override
  public List<Figure> run(Effort effort) throws IOException, InterruptedException {
    var windowOptions = new ArrayList<>(venue.windowOptions());
    windowOptions.add(WINDOW_HEAP);
    var shown = ProbeRun.of(new WindowRushProbe().name(), effort, windowOptions);
    var name = String.format(Locale.ROOT, "%,d nodes, ", effort.crowd());
    return List.of(
        allClick(name + "one of each in the window", shown, "first")
            .noting("%.0f pictures a second".formatted(shown.value("first-pictures"))),
        allClick(name + "another in the window", shown, "second")
            .noting("%.0f pictures a second".formatted(shown.value("second-pictures"))),
        Footprint.resident(
            name + "resident with the window", Journalling.ON, shown.value("resident")));
  }

  private static Figure allClick(String name, ProbeRun rush, String round) throws IOException {
    var millis = rush.millisTo(round + "-seen") - rush.millisTo(round);
    return Figure.of(name, Journalling.ON, Unit.MILLIS, millis);
  }
}
