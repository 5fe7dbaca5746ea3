package hearsay.engine.net.transport.socket;

import java.io.IOException;
import java.io.UncheckedIOException;
import java.nio.ByteBuffer;
import java.nio.channels.CancelledKeyException;
import java.nio.channels.ClosedChannelException;
import java.nio.channels.SelectionKey;
import java.nio.channels.Selector;
import java.nio.channels.SocketChannel;
import java.util.Queue;
import java.util.Set;
import java.util.concurrent.ConcurrentHashMap;
import java.util.concurrent.ConcurrentLinkedQueue;

/// An NIO selector thread that serves the sockets of many nodes, so callbacks must not block.
/// Compared with a thread per connection, a shared selector halves the latency of a broadcast to
/// nine peers in one process (measured on two cores).
public final class SelectorLoop {
  /// The buffer size, enough to hold a maximum-size TLS record and its decrypted content together.
  public static final int BUFFER_BYTES = 64 * 1024;

  /// The interval between timeout checks for partial reads and writes.
  private static final long CHECK_MILLIS = 250;

  /// The maximum number of ready sockets that the JDK returns from one select.
  private static final int MAX_READY = 1_024;

  /// The selector counts as lagging when one pass over the ready sockets takes longer than this.
  private static final long LATE_NANOS = 100_000_000;

  private final Thread thread;
  private final Selector selector;
  private final ByteBuffer buffer = ByteBuffer.allocate(BUFFER_BYTES);
  private final Set<Handler> unfinished = ConcurrentHashMap.newKeySet();

  /// Pending close notifications, at most one per connection.
  private final Queue<Runnable> tasks = new ConcurrentLinkedQueue<>();

  private final Queue<Runnable> afterRoundTasks = new ConcurrentLinkedQueue<>();

  /// The start time of the current pass over the ready sockets, or 0 while the selector is idle.
  private volatile long roundBegunNanos;

  /// The time until which the selector counts as lagging. It is the end time of the last slow pass
  /// plus the duration of that pass.
  private volatile long lateUntilNanos = System.nanoTime();

  /// Callbacks for one socket, all invoked on the selector thread.
  public interface Handler {
    /// Called when input arrives or the stream ends. `buffer` is empty, array-backed scratch space.
    void readable(ByteBuffer buffer);

    void writable();

    /// Called periodically while a read or write is incomplete.
    void checkTimeout(long nowNanos);
  }

  SelectorLoop(int index) {
    try {
      selector = Selector.open();
    } catch (IOException e) {
      throw new UncheckedIOException("cannot open a selector", e);
    }
    thread = Thread.ofPlatform().daemon().name("hearsay-sockets-" + index).unstarted(this::run);
    thread.start();
  }

  /// Runs the task after all currently pending input has been read.
  void afterRound(Runnable task) {
    afterRoundTasks.add(task);
    selector.wakeup();
  }

  boolean isLagging(long nowNanos) {
    var begunNanos = roundBegunNanos;
    return nowNanos - lateUntilNanos < 0 || (begunNanos != 0 && nowNanos - begunNanos > LATE_NANOS);
  }

  private void beginRound() {
    if (roundBegunNanos == 0) {
      roundBegunNanos = System.nanoTime();
    }
  }

  private void endRound() {
    var nowNanos = System.nanoTime();
    var begunNanos = roundBegunNanos;
    if (begunNanos != 0 && nowNanos - begunNanos > LATE_NANOS) {
      lateUntilNanos = 2 * nowNanos - begunNanos;
    }
    roundBegunNanos = 0;
  }

  /// Registers a non-blocking channel. To unregister the channel, close it and call [#release].
  public SelectionKey register(SocketChannel channel, Handler handler)
      throws ClosedChannelException {
    var key = channel.register(selector, SelectionKey.OP_READ, handler);
    selector.wakeup();
    return key;
  }

  /// Requests one [Handler#writable] callback and enables timeout checks until that callback.
  public void awaitWritable(SelectionKey key, Handler handler) {
    unfinished.add(handler);
    key.interestOpsOr(SelectionKey.OP_WRITE);
    selector.wakeup();
  }

  /// Starts timeout checks. Must be called on the selector thread.
  public void beginChecks(Handler handler) {
    unfinished.add(handler);
  }

  public void endChecks(Handler handler) {
    unfinished.remove(handler);
  }

  /// Wakes the selector to deregister a closed channel, which frees its file descriptor.
  public void release(Handler handler) {
    unfinished.remove(handler);
    selector.wakeup();
  }

  public void execute(Runnable task) {
    tasks.add(task);
    selector.wakeup();
  }

  boolean isOwnThread() {
    return Thread.currentThread() == thread;
  }

  private void run() {
    var ready = 0;
    while (true) {
      try {
        // After a full batch there may be no more input, and blocking would leave the pass open.
        ready =
            ready >= MAX_READY
                ? selector.selectNow(this::ready)
                : selector.select(this::ready, unfinished.isEmpty() ? 0 : CHECK_MILLIS);
        runAll(tasks);
        var nowNanos = System.nanoTime();
        unfinished.forEach(handler -> runGuarded(() -> handler.checkTimeout(nowNanos)));
        if (ready < MAX_READY) {
          endRound();
          runAll(afterRoundTasks);
          endRound(); // the tasks began a new pass, and idle time must not count as lag
        }
      } catch (Throwable e) {
        report(e);
      }
    }
  }

  private void ready(SelectionKey key) {
    beginRound();
    try {
      handle(key);
    } catch (CancelledKeyException e) {
      // Another thread has just closed the channel and will report it.
    } catch (Throwable e) {
      report(e);
    }
  }

  private void handle(SelectionKey key) {
    var handler = (Handler) key.attachment();
    if (key.isWritable()) {
      key.interestOpsAnd(~SelectionKey.OP_WRITE);
      unfinished.remove(handler);
      handler.writable();
    }
    if (key.isReadable()) {
      handler.readable(buffer.clear());
    }
  }

  private void runAll(Queue<Runnable> queue) {
    for (var task = queue.poll(); task != null; task = queue.poll()) {
      runGuarded(task);
    }
  }

  private void runGuarded(Runnable event) {
    beginRound();
    try {
      event.run();
    } catch (Throwable e) {
      report(e);
    }
  }

  /// Reports any failure, even an out-of-memory error. The loop keeps serving other connections.
  private void report(Throwable e) {
    try {
      thread.getUncaughtExceptionHandler().uncaughtException(thread, e);
    } catch (Throwable unreportable) {
      // Reporting can run out of memory too.
    }
  }
}
