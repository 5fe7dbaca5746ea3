package hearsay.ui.model.rule;

import hearsay.base.concurrent.SerialExecutor;
import hearsay.ui.model.task.BackgroundWork;
import hearsay.verify.rule.check.CheckOutcome;
import hearsay.verify.rule.check.RuleCheck;
import hearsay.verify.rule.program.ChosenClass;
import hearsay.verify.rule.program.RuleSource;
import java.util.Optional;
import java.util.concurrent.CountDownLatch;
import java.util.concurrent.Executors;
import java.util.concurrent.FutureTask;
import java.util.concurrent.TimeUnit;

/// Checks a rule in the background, and again whenever its file is saved. A save cancels the check
/// of the version before it. Thread-safe.
///
/// The file is polled, because change notifications miss network drives and are slow on macOS.
final class RuleWatch implements AutoCloseable {
  private static final long POLL_MILLIS = 200;

  private final RuleSource source;
  private final CountDownLatch closed = new CountDownLatch(1);
  private volatile Check latest;

  /// A version of the file and the verdict on it.
  record Finding(FileVersion version, RuleVerdict verdict) {}

  /// Starts with `first`, which the caller has just read.
  RuleWatch(RuleSource source, FileVersion first) {
    this.source = source;
    latest = new Check(source, first);
    try (var thread = new SerialExecutor("hearsay-rule-file")) {
      var _ = thread.submit(this::watch);
    }
  }

  Finding finding() {
    var check = latest;
    return new Finding(check.version, check.verdict());
  }

  private RuleSource watch() throws InterruptedException {
    var saves = new SaveDetector(latest.version);
    latest.start();
    while (!closed.await(POLL_MILLIS, TimeUnit.MILLISECONDS)) {
      var reading = FileVersion.of(source);
      if (saves.isNewlySaved(reading)) {
        latest.cancel();
        latest = new Check(source, reading);
        latest.start();
      }
    }
    latest.cancel();
    return source;
  }

  /// Stops watching and cancels the check, without waiting for either.
  @Override
  public void close() {
    closed.countDown();
  }

  /// The check of one version. It has a thread and a runner of its own, so that neither the next
  /// check nor the nodes wait for it.
  private static final class Check {
    /// Progress is shown in steps, so that the window is not redrawn for every story.
    private static final int PERCENT_STEP = 5;

    final FileVersion version;
    private final FutureTask<CheckOutcome> task;
    private volatile int percent;
    private volatile Optional<ChosenClass> chosen = Optional.empty();

    Check(RuleSource source, FileVersion version) {
      this.version = version;
      task =
          new FutureTask<>(
              () -> RuleCheck.run(source, this::report, program -> chosen = program.chosenClass()));
    }

    private void report(double fraction) {
      percent = (int) (100 * fraction) / PERCENT_STEP * PERCENT_STEP;
    }

    void start() {
      if (!version.isMissing()) {
        try (var thread = new SerialExecutor("hearsay-rule-check")) {
          var _ = thread.submit(Executors.callable(task));
        }
      }
    }

    void cancel() {
      task.cancel(true);
    }

    RuleVerdict verdict() {
      if (version.isMissing()) {
        return new RuleVerdict.Missing();
      }
      return switch (task.state()) {
        case RUNNING, CANCELLED -> new RuleVerdict.Checking(percent);
        case SUCCESS -> new RuleVerdict.Checked(task.resultNow(), chosen);
        case FAILED -> new RuleVerdict.Unchecked(BackgroundWork.reason(task.exceptionNow()));
      };
    }
  }
}
