package hearsay.engine.net.transport;

import hearsay.base.concurrent.Scheduler;

/// The [Clock] that shows a scheduler's real time, and is never paused or slowed down.
public record SystemClock(Scheduler scheduler) implements Clock {
  private static final SystemClock SHARED = new SystemClock(Scheduler.SYSTEM);

  public static SystemClock shared() {
    return SHARED;
  }

  @Override
  public long nowNanos() {
    return scheduler.nanoTime();
  }

  @Override
  public Timer at(long atNanos, Runnable task) {
    return scheduler.at(atNanos, task)::cancel;
  }
}
