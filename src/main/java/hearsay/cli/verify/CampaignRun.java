package hearsay.cli.verify;

import hearsay.base.concurrent.SerialExecutor;
import hearsay.cli.support.ProgressLine;
import hearsay.cli.support.StopSignal;
import hearsay.verify.simulation.Schedule;
import hearsay.verify.simulation.SimulationBatch;
import java.io.PrintWriter;
import java.util.NavigableSet;
import java.util.TreeSet;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.ExecutionException;
import java.util.concurrent.TimeUnit;
import java.util.concurrent.TimeoutException;
import java.util.function.Consumer;
import java.util.stream.IntStream;

/// Runs a batch of simulations in parallel and stops at the first invariant violation.
final class CampaignRun {
  private static final long PROGRESS_MILLIS = 1_000;
  private static final long NONE = -1;

  private final long first;
  private final long count;
  private final SimulationBatch campaign;
  private final ProgressLine progress;
  private final long beganNanos = System.nanoTime();

  /// The indexes of the fault schedules being run. This field and [#next] are guarded by `this`.
  private final NavigableSet<Long> running = new TreeSet<>();

  private long next;

  CampaignRun(Schedule.Constraints constraints, long first, long count, PrintWriter err) {
    this.first = first;
    this.count = count;
    this.progress = new ProgressLine(err);
    this.campaign = new SimulationBatch(constraints);
  }

  /// Runs the simulations. If the process is terminated early, `stopped` gets the partial result.
  CampaignResult run(Consumer<CampaignResult> stopped) throws InterruptedException {
    var revoke =
        StopSignal.onInterrupt(() -> {
          progress.clear();
          stopped.accept(result());
        });
    try {
      await();
    } finally {
      revoke.run();
    }
    return result();
  }

  private void await() throws InterruptedException {
    var threads =
        IntStream.range(0, (int) Math.min(count, Runtime.getRuntime().availableProcessors()))
            .mapToObj(number -> new SerialExecutor("hearsay-campaign-" + number))
            .toList();
    var all =
        CompletableFuture.allOf(
            threads.stream()
                .map(thread -> thread.submit(this::work))
                .toArray(CompletableFuture<?>[]::new));
    threads.forEach(SerialExecutor::close);
    while (!all.isDone()) {
      try {
        all.get(PROGRESS_MILLIS, TimeUnit.MILLISECONDS);
      } catch (TimeoutException notYet) {
        progress.show((double) campaign.report().schedules() / count);
      } catch (ExecutionException e) {
        throw new IllegalStateException("internal error in the simulator", e);
      }
    }
    progress.clear();
  }

  private long work() {
    long done = 0;
    for (long number = begin(); number != NONE; number = begin()) {
      campaign.run(first + number);
      end(number);
      done++;
    }
    return done;
  }

  private synchronized long begin() {
    if (next == count || !campaign.report().failures().isEmpty()) {
      return NONE;
    }
    running.add(next);
    return next++;
  }

  private synchronized void end(long number) {
    running.remove(number);
  }

  private synchronized CampaignResult result() {
    long all = running.isEmpty() ? next : running.first();
    double seconds = (System.nanoTime() - beganNanos) / 1e9;
    return new CampaignResult(first, count, first + all, seconds, campaign.report());
  }
}
