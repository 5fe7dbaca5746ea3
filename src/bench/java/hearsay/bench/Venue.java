package hearsay.bench;

import hearsay.cli.support.SelfLauncher;
import java.nio.file.Path;
import java.util.List;
import java.util.stream.Stream;
import org.jspecify.annotations.Nullable;

/// Where windows are shown and which program is started.
///
/// @param isOnScreen whether windows open on the display. Without one the toolkit copies each
///   picture pixel by pixel, which takes its time until that is compiled, and hands it to nobody
/// @param launcher of a packaged program; null for the classes that this process runs on
/// @param baseline the launcher of another build to compare with, or null
/// @param rules correct rule files to time; if empty, the benchmark writes its own
record Venue(
    boolean isOnScreen,
    @Nullable Path launcher,
    @Nullable Path baseline,
    List<Path> rules,
    PressOptions presses) {
  /// Needs neither a display nor a package.
  static final Venue ANYWHERE = new Venue(false, null, null, List.of(), new PressOptions());

  /// Java's options for a window, which is drawn by software in either case.
  List<String> windowOptions() {
    return isOnScreen
        ? List.of("-Dprism.order=sw", ProbeRun.AS_THE_WINDOW)
        : List.of("-Dglass.platform=Headless", "-Dprism.order=sw", ProbeRun.AS_THE_WINDOW);
  }

  /// The program, ready to start with these arguments.
  ProcessBuilder program(List<String> arguments) {
    return launcher == null
        ? SelfLauncher.with(arguments)
        : new ProcessBuilder(
            Stream.concat(Stream.of(launcher.toString()), arguments.stream()).toList());
  }
}
