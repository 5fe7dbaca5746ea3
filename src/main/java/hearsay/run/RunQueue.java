package hearsay.run;

import hearsay.base.text.Phrase;
import hearsay.base.text.Texts;
import java.util.ArrayDeque;
import java.util.ArrayList;
import java.util.Deque;
import java.util.List;
import java.util.concurrent.Executor;
import java.util.concurrent.atomic.AtomicLong;
import java.util.function.BooleanSupplier;
import java.util.function.Consumer;
import java.util.function.LongSupplier;
import org.jspecify.annotations.Nullable;

/// Runs presses one at a time, in the order in which they were made.
///
/// A press runs on the owner's thread when its turn comes, so it sees the results of all earlier
/// ones. It hands whatever may block to a [Job], and later presses wait for that. What a press or
/// its callbacks submit is a part of it, and comes before all later presses.
///
/// A job that takes too long, as on a disk that never answers, is left behind. Nothing else changes
/// the order. Confined to the owner's thread.
final class RunQueue {
  /// The most presses that may wait. Further ones are refused.
  static final int MAX_PRESSES = 1_000;

  private static final Texts TEXTS = Texts.of(RunQueue.class);

  private final Executor executor;
  private final LongSupplier nanoTime;
  private final Consumer<Phrase> say;
  private final Deque<Press> waiting = new ArrayDeque<>();

  /// The unfinished jobs, oldest first. There are several only if all are steps.
  private final List<Job<?>> jobs = new ArrayList<>();

  private final List<Job<?>> leftBehind = new ArrayList<>();

  /// What the running press or callback has submitted; null outside of one.
  private @Nullable List<Press> parts;

  private volatile boolean isClosed;

  /// Counts the presses, so that a job can tell when another has been made.
  private final AtomicLong pressed = new AtomicLong();

  private record Press(Runnable action, boolean isStep) {}

  RunQueue(Executor executor, LongSupplier nanoTime, Consumer<Phrase> say) {
    this.executor = executor;
    this.nanoTime = nanoTime;
    this.say = say;
  }

  /// Runs a press once all earlier ones have finished, which may be at once.
  void submit(Runnable press) {
    submit(new Press(press, false));
  }

  /// Like [#submit], for a press that reads the cluster only in its job. Such jobs follow each
  /// other without waiting for a [#poll], and so without a gap in which messages could arrive.
  void submitStep(Runnable press) {
    submit(new Press(press, true));
  }

  private void submit(Press press) {
    if (parts == null && waiting.size() + jobs.size() >= MAX_PRESSES) {
      say.accept(TEXTS.phrase("queue.full"));
    } else if (parts == null) {
      pressed.incrementAndGet();
      waiting.add(press);
      runDuePresses();
    } else if (parts.isEmpty() && isDue(press)) {
      press.action().run();
    } else {
      parts.add(press);
    }
  }

  private boolean isDue(Press press) {
    return jobs.isEmpty() || (press.isStep() && jobs.stream().allMatch(Job::isStep));
  }

  private void runDuePresses() {
    while (!isClosed && !waiting.isEmpty() && isDue(waiting.element())) {
      runWithParts(waiting.remove().action());
    }
  }

  private void runWithParts(Runnable action) {
    var submitted = new ArrayList<Press>();
    parts = submitted;
    try {
      action.run();
    } finally {
      parts = null;
      submitted.reversed().forEach(waiting::addFirst);
    }
  }

  /// Starts a job of the running press, as soon as the previous job's task has returned.
  void start(Job<?> job) {
    var previous = jobs.isEmpty() ? null : jobs.getLast();
    jobs.add(job);
    job.startAfter(previous, executor, nanoTime);
  }

  /// Returns a test for any thread: whether a press is waiting for the running one.
  BooleanSupplier laterPress() {
    boolean isWaiting = !waiting.isEmpty();
    long before = pressed.get();
    return () -> isWaiting || isClosed || pressed.get() > before;
  }

  /// Runs the callbacks of finished jobs, and the presses whose turn has come.
  void poll() {
    if (isClosed || parts != null) {
      return; // a running press must end first
    }
    boolean isOvertaking = leaveStuckJob();
    for (boolean hasFinished = true; hasFinished; runDuePresses()) {
      hasFinished = finishOne(leftBehind) || finishOne(jobs);
    }
    if (isOvertaking) {
      say.accept(TEXTS.phrase("queue.overtook"));
    }
  }

  private boolean finishOne(List<Job<?>> from) {
    for (var job : from) {
      if (job.isDone()) {
        from.remove(job);
        runWithParts(job::runCallback);
        return true;
      }
    }
    return false;
  }

  /// Stops waiting for the oldest job, if it has held up a later press for too long.
  private boolean leaveStuckJob() {
    boolean isHoldingUp = !jobs.isEmpty() && (!waiting.isEmpty() || !jobs.getLast().hasBegun());
    if (!isHoldingUp || !jobs.getFirst().isOverdue(nanoTime.getAsLong())) {
      return false;
    }
    var stuck = jobs.removeFirst();
    leftBehind.add(stuck);
    stuck.leaveBehind();
    return true;
  }

  /// Whether a job that was left behind is still unfinished.
  boolean hasStuckJob() {
    return !leftBehind.isEmpty();
  }

  /// Drops the callbacks of the jobs that were left behind, because their cluster is gone.
  void forgetStuckJobs() {
    leftBehind.clear();
  }

  /// Runs no further press or callback. Any thread may call this method.
  void close() {
    isClosed = true;
  }

  boolean isBusy() {
    return !isClosed && !(jobs.isEmpty() && waiting.isEmpty());
  }

  /// The label of the oldest job if it is slow; otherwise empty.
  String progress() {
    return jobs.isEmpty() ? "" : jobs.getFirst().progress(nanoTime.getAsLong());
  }
}
