package hearsay.cluster.settings;

import java.io.IOException;
import java.util.concurrent.locks.ReentrantLock;
import java.util.function.Supplier;

/// Lock that serialises cluster commands. Node and transport callbacks never take this lock, so a
/// command can safely wait for a callback.
public final class CommandLock {
  private final ReentrantLock lock = new ReentrantLock(/* fair= */ true);
  private final Runnable afterEach;
  private boolean isClosed;

  public interface Change<T> {
    T make() throws IOException;
  }

  /// Creates a lock that calls `afterEach` at the end of [#call] and [#run], before unlocking.
  public CommandLock(Runnable afterEach) {
    this.afterEach = afterEach;
  }

  public <T> T call(Supplier<T> command) {
    lock.lock();
    try {
      return command.get();
    } finally {
      afterEach.run();
      lock.unlock();
    }
  }

  public void run(Runnable command) {
    call(() -> {
      command.run();
      return true;
    });
  }

  /// Runs a command, or throws [IllegalStateException] if the cluster is closed.
  public <T> T change(Change<T> change) throws IOException {
    lock.lock();
    try {
      if (isClosed) {
        throw new IllegalStateException("the cluster is closed");
      }
      return change.make();
    } finally {
      lock.unlock();
    }
  }

  public void runIfOpen(Runnable task) {
    lock.lock();
    try {
      if (!isClosed) {
        task.run();
      }
    } finally {
      lock.unlock();
    }
  }

  /// Marks the cluster as closed and runs `end`. Later calls do nothing.
  public void close(Runnable end) {
    run(() -> {
      if (!isClosed) {
        isClosed = true;
        end.run();
      }
    });
  }

  /// Returns whether the cluster is closed. The caller must hold the lock.
  public boolean isClosed() {
    return isClosed;
  }
}
