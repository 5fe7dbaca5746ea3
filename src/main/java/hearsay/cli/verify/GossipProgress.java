package hearsay.cli.verify;

import hearsay.cli.support.CommandTexts;
import hearsay.verify.simulation.scale.GossipSimulation;
import java.io.PrintWriter;
import java.time.Duration;
import java.util.function.LongSupplier;

/// Says every few seconds how far a long simulation has come. Under heavy loss, one run can take
/// over 100,000 rounds, and cutting it short would falsify the means.
final class GossipProgress implements GossipSimulation.Progress {
  static final long INTERVAL_NANOS = Duration.ofSeconds(5).toNanos();

  private final PrintWriter err;
  private final int runs;
  private final LongSupplier clockNanos;
  private long reportedNanos;

  GossipProgress(PrintWriter err, int runs, LongSupplier clockNanos) {
    this.err = err;
    this.runs = runs;
    this.clockNanos = clockNanos;
    reportedNanos = clockNanos.getAsLong();
  }

  @Override
  public void roundEnded(int run, int round, int informed) {
    long nowNanos = clockNanos.getAsLong();
    if (nowNanos - reportedNanos >= INTERVAL_NANOS) {
      reportedNanos = nowNanos;
      err.println(CommandTexts.get("simulate.progress", run, runs, round, informed));
    }
  }
}
