package hearsay.cluster;

import hearsay.base.concurrent.Scheduler;
import hearsay.cluster.settings.ClusterSettings;
import hearsay.cluster.settings.SystemHost;
import java.io.IOException;
import java.time.Duration;
import java.util.concurrent.Future;
import java.util.function.BooleanSupplier;
import java.util.function.LongSupplier;

/// Real threads and real time, with waits that a test can make time out without waiting.
final class ExpiringTime implements Scheduler {
  private volatile boolean isExpired;

  Cluster start(ClusterSettings settings) throws IOException {
    return Cluster.start(settings.withHost(new SystemHost(this)));
  }

  /// Makes each later wait fail if it has to block, and each later timer fire at once.
  void expireWaits() {
    isExpired = true;
  }

  void resume() {
    isExpired = false;
  }

  @Override
  public boolean await(BooleanSupplier condition, Duration limit) {
    return SYSTEM.await(condition, isExpired ? Duration.ZERO : limit);
  }

  @Override
  public boolean await(Future<?> future, Duration limit) {
    return SYSTEM.await(future, isExpired ? Duration.ZERO : limit);
  }

  @Override
  public Timer at(long nanoTime, Runnable task) {
    return SYSTEM.at(isExpired ? nanoTime() : nanoTime, task);
  }

  @Override
  public long nanoTime() {
    return SYSTEM.nanoTime();
  }

  @Override
  public long wallNanosAt(long nanoTime) {
    return SYSTEM.wallNanosAt(nanoTime);
  }

  @Override
  public void execute(Runnable task) {
    SYSTEM.execute(task);
  }

  @Override
  public void spawn(Runnable task) {
    SYSTEM.spawn(task);
  }

  @Override
  public Worker worker(String name, LongSupplier turn) {
    return SYSTEM.worker(name, turn);
  }
}
