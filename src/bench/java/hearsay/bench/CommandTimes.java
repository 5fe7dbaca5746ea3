package hearsay.bench;

import java.io.IOException;
import java.lang.ProcessBuilder.Redirect;
import java.util.List;
import java.util.concurrent.TimeUnit;

/// Times whole commands, including their start-up.
final class CommandTimes {
  private static final long LIMIT_MINUTES = 3;

  record Run(String name, int exitCode, ProcessBuilder command) {}

  private CommandTimes() {}

  /// The commands take turns, and the ratio is the median of the rounds' ratios.
  static List<Figure> compare(Run measured, Run baseline, Effort effort)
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

  private static long time(Run run) throws IOException, InterruptedException {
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
