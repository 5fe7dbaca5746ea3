package hearsay.bench;

import java.io.IOException;
import java.lang.ProcessBuilder.Redirect;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.List;
import java.util.concurrent.TimeUnit;

/// How long `rule check` takes on Python files, as whole commands that include their start-up.
record RuleChecking(Venue venue) implements Benchmark {
  private static final long LIMIT_MINUTES = 3;

  /// An OR-Set with tombstones, given what identifies an add.
  private static final String CART =
      """
      TYPE = "cart"

      def empty():
          return {"adds": set(), "tombstones": set()}

      def apply(state, op):
          if op.kind == "add":
              state["adds"].add(%s)
          else:
              state["tombstones"].update(add for add in state["adds"] if add[0] == op.item)
          return state

      def merge(a, b):
          return {part: a[part] | b[part] for part in a}

      def value(state):
          return {add[0] for add in state["adds"] - state["tombstones"]}
      """;

  /// Breaks the cart whose adds of an item are all alike.
  private static final String STORY = "n1+milk n1-milk n1+milk";

  private record Run(String name, int exitCode, ProcessBuilder command) {}

  @Override
  public List<Figure> run(Effort effort) throws IOException, InterruptedException {
    try (var folder = DiskFolder.create()) {
      var right = folder.path("right.py");
      var wrong = folder.path("wrong.py");
      Files.writeString(right, CART.formatted("(op.item, op.node, op.number)"));
      Files.writeString(wrong, CART.formatted("(op.item,)"));
      if (venue.baseline() != null || !venue.rules().isEmpty()) {
        return compareFiles(venue.rules().isEmpty() ? List.of(right) : venue.rules(), effort);
      }
      var figures = new ArrayList<Figure>();
      if (effort.equals(Effort.FULL)) { // a whole search has no small size
        figures.addAll(
            compare(
                new Run(
                    "check a Python OR-Set",
                    0,
                    venue.program(List.of("rule", "check", right.toString()))),
                new Run("check or-set", 0, venue.program(List.of("rule", "check", "or-set"))),
                effort));
      }
      figures.addAll(
          compare(
              new Run(
                  "check a failure at step 3",
                  1,
                  venue.program(List.of("rule", "check", wrong.toString()))),
              new Run(
                  "play that story",
                  0,
                  venue.program(List.of("rule", "play", wrong.toString(), STORY))),
              effort));
      return figures;
    }
  }

  /// Times each file beside the baseline's check of it or, without a baseline, beside the first
  /// file.
  private List<Figure> compareFiles(List<Path> files, Effort effort)
      throws IOException, InterruptedException {
    var baseline = venue.baseline();
    var figures = new ArrayList<Figure>();
    for (var file : files) {
      if (baseline != null) {
        var command = new ProcessBuilder(baseline.toString(), "rule", "check", file.toString());
        figures.addAll(
            compare(check(file), new Run("baseline on " + file.getFileName(), 0, command), effort));
      } else if (files.size() == 1 || !file.equals(files.getFirst())) {
        figures.addAll(compare(check(file), check(files.getFirst()), effort));
      }
    }
    return figures;
  }

  private Run check(Path file) {
    var command = venue.program(List.of("rule", "check", file.toString()));
    return new Run("check " + file.getFileName(), 0, command);
  }

  /// The commands take turns, and the ratio is the median of the rounds' ratios.
  private List<Figure> compare(Run measured, Run baseline, Effort effort)
      throws IOException, InterruptedException {
    var nanos = new long[effort.restarts()];
    var baselineNanos = new long[nanos.length];
    var thousandths = new long[nanos.length];
    for (int round = 0; round < nanos.length; round++) {
      baselineNanos[round] = time(baseline);
      nanos[round] = time(measured);
      thousandths[round] = 1_000 * nanos[round] / baselineNanos[round];
    }
    var ratio = Percentiles.of(thousandths).median() / 1e3;
    return List.of(
        millis(baseline, baselineNanos),
        millis(measured, nanos),
        Figure.of(measured.name() + " / " + baseline.name(), Journalling.OFF, Unit.RATIO, ratio));
  }

  private static Figure millis(Run run, long[] nanos) {
    var median = Percentiles.of(nanos).median();
    return Figure.of(run.name(), Journalling.OFF, Unit.MILLIS, median / 1e6);
  }

  private long time(Run run) throws IOException, InterruptedException {
    var command = run.command();
    long started = System.nanoTime();
    var process = command.redirectOutput(Redirect.DISCARD).redirectError(Redirect.INHERIT).start();
    try {
      if (!process.waitFor(LIMIT_MINUTES, TimeUnit.MINUTES)
          || process.exitValue() != run.exitCode()) {
        throw new IOException(run.name() + " did not end with exit code " + run.exitCode());
      }
      return System.nanoTime() - started;
    } finally {
      process.destroy();
    }
  }
}
