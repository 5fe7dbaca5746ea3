package hearsay.engine.net.transport;

import java.util.Comparator;
import java.util.TreeSet;

/// A clock that a test moves on. Tasks run on the thread that moves it.
public final class ManualClock implements Clock {
  /// Tasks of one moment run as given.
  private final TreeSet<Task> tasks =
      new TreeSet<>(Comparator.comparingLong(Task::atNanos).thenComparingLong(Task::number));

  private long given;
  private long nowNanos = 1_000;
  private boolean isPaused;

  private record Task(long atNanos, long number, Runnable action) {}

  @Override
  public synchronized long nowNanos() {
    return nowNanos;
  }

  @Override
  public synchronized Timer at(long atNanos, Runnable action) {
    var task = new Task(atNanos, given++, action);
    tasks.add(task);
    return () -> cancel(task);
  }

  private synchronized void cancel(Task task) {
    tasks.remove(task);
  }

  @Override
  public synchronized boolean isPaused() {
    return isPaused;
  }

  synchronized void pause(boolean paused) {
    isPaused = paused;
  }

  synchronized int pending() {
    return tasks.size();
  }

  /// Moves on, running what falls due in order.
  public void advance(long nanos) {
    var endNanos = nowNanos() + nanos;
    for (var task = next(endNanos); task != null; task = next(endNanos)) {
      task.action.run();
    }
    synchronized (this) {
      nowNanos = endNanos;
    }
  }

  private synchronized Task next(long endNanos) {
    if (tasks.isEmpty() || tasks.first().atNanos > endNanos) {
      return null;
    }
    var next = tasks.removeFirst();
    nowNanos = Math.max(nowNanos, next.atNanos);
    return next;
  }
}
