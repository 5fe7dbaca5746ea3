package hearsay.cli.window;

import hearsay.cli.support.CommandTexts;
import hearsay.cli.support.Console;
import hearsay.cli.support.Display;
import hearsay.cli.support.SelfLauncher;
import hearsay.cli.support.StopSignal;
import hearsay.engine.crdt.Rule;
import hearsay.ui.model.LabOptions;
import hearsay.ui.shell.LabApplication;
import hearsay.ui.shell.LabWindow;
import hearsay.ui.tour.Tour;
import java.io.IOException;
import java.io.PrintWriter;
import java.nio.file.Path;
import java.util.List;
import java.util.function.Consumer;

/// Opens the window, or runs the headless tour if there is no display. This class does not use
/// picocli, so that start-up is fast when there are no arguments to parse.
public record LabLauncher(LabOptions options, PrintWriter out, PrintWriter err) {
  private static final Path TOUR_DIRECTORY = Path.of("hearsay-tour");

  private static final int TOUR_NODES = 5;

  /// Blocks until the window is closed or the tour ends, and returns the exit code.
  public int run() throws IOException, InterruptedException {
    return run(window -> {});
  }

  /// Like [#run()], but calls `onShown` on the JavaFX thread once the window is shown.
  public int run(Consumer<LabWindow> onShown) throws IOException, InterruptedException {
    if (!Display.isConfigured()) {
      return withoutDisplay();
    }
    Display.chooseRenderer();
    Console.muteDuringShutdown(LabApplication::isFxThread);
    var revoke =
        StopSignal.exitWith(() -> {
          LabApplication.shutDown();
          return 0;
        });
    try {
      LabApplication.show(options, onShown);
      return 0;
    } catch (UnsupportedOperationException e) {
      return isTourSuitable() ? tourInAnotherProcess() : withoutDisplay();
    } finally {
      revoke.run();
    }
  }

  private boolean isTourSuitable() {
    return options.source().recording() == null && options.source().ownRule() == null;
  }

  private int withoutDisplay() throws IOException {
    if (options.source().ownRule() != null) {
      throw new IOException(
          CommandTexts.get("display.rule", options.source().ownRule().rule().name()));
    }
    if (options.source().recording() != null) {
      throw new IOException(
          CommandTexts.get("display.session", options.source().recording().file()));
    }
    warnNoDisplay();
    return TourCommand.play(out, TOUR_DIRECTORY, null, tourNodes(), Rule.COUNTERS);
  }

  /// Runs the tour in a new process, because JavaFX cannot be started again after a failed start.
  private int tourInAnotherProcess() throws IOException, InterruptedException {
    warnNoDisplay();
    var nodes = Integer.toString(tourNodes());
    var arguments = List.of("tour", "--out", TOUR_DIRECTORY.toString(), "--nodes", nodes);
    return SelfLauncher.with(arguments).inheritIO().start().waitFor();
  }

  private void warnNoDisplay() {
    err.println("hearsay: " + CommandTexts.get("display.tour", TOUR_DIRECTORY));
  }

  private int tourNodes() {
    return options.setup().nodes() == null
        ? TOUR_NODES
        : Math.clamp(options.setup().nodes(), Tour.MIN_NODES, Tour.MAX_NODES);
  }
}
