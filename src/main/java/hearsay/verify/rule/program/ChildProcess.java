package hearsay.verify.rule.program;

import static java.nio.charset.StandardCharsets.UTF_8;

import hearsay.base.concurrent.SerialExecutor;
import hearsay.base.platform.OperatingSystem;
import java.io.ByteArrayOutputStream;
import java.io.IOException;
import java.time.Duration;
import java.util.Set;
import java.util.concurrent.ArrayBlockingQueue;
import java.util.concurrent.BlockingQueue;
import java.util.concurrent.ConcurrentHashMap;
import java.util.concurrent.TimeUnit;
import java.util.concurrent.atomic.AtomicLong;
import java.util.stream.Stream;

/// A process that exchanges lines of UTF-8 text. Threads of its own serve the three pipes, so the
/// process cannot block a caller for longer than the caller allows. Closing it, or shutting down
/// the JVM, kills it with all its descendants.
final class ChildProcess implements AutoCloseable {
  static final int MAX_LINE_BYTES = 1 << 20;

  private static final int MAX_QUEUED_LINES = 256;
  private static final int MAX_ERROR_CHARACTERS = 16_384;
  private static final Duration TICK = Duration.ofMillis(200);

  /// How long a process that is ending gets to clean up, and to deliver its last output.
  private static final Duration GRACE = Duration.ofSeconds(2);

  private static final Set<ChildProcess> OPEN = ConcurrentHashMap.newKeySet();

  static {
    Runtime.getRuntime()
        .addShutdownHook(new Thread(() -> OPEN.forEach(ChildProcess::close), "hearsay-rule-exit"));
  }

  sealed interface Output {}

  record Line(String text) implements Output {}

  enum NoLine implements Output {
    /// The process ended, or closed its output.
    ENDED,
    SILENT,
    TOO_LONG,
    /// This side closed the process.
    CLOSED
  }

  private final Process process;
  private final SerialExecutor writer = new SerialExecutor("hearsay-rule-input");
  private final BlockingQueue<Output> lines = new ArrayBlockingQueue<>(MAX_QUEUED_LINES);
  private final Thread reader;
  private final Thread errorReader;
  private volatile String errors = "";
  private volatile boolean isClosed;

  /// Whether the system reports the processor time of a child. macOS does not.
  private final boolean isTimed;

  /// The time that [#next] has spent waiting.
  private final AtomicLong waitedNanos = new AtomicLong();

  ChildProcess(ProcessBuilder builder) throws IOException {
    process = builder.start();
    isTimed = !OperatingSystem.MAC.isCurrent();
    OPEN.add(this);
    reader = Thread.ofPlatform().daemon().name("hearsay-rule-output").start(this::readLines);
    errorReader = Thread.ofPlatform().daemon().name("hearsay-rule-errors").start(this::readErrors);
  }

  /// Queues bytes for the process. A failed write is ignored, because [#next] reports its cause.
  synchronized void send(byte[] bytes) {
    if (!isClosed) {
      var _ =
          writer.submit(() -> {
            process.getOutputStream().write(bytes);
            process.getOutputStream().flush();
            return bytes.length;
          });
    }
  }

  /// Waits for the next line. The limit is on processor time, so a busy machine does not use it up.
  /// A process that uses none may wait twice as long.
  Output next(Duration limit) throws InterruptedException {
    var spent = Duration.ZERO;
    var afterExit = Duration.ZERO;
    Duration used = null;
    while (spent.compareTo(limit) < 0) {
      long startNanos = System.nanoTime();
      var output = lines.poll(TICK.toMillis(), TimeUnit.MILLISECONDS);
      // A pause of this process or of the machine costs only one tick.
      waitedNanos.addAndGet(Math.min(System.nanoTime() - startNanos, TICK.toNanos()));
      if (isClosed) {
        return NoLine.CLOSED;
      }
      if (output != null) {
        return output;
      }
      // A process that the child left behind can keep the pipe open.
      afterExit = process.isAlive() ? afterExit : afterExit.plus(TICK);
      if (afterExit.compareTo(GRACE) > 0) {
        return NoLine.ENDED;
      }
      var before = used;
      used = reportedTime();
      boolean hasComputed = before != null && used.compareTo(before) > 0;
      spent = spent.plus(hasComputed ? used.minus(before) : TICK.dividedBy(2));
    }
    return NoLine.SILENT;
  }

  boolean isAlive() {
    return !isClosed && process.isAlive();
  }

  /// Returns the exit code after [NoLine#ENDED], or -1 if the process only closed its output.
  int exitCode() throws InterruptedException {
    return process.waitFor(GRACE) ? process.exitValue() : -1;
  }

  /// Returns the end of the process's standard error, after [NoLine#ENDED].
  String errors() throws InterruptedException {
    errorReader.join(GRACE);
    return errors;
  }

  /// Kills the process and its descendants, and waits briefly until the process has gone.
  @Override
  public void close() {
    synchronized (this) {
      isClosed = true;
      writer.close();
    }
    lines.offer(NoLine.CLOSED);
    reader.interrupt();
    // Handles are used because Process.destroy also closes the pipes, which can block.
    var descendants = process.descendants().toList();
    descendants.forEach(ProcessHandle::destroyForcibly);
    process.toHandle().destroy();
    boolean wasInterrupted = Thread.interrupted();
    try {
      process.waitFor(GRACE);
    } catch (InterruptedException _) {
      wasInterrupted = true;
    }
    process.toHandle().destroyForcibly();
    OPEN.remove(this);
    if (wasInterrupted) {
      Thread.currentThread().interrupt();
    }
  }

  /// Returns the processor time of the process and its descendants, as far as they are alive. Where
  /// the system does not report it, the time spent waiting for the process stands in.
  Duration processorTime() {
    return isTimed ? reportedTime() : Duration.ofNanos(waitedNanos.get());
  }

  private Duration reportedTime() {
    return Stream.concat(Stream.of(process.toHandle()), process.descendants())
        .flatMap(handle -> handle.info().totalCpuDuration().stream())
        .reduce(Duration.ZERO, Duration::plus);
  }

  private void readLines() {
    try {
      lines.put(queueLines());
    } catch (InterruptedException _) {
      // Closed: nobody wants the rest.
    }
  }

  private NoLine queueLines() throws InterruptedException {
    var line = new ByteArrayOutputStream();
    var chunk = new byte[1 << 16];
    try (var in = process.getInputStream()) {
      for (int length = in.read(chunk); length >= 0; length = in.read(chunk)) {
        int start = 0;
        for (int i = 0; i < length; i++) {
          if (chunk[i] == '\n') {
            line.write(chunk, start, i - start);
            lines.put(new Line(line.toString(UTF_8).strip()));
            line.reset();
            start = i + 1;
          }
        }
        line.write(chunk, start, length - start);
        if (line.size() > MAX_LINE_BYTES) {
          return NoLine.TOO_LONG;
        }
      }
    } catch (IOException _) {
      // A broken pipe ends the output too.
    }
    return NoLine.ENDED;
  }

  private void readErrors() {
    var chunk = new char[MAX_ERROR_CHARACTERS];
    var tail = new StringBuilder();
    try (var in = process.errorReader(UTF_8)) {
      for (int length = in.read(chunk); length >= 0; length = in.read(chunk)) {
        tail.append(chunk, 0, length).delete(0, Math.max(0, tail.length() - chunk.length));
        errors = tail.toString();
      }
    } catch (IOException _) {
      // What has been read is all there is.
    }
  }
}
