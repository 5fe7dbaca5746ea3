package hearsay.cli.verify;

import static java.util.Objects.requireNonNullElse;

import hearsay.base.concurrent.ExitAction;
import hearsay.base.file.AtomicFile;
import hearsay.base.file.TemporaryFolders;
import hearsay.cli.option.CommandFiles;
import hearsay.cli.option.EnumConverters;
import hearsay.cli.option.NumberRange;
import hearsay.cli.option.OutputPath;
import hearsay.cli.support.CommandTexts;
import hearsay.cli.support.ConsoleWriter;
import hearsay.cli.support.LogConfiguration;
import hearsay.cli.support.Usage;
import hearsay.cli.support.Version;
import hearsay.cli.window.LabLauncher;
import hearsay.engine.crdt.Rule;
import hearsay.engine.net.http.Json;
import hearsay.engine.node.InjectedBug;
import hearsay.journal.Bookmark;
import hearsay.journal.Journal;
import hearsay.journal.file.Recording;
import hearsay.journal.file.RecordingFile;
import hearsay.journal.snapshot.ClusterSnapshot;
import hearsay.teach.lesson.record.DivergencePoint;
import hearsay.teach.lesson.record.Rerun;
import hearsay.ui.model.LabOptions;
import hearsay.ui.model.format.Moment;
import hearsay.ui.model.format.PointInTime;
import hearsay.verify.simulation.Counterexample;
import hearsay.verify.simulation.CoveragePoint;
import hearsay.verify.simulation.Invariant;
import hearsay.verify.simulation.Schedule;
import hearsay.verify.simulation.Shrinker;
import hearsay.verify.simulation.Simulation;
import hearsay.verify.simulation.SimulationBatch;
import hearsay.verify.simulation.SimulationSettings;
import hearsay.verify.simulation.Violation;
import java.io.IOException;
import java.io.PrintWriter;
import java.nio.file.Path;
import java.util.List;
import java.util.Locale;
import java.util.Map;
import java.util.Optional;
import org.jspecify.annotations.Nullable;
import picocli.CommandLine.ExitCode;
import picocli.CommandLine.Model.CommandSpec;
import picocli.CommandLine.Option;
import picocli.CommandLine.Spec;
import tools.jackson.databind.node.ObjectNode;

/// Options for the default mode of `hearsay simulate`, which checks invariants under faults.
final class CampaignOptions implements CommandFiles.User {
  private static final long DEFAULT_SCHEDULES = 1_000;

  @Spec(Spec.Target.MIXEE)
  private CommandSpec spec;

  @Option(names = "--schedules", paramLabel = "N")
  private @Nullable Long schedules;

  @Option(names = "--rule", paramLabel = "RULE", converter = EnumConverters.CounterOnly.class)
  private @Nullable Rule rule;

  @Option(names = "--bug", paramLabel = "NAME")
  private InjectedBug bug = InjectedBug.NONE;

  @Option(names = "--quorums")
  private boolean hasQuorums;

  @Option(names = "--minimal")
  private boolean isMinimal;

  @Option(names = "--save", paramLabel = "FILE.hearsay", converter = OutputPath.ToFile.class)
  private @Nullable Path save;

  @Option(names = "--open")
  private boolean isOpened;

  @Option(names = "--real")
  private boolean isReal;

  @Option(names = "--json")
  private boolean isJson;

  /// Runs the simulation and returns the exit code.
  ///
  /// @param nodes the range of initial cluster sizes, or null for the default
  /// @param seed the seed of the first fault schedule, or null to start at seed 1
  int run(@Nullable NumberRange nodes, @Nullable Long seed)
      throws IOException, InterruptedException {
    boolean isRandom = schedules != null || seed != null || nodes != null || hasQuorums;
    long count = schedules != null ? schedules : seed != null ? 1 : DEFAULT_SCHEDULES;
    check(count, nodes);
    if (isMinimal && (isRandom || (bug == InjectedBug.NONE && !mayLoseUpdates(rule)))) {
      throw Usage.error(spec, "simulate.least");
    }
    if (isMinimal || (bug != InjectedBug.NONE && !isRandom)) {
      return showMinimal();
    }
    LogConfiguration.silence("hearsay.engine.wal"); // disk faults are injected deliberately
    var size = requireNonNullElse(nodes, new NumberRange(0, 0));
    var constraints = new Schedule.Constraints(size.from(), size.to(), rule, bug, hasQuorums);
    long first = requireNonNullElse(seed, 1L);
    var run = new CampaignRun(constraints, first, count, spec.commandLine().getErr());
    var result =
        run.run(early -> {
          print(summarize(early, List.of(), nodes));
          textOut()
              .printf(
                  "To resume: %s --schedules %d%n",
                  command(early.next(), nodes), first + count - early.next());
        });
    var report = result.report();
    boolean isUnconstrained = nodes == null && rule == null && bug == InjectedBug.NONE;
    var missed = isUnconstrained ? report.missed() : List.<CoveragePoint>of();
    var json = summarize(result, missed, nodes);
    var failure = report.failures().stream().findFirst();
    if (failure.isPresent()) {
      return show(reportAndShrink(failure.get(), constraints, nodes), failure, json);
    }
    if (count == 1) {
      return show(Schedule.generate(first, constraints), failure, json);
    }
    print(json);
    if (!isJson) {
      textOut().println(result.coverageText(isUnconstrained));
    }
    if (isRunWanted()) {
      textOut()
          .println(
              "No run violated an invariant, so there is none to save or open. Select a run with"
                  + " --seed.");
    }
    for (var target : missed) {
      printError(
          "coverage target reached too rarely (%,d schedules): %s"
              .formatted(report.coverage().getOrDefault(target, 0L), target.text()));
    }
    return missed.isEmpty() ? ExitCode.OK : ExitCode.SOFTWARE;
  }

