package hearsay.base.concurrent;

import java.util.Comparator;
import java.util.TreeSet;

/// One lazily started daemon thread that runs all real-time timers. Thread-safe.
final class TimerThread {

  private final TreeSet<Task> tasks = new TreeSet<>(Task.ORDER);
  private long tasksGiven;
  private boolean isRunning;

  Scheduler.Timer at(long atNanos, Runnable action) {
    synchronized (tasks) {
      var task = new Task(atNanos, ++tasksGiven, action);
      tasks.add(task);
      if (!isRunning) {
        isRunning = true;
        Thread.ofPlatform().daemon().name("hearsay-timers").start(this::run);
      }
      if (tasks.first().number == task.number) {
        tasks.notifyAll();
      }
      return () -> cancel(task);
    }
  }

  private void cancel(Task task) {
    synchronized (tasks) {
      tasks.remove(task);
    }
  }

  private void run() {
    while (true) {
      try {
        next().action.run();
      } catch (InterruptedException e) {
        return; // only a debugger interrupts this thread
      } catch (Throwable e) {
        // A bug in one task must not stop all other timers.
        var thread = Thread.currentThread();
        thread.getUncaughtExceptionHandler().uncaughtException(thread, e);
      }
    }
  }

  private Task next() throws InterruptedException {
    synchronized (tasks) {
      while (true) {
        var waitNanos =
            tasks.isEmpty() ? Long.MAX_VALUE : tasks.first().atNanos - System.nanoTime();
        if (waitNanos <= 0) {
          return tasks.removeFirst();
        }
        // wait(0, 0) would block forever. Java rounds the nanoseconds up to a millisecond.
        var millis = Math.min(waitNanos / 1_000_000, 60_000);
        tasks.wait(millis, millis == 60_000 ? 0 : (int) (waitNanos % 1_000_000));
      }
    }
  }

  private record Task(long atNanos, long number, Runnable action) {
    static final Comparator<Task> ORDER =
        Comparator.<Task>comparingLong(task -> task.atNanos).thenComparingLong(task -> task.number);
  }
}
