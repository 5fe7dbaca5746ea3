package hearsay.engine.net.transport;

import static java.util.concurrent.TimeUnit.MILLISECONDS;

import java.util.concurrent.Semaphore;

/// A limit on the concurrent connection attempts of one [DialPriority]. Each priority has its own
/// limit, so unresponsive addresses delay only attempts of the same priority.
final class DialLane {
  /// The maximum number of queued connection attempts, reached only in a flood of fake addresses.
  static final int MAX_WAITING = 256;

  /// How long a connection attempt may wait in the queue before it is dropped.
  static final int MAX_WAIT_MILLIS = 1_000;

  private final Semaphore permits;
  private final Semaphore queueSlots = new Semaphore(MAX_WAITING);

  DialLane(int concurrency) {
    this.permits = new Semaphore(concurrency, true);
  }

  boolean isCongested() {
    return permits.hasQueuedThreads();
  }

  /// Runs a connection attempt as soon as the concurrency limit allows. Returns false if the queue
  /// is full or the wait times out.
  boolean run(Runnable dial) {
    if (!tryAcquire()) {
      return false;
    }
    try {
      dial.run();
    } finally {
      permits.release();
    }
    return true;
  }

  private boolean tryAcquire() {
    if (!queueSlots.tryAcquire()) {
      return false;
    }
    try {
      return permits.tryAcquire(MAX_WAIT_MILLIS, MILLISECONDS);
    } catch (InterruptedException e) {
      return false; // treat an interrupt as cancellation
    } finally {
      queueSlots.release();
    }
  }
}
