package hearsay.engine.server;

import java.io.IOException;
import java.io.OutputStream;
import java.nio.charset.StandardCharsets;
import java.time.Duration;
import java.util.ArrayDeque;
import java.util.Arrays;
import java.util.Queue;

/// An output stream whose writes never block, so a paused terminal or full pipe cannot stall a
/// node. When its queue is full, the stream drops writes and reports how many it dropped.
/// Thread-safe.
public final class NonBlockingOutput extends OutputStream {
  /// The maximum number of queued writes, which is enough for several stack traces.
  static final int MAX_WAITING = 1_024;

  private static final Duration CLOSE_TIMEOUT = Duration.ofSeconds(3);

  private final OutputStream delegate;
  private final Queue<byte[]> waiting = new ArrayDeque<>();
  private boolean isWriting;
  private long dropped;

  public NonBlockingOutput(OutputStream delegate) {
    this.delegate = delegate;
    Thread.ofPlatform().daemon().name("hearsay-output").start(this::writeLoop);
  }

  @Override
  public void write(int one) {
    write(new byte[] {(byte) one}, 0, 1);
  }

  @Override
  public synchronized void write(byte[] bytes, int offset, int length) {
    if (waiting.size() >= MAX_WAITING) {
      dropped++;
      return;
    }
    if (dropped > 0) {
      var notice =
          "(%,d lines dropped because the output was not read fast enough)%n".formatted(dropped);
      waiting.add(notice.getBytes(StandardCharsets.UTF_8));
      dropped = 0;
    }
    waiting.add(Arrays.copyOfRange(bytes, offset, offset + length));
    notifyAll();
  }

  /// Waits up to three seconds for the queued output to be written. A timeout cannot be reported,
  /// because the report would go to the same blocked stream.
  @Override
  public synchronized void close() {
    var deadline = System.nanoTime() + CLOSE_TIMEOUT.toNanos();
    try {
      for (var left = CLOSE_TIMEOUT; hasMore() && left.isPositive(); ) {
        wait(left.toMillis() + 1);
        left = Duration.ofNanos(deadline - System.nanoTime());
      }
    } catch (InterruptedException e) {
      Thread.currentThread().interrupt();
    }
  }

  private boolean hasMore() {
    return isWriting || !waiting.isEmpty();
  }

  private void writeLoop() {
    try {
      while (true) {
        writeThrough(next());
      }
    } catch (InterruptedException e) {
      Thread.currentThread().interrupt();
    }
  }

  private void writeThrough(byte[] bytes) {
    try {
      delegate.write(bytes);
      delegate.flush();
    } catch (IOException e) {
      // The reader has closed the pipe.
    }
  }

  private synchronized byte[] next() throws InterruptedException {
    isWriting = false;
    notifyAll();
    while (waiting.isEmpty()) {
      wait();
    }
    isWriting = true;
    return waiting.remove();
  }
}
