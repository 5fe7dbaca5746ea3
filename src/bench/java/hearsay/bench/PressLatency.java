package hearsay.bench;

import hearsay.cli.support.SelfLauncher;
import java.io.File;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.function.ToLongFunction;
import java.util.stream.Stream;
import org.jspecify.annotations.Nullable;

/// The time from each press of [PressScript] to its answer, on a virtual screen with software
/// rendering. Each start is a new process without settings.
record PressLatency(Venue venue) implements Benchmark {
  /// @param launcher null for the classes that this process runs on
  /// @param starts the [PressTimer#results] of each start so far
  private record Build(
      String name,
      @Nullable Path launcher,
      List<Map<String, List<Optional<Film.Latency>>>> starts) {
    /// The median of the starts in milliseconds, or null if none could time this use of a press.
    @Nullable Double median(String press, int use, ToLongFunction<Film.Latency> moment) {
      var nanos =
          starts.stream()
              .flatMap(start -> start.getOrDefault(press, List.of()).stream().skip(use).limit(1))
              .flatMap(Optional::stream)
              .mapToLong(moment)
              .toArray();
      return nanos.length == 0 ? null : Percentiles.of(nanos).median() / 1e6;
    }
  }

  @Override
  public List<Figure> run(Effort effort) throws IOException, InterruptedException {
    if (!hasXvfb()) {
      return List.of(Figure.notMeasured("presses", Journalling.ON, Unit.MILLIS, "it needs Xvfb"));
    }
    boolean isQuick = effort.equals(Effort.QUICK);
    var figures = new ArrayList<Figure>();
    for (int nodes : venue.presses().nodes) {
      var builds =
          new ArrayList<>(List.of(new Build("build", venue.launcher(), new ArrayList<>())));
      if (venue.baseline() != null) {
        builds.add(new Build("baseline", venue.baseline(), new ArrayList<>()));
      }
      for (int start = 0; start < (isQuick ? 1 : Math.max(1, venue.presses().starts)); start++) {
        // In this order, a machine that steadily slows down favours neither build.
        for (var build : start % 2 == 0 ? builds : builds.reversed()) {
          measure(build, nodes, isQuick);
        }
      }
      for (var press : builds.getFirst().starts().getFirst().keySet()) {
        for (int use = 0; use < PressScript.USES; use++) {
          figures.add(figure(builds, nodes, press, use));
        }
      }
    }
    return List.copyOf(figures);
  }

  private static boolean hasXvfb() {
    return Stream.of(System.getenv().getOrDefault("PATH", "").split(File.pathSeparator, -1))
        .anyMatch(folder -> new File(folder, "Xvfb").canExecute());
  }

  private void measure(Build build, int nodes, boolean isQuick)
      throws IOException, InterruptedException {
    var pictures = venue.presses().pictures;
    if (pictures != null) {
      pictures = Files.createDirectories(pictures.resolve(build.name() + "-" + nodes));
    }
    try (var folder = DiskFolder.create();
        var screen = new VirtualScreen(folder.path());
        var input = new FakeInput(screen.name())) {
      var window = program(build.launcher(), nodes, screen.name(), folder.path()).start();
      try {
        var timer = new PressTimer(screen, input, pictures);
        timer.awaitWindow(window.toHandle());
        new PressScript(timer).play(isQuick);
        build.starts().add(timer.results());
      } finally {
        window.destroy();
        window.onExit().join();
      }
    }
  }

  private static ProcessBuilder program(
      @Nullable Path launcher, int nodes, String display, Path home) {
    var command = new ArrayList<String>();
    if (launcher == null) {
      command.addAll(SelfLauncher.command());
      command.addAll(1, List.of("-Dprism.order=sw", ProbeRun.AS_THE_WINDOW));
    } else {
      command.add(launcher.toString());
    }
    command.addAll(List.of("--lang", "en", "--nodes", String.valueOf(nodes)));
    var program =
        new ProcessBuilder(command)
            .redirectOutput(ProcessBuilder.Redirect.DISCARD)
            .redirectError(ProcessBuilder.Redirect.INHERIT);
    var environment = program.environment();
    environment.remove("WAYLAND_DISPLAY");
    environment.put("DISPLAY", display);
    environment.put("HOME", home.toString());
    environment.put("XDG_CONFIG_HOME", home.toString());
    environment.merge("HEARSAY_JAVA_OPTIONS", " -Dprism.order=sw", String::concat);
    return program;
  }

  private static Figure figure(List<Build> builds, int nodes, String press, int use) {
    var own = builds.getFirst();
    var note = "complete " + text(own.median(press, use, Film.Latency::completeNanos));
    if (builds.size() > 1) {
      var baseline = builds.getLast();
      note +=
          "; baseline %s, complete %s"
              .formatted(
                  text(baseline.median(press, use, Film.Latency::firstNanos)),
                  text(baseline.median(press, use, Film.Latency::completeNanos)));
    }
    var name = "%d nodes: %s, %s".formatted(nodes, press, use == 0 ? "first use" : "again");
    return new Figure(
        name, Journalling.ON, Unit.MILLIS, own.median(press, use, Film.Latency::firstNanos), note);
  }

  private static String text(@Nullable Double millis) {
    return Numbers.text(millis, Unit.MILLIS);
  }
}
