package hearsay.engine.server;

import hearsay.engine.crdt.ActorId;
import hearsay.engine.crdt.CounterState;
import hearsay.engine.wal.Log;
import java.util.Optional;
import java.util.concurrent.atomic.LongAdder;
import org.jspecify.annotations.Nullable;

/// A log decorator that records commit counts, latencies and errors. Any thread may read them.
public final class MeteredLog implements Log {
  final LatencyHistogram commits = new LatencyHistogram();
  final LongAdder notWritten = new LongAdder();
  final LongAdder unknown = new LongAdder();
  private final Log log;
  private volatile @Nullable String lastError;
  private volatile boolean hasFinalSnapshot;

  public MeteredLog(Log log) {
    this.log = log;
  }

  /// Returns a user-facing explanation of why the last commit failed, or empty if it did not fail.
  public Optional<String> lastError() {
    return Optional.ofNullable(lastError);
  }

  @Override
  public Appended append(ActorId actor, CounterState changed) {
    var startNanos = System.nanoTime();
    var appended = log.append(actor, changed);
    switch (appended) {
      case Appended.Durable _ -> {
        commits.add(System.nanoTime() - startNanos);
        lastError = null;
      }
      case Appended.NotWritten(var reason) -> {
        notWritten.increment();
        lastError = reason;
      }
      case Appended.Unknown(var reason) -> {
        unknown.increment();
        lastError = reason;
      }
    }
    return appended;
  }

  boolean hasFinalSnapshot() {
    return hasFinalSnapshot;
  }

  @Override
  public Optional<String> permanentFailure() {
    return log.permanentFailure();
  }

  @Override
  public boolean close(ActorId actor, CounterState state) {
    hasFinalSnapshot |= log.close(actor, state);
    return hasFinalSnapshot;
  }

  @Override
  public void abandon() {
    log.abandon();
  }
}
