package hearsay.cli.window;

import hearsay.base.file.AtomicFile;
import hearsay.cli.option.CommandFiles;
import hearsay.cli.option.EnumConverters;
import hearsay.cli.option.OutputPath;
import hearsay.cli.support.CommandTexts;
import hearsay.cli.support.Display;
import hearsay.cli.support.Usage;
import hearsay.engine.crdt.Rule;
import hearsay.journal.file.RecordingFile;
import hearsay.ui.tour.LessonTour;
import hearsay.ui.tour.Tour;
import java.io.IOException;
import java.io.PrintWriter;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.List;
import java.util.concurrent.Callable;
import org.jspecify.annotations.Nullable;
import picocli.CommandLine.Command;
import picocli.CommandLine.Model.CommandSpec;
import picocli.CommandLine.Option;
import picocli.CommandLine.Spec;

/// `hearsay tour`: runs a scripted demo without a display and saves screenshots.
@Command(name = "tour")
public final class TourCommand implements Callable<Integer>, CommandFiles.User {
  @Spec private CommandSpec spec;

  @Option(
      names = "--out",
      required = true,
      paramLabel = "DIR",
      converter = OutputPath.ToFolder.class)
  private Path out;

  @Option(names = "--nodes", paramLabel = "N", defaultValue = "5")
  private int nodes;

  @Option(names = "--rule", paramLabel = "RULE", converter = EnumConverters.CounterOnly.class)
  private @Nullable Rule rule;

  @Option(names = "--save", paramLabel = "FILE.hearsay", converter = OutputPath.ToFile.class)
  private @Nullable Path save;

  @Option(names = "--lessons")
  private boolean isOfLessons;

  @Option(names = "--looks")
  private boolean isOfLooks;

  @Override
  public void declare(CommandFiles files) {
    files.writesInto(out, ".*\\.png");
    files.writes(save, RecordingFile.EXTENSION);
  }

  @Override
  public Integer call() throws IOException {
    Usage.checkRange(spec, "--nodes", Tour.MIN_NODES, Tour.MAX_NODES, nodes);
    if (Files.isRegularFile(out)) {
      throw new IOException(CommandTexts.get("out.taken", out));
    }
    if (save != null
        && !out.toAbsolutePath()
            .normalize()
            .startsWith(save.toAbsolutePath().resolve("..").normalize())) {
      AtomicFile.checkDestination(save); // unless its folder is created with the screenshots' own
    }
    if (isOfLooks) {
      if (isOfLessons || rule != null) {
        throw Usage.error(spec, "looks.alone");
      }
      Display.useHeadless();
      return new Tour(nodes, out, save, spec.commandLine().getOut()::println).playAppearances()
          ? 0
          : 1;
    }
    if (isOfLessons) {
      Display.useHeadless();
      return new LessonTour(out, spec.commandLine().getOut()::println).play() ? 0 : 1;
    }
    var rules = rule == null ? Rule.COUNTERS : List.of(rule);
    return play(spec.commandLine().getOut(), out, save, nodes, rules);
  }

  /// Runs the tour and returns the exit code. Saves a recording unless `recording` is null.
  static int play(
      PrintWriter table, Path directory, @Nullable Path recording, int nodes, List<Rule> rules)
      throws IOException {
    Display.useHeadless();
    var isAsExpected = new Tour(nodes, directory, recording, table::println).play(rules);
    table.println("Screenshots: " + directory.toAbsolutePath());
    if (recording != null) {
      table.println("Recording: " + recording.toAbsolutePath());
    }
    return isAsExpected ? 0 : 1;
  }
}