  /// Returns the summary as JSON. Unless `--json` is set, also prints the summary as text.
  private ObjectNode summarize(
      CampaignResult result, List<CoveragePoint> missed, @Nullable NumberRange nodes) {
    if (!isJson) {
      result.lines().forEach(textOut()::println);
    }
    return result.json(missed, failure -> command(failure.seed(), nodes) + " --open");
  }

  private void print(ObjectNode json) {
    if (isJson) {
      ConsoleWriter.printJson(spec.commandLine().getOut(), json);
    }
  }

  boolean isJson() {
    return isJson;
  }

  private boolean isRunWanted() {
    return save != null || isOpened || isReal;
  }

  private int showMinimal() throws IOException, InterruptedException {
    var found =
        (bug == InjectedBug.NONE ? Counterexample.ofVersioned() : Counterexample.find(bug))
            .orElseThrow(() -> new IOException(CommandTexts.get("simulate.small")));
    found.lines().forEach(textOut()::println);
    var json = Json.object().put("nodes", found.schedule().settings().nodes());
    found.steps().forEach(json.putArray("steps")::add);
    return show(found.schedule(), Optional.empty(), json.put("message", found.violation().text()));
  }

  private PrintWriter textOut() {
    return isJson ? spec.commandLine().getErr() : spec.commandLine().getOut();
  }

  private void printError(String line) {
    spec.commandLine().getErr().println(spec.qualifiedName() + ": " + line);
  }

  private void check(long count, @Nullable NumberRange nodes) throws IOException {
    if (count < 1) {
      throw Usage.error(spec, "simulate.schedules");
    }
    if (nodes != null && !nodes.isWithin(1, SimulationSettings.MAX_NODES)) {
      throw Usage.error(spec, "range.lies", "--nodes", 1, SimulationSettings.MAX_NODES, nodes);
    }
    if (bug != InjectedBug.NONE && rule != null && !rule.supportsInjectedBugs()) {
      throw Usage.error(spec, "mistake.rule");
    }
    if (hasQuorums
        && (isMinimal || (rule != null && !rule.supportsQuorums()) || bug.affectsReplication())) {
      throw Usage.error(spec, "simulate.quorums");
    }
    if (save != null) {
      AtomicFile.checkDestination(save);
    }
  }

  /// Prints an invariant violation and how to reproduce it. Returns the minimised fault schedule.
  private Schedule reportAndShrink(
      SimulationBatch.Failure failure,
      Schedule.Constraints constraints,
      @Nullable NumberRange nodes) {
    var broken = failure.violation();
    printError(
        "%d@%s violates an invariant: %s. %s"
            .formatted(failure.seed(), Version.commit(), broken.invariant().text(), broken.text()));
    // Use the same stream as the violation to keep the two lines in order.
    spec.commandLine().getErr().printf("To reproduce: %s --open%n", command(failure.seed(), nodes));
    var small = Shrinker.shrink(Schedule.generate(failure.seed(), constraints), () -> false);
    var settings = small.settings();
    textOut()
        .printf(
            Locale.ROOT,
            "Smallest counterexample found: %s (%s), %s, %s%n",
            settings.nodes() == 1 ? "1 node" : settings.nodes() + " nodes",
            settings.topology().text(),
            settings.rule().keyword(),
            settings.isLogged() ? "with logs" : "without logs");
    if (settings.historicalActors() > 0) {
      print(
          0,
          "every node starts with entries from %d earlier incarnations of n0"
              .formatted(settings.historicalActors()));
    }
    long lastNanos = 0;
    for (var planned : small.actions()) {
      lastNanos = planned.atNanos();
      print(lastNanos, planned.action().text());
    }
    var found = Simulation.run(small).violation().orElse(broken);
    if (found.atNanos() > lastNanos
        || found.invariant() == Invariant.TOTAL
        || found.invariant() == Invariant.QUORUM_WRITE) {
      print(lastNanos, "the schedule ends: all links heal and crashed nodes restart");
    }
    print(found.atNanos(), found.text());
    return small;
  }

