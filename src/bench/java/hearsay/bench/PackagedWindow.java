package hearsay.bench;

import hearsay.ui.model.settings.LabSettings;
import hearsay.ui.model.settings.SettingsFile;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Duration;
import java.util.List;

/// What the window costs as it is installed, seen from outside: by the screen and the keyboard.
record PackagedWindow(Venue venue) implements Benchmark {
  private static final String SHOWN = "packaged window shown";
  private static final int CLICKS = 10;
  private static final int NODES = 5;

  @Override
  public List<Figure> run(Effort effort) throws IOException, InterruptedException {
    if (!venue.isOnScreen() || venue.launcher() == null) {
      var why = "it needs --screen and --launcher";
      return List.of(Figure.notMeasured(SHOWN, Journalling.ON, Unit.MILLIS, why));
    }
    try (var folder = DiskFolder.create()) {
      var program = asUsedBefore(folder.path());
      var nanos = new long[2 * effort.restarts()];
      for (var round = -1; round < nanos.length; round++) {
        try (var window = ShownWindow.start(program)) {
          if (round >= 0) { // the one before reads the files from disk
            nanos[round] = window.shownAfterNanos();
          }
        }
      }
      var starts = Percentiles.of(nanos);
      var shown =
          Figure.of(SHOWN, Journalling.ON, Unit.MILLIS, starts.median() / 1e6)
              .noting(
                  "until its graph is on the screen; median of %d, from %.0f to %.0f ms"
                      .formatted(nanos.length, starts.sorted()[0] / 1e6, starts.at(1) / 1e6));
      try (var window = ShownWindow.start(program)) {
        return inUse(shown, window, effort);
      }
    }
  }

  /// With settings of its own, by which nothing has to be chosen or explained any more.
  private ProcessBuilder asUsedBefore(Path folder) throws IOException {
    new SettingsFile(Files.createDirectory(folder.resolve("hearsay")).resolve("settings.json"))
        .save(LabSettings.DEFAULT);
    var program = venue.program(List.of());
    program.environment().put("XDG_CONFIG_HOME", folder.toString());
    program.environment().merge("HEARSAY_JAVA_OPTIONS", " -Dprism.order=sw", String::concat);
    return program;
  }

  private static List<Figure> inUse(Figure shown, ShownWindow window, Effort effort)
      throws InterruptedException {
    var resident = Footprint.residentOf(window.process().pid());
    WindowProbe.rest(Duration.ofSeconds(1)); // until it has the keyboard
    window.type('E');
    WindowProbe.rest(WindowProbe.SETTLING);
    var idle = window.cpuDuring(() -> WindowProbe.rest(effort.span()));
    WindowProbe.Play clicks =
        () -> {
          for (var click = 0; click < CLICKS; click++) {
            window.type((char) ('1' + click % NODES));
            WindowProbe.rest(Duration.ofSeconds(1));
          }
        };
    var first = window.cpuDuring(clicks);
    clicks.run();
    clicks.run();
    return List.of(
        shown,
        Footprint.resident(SHOWN + ", resident", Journalling.ON, resident),
        cpu("packaged, nothing happens", idle),
        cpu("packaged, a click a second", first),
        cpu("packaged, a click a second, later", window.cpuDuring(clicks)));
  }

  private static Figure cpu(String name, double measured) {
    return Figure.of(name, Journalling.ON, Unit.CPU_MILLIS_PER_SECOND, measured);
  }
}