  private void print(long atNanos, String what) {
    textOut().printf(Locale.ROOT, "%8.3f s  %s%n", atNanos / 1e9, what);
  }

  private String command(long seed, @Nullable NumberRange nodes) {
    return spec.qualifiedName()
        + " --seed "
        + seed
        + (nodes == null ? "" : " --nodes " + nodes)
        + (hasQuorums ? " --quorums" : "")
        + (rule == null ? "" : " --rule " + rule.keyword())
        + (bug == InjectedBug.NONE ? "" : " --bug " + bug.keyword());
  }

  @Override
  public void declare(CommandFiles files) {
    files.writes(save, RecordingFile.EXTENSION);
  }

  /// Handles `--real`, `--json`, `--save` and `--open`. `--open` is handled last because it blocks.
  private int show(Schedule schedule, Optional<SimulationBatch.Failure> failure, ObjectNode json)
      throws IOException, InterruptedException {
    var recording = isRunWanted() ? recording(schedule) : null;
    if (recording != null && isReal) {
      reportRealRun(Rerun.of(recording.journal()).play(), json.putObject("real"));
    }
    print(json);
    if (recording != null && (save != null || isOpened)) {
      saveAndOpen(
          recording, failure.map(SimulationBatch.Failure::seed).orElse(schedule.settings().seed()));
    }
    return failure.isPresent() ? ExitCode.SOFTWARE : ExitCode.OK;
  }

  private Recording recording(Schedule schedule) {
    var outcome = Simulation.record(schedule);
    // With an injected bug, continue past the violation to show its consequences.
    boolean isDemonstrated = outcome.violation().isPresent() && bug != InjectedBug.NONE;
    var entries = isDemonstrated ? Simulation.demonstrate(schedule) : outcome.entries();
    var journal = Journal.recorded(ClusterSnapshot.EMPTY, entries);
    var marks =
        isMinimal && !isDemonstrated
            ? List.of(new Bookmark(journal.end(), "Lost update"))
            : bookmarks(outcome.violation(), schedule.settings().rule(), journal.end());
    return new Recording(journal, marks, Map.of(), Recording.NO_TIMESTAMP);
  }

  private void reportRealRun(Rerun.Outcome real, ObjectNode json) {
    json.put("sameFinalState", real.differences().isEmpty());
    real.differences().forEach(json.putArray("differences")::add);
    real.divergence().ifPresent(at -> json.put("lastMatchedBeforeEvent", at.action().begin() + 1));
    if (real.differences().isEmpty()) {
      textOut().println("Real nodes reached the same final state");
      return;
    }
    textOut().println("Real nodes reached a different final state:");
    real.differences().forEach(textOut()::println);
    real.divergence()
        .map(DivergencePoint::action)
        .ifPresent(action ->
            textOut()
                .println(
                    "The runs last matched before event %d of the recording: %s"
                        .formatted(action.begin() + 1, action.text())));
    textOut()
        .println(
            "A difference is not an invariant violation. Real nodes have different timing and no"
                + " disk faults, so different updates may be rejected or lost in a crash.");
  }

  /// Whether a counter was chosen that loses updates even without an injected bug.
  private static boolean mayLoseUpdates(@Nullable Rule rule) {
    return rule != null && !rule.type().hasHistory();
  }

  private static List<Bookmark> bookmarks(Optional<Violation> violation, Rule rule, long end) {
    if (violation.isEmpty()) {
      var held =
          mayLoseUpdates(rule) ? "Replicas agree; updates may be lost" : "All invariants held";
      return List.of(new Bookmark(end, held));
    }
    var text = "Invariant violated: " + violation.get().invariant().text();
    // A failure to converge is detected only after the recorded part of the run.
    var broken = Bookmark.of(Math.min(violation.get().position(), end), text);
    return broken.position() < end
        ? List.of(broken, new Bookmark(end, "Final outcome", "Final outcome. " + text))
        : List.of(broken);
  }

  private void saveAndOpen(Recording recording, long seed)
      throws IOException, InterruptedException {
    var file = save != null ? save : temporaryFile("seed-" + seed + RecordingFile.EXTENSION);
    RecordingFile.write(file, recording, part -> {});
    if (save != null) {
      textOut().println("Recording: " + file.toAbsolutePath());
    }
    if (isOpened) {
      textOut().flush();
      var at =
          new PointInTime(PointInTime.Unit.EVENTS, recording.bookmarks().getFirst().position());
      var first = new Moment(at, "", "");
      new LabLauncher(LabOptions.of(file, first), textOut(), spec.commandLine().getErr()).run();
    }
  }

  /// Returns a temporary path that is deleted on exit, including after Ctrl-C.
  private static Path temporaryFile(String name) throws IOException {
    var folder = TemporaryFolders.create("simulation");
    var _ = new ExitAction(() -> TemporaryFolders.delete(folder));
    return folder.resolve(name);
  }
}
