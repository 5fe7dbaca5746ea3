package hearsay.rivals;

import java.io.BufferedReader;
import java.io.IOException;
import java.io.InputStreamReader;
import java.io.PrintStream;
import java.lang.management.ManagementFactory;
import java.util.ArrayList;
import java.util.List;
import java.util.Objects;
import java.util.concurrent.Callable;
import java.util.concurrent.ExecutionException;
import java.util.concurrent.Executors;
import java.util.concurrent.Future;
import java.util.concurrent.TimeUnit;
import org.jspecify.annotations.Nullable;

/// The process of one node: does what its input says, line by line, and answers each with a line.
/// Times are of the system's one clock for all processes.
final class NodeMain {
  /// Delays the answer to a sample, so that reporting it takes no CPU from nodes that still work.
  private static final long QUIET_NANOS = TimeUnit.MILLISECONDS.toNanos(3);

  private static final int WARM_UP_PAUSE_MICROS = 500;

  private final Engine engine;
  private final Place place;
  private final PrintStream answers;
  private @Nullable BackgroundWriter writer;

  private NodeMain(Engine engine, Place place, PrintStream answers) {
    this.place = place;
    this.engine = engine;
    this.answers = answers;
  }

  static void main(String[] args) {
    var answers = System.out;
    System.setOut(System.err); // whatever an engine has to say
    try {
      var place = Place.of(List.of(args).subList(1, args.length));
      var node = new NodeMain(Contestant.valueOf(args[0]).start(place), place, answers);
      answers.println("ready");
      node.serve(new BufferedReader(new InputStreamReader(System.in)));
    } catch (Exception e) {
      e.printStackTrace();
    }
    Runtime.getRuntime().halt(0); // an engine's threads would go on
  }

  private void serve(BufferedReader commands) throws Exception {
    for (var line = commands.readLine(); line != null; line = commands.readLine()) {
      var words = line.split(" ");
      var numbers = List.of(words).subList(1, words.length).stream().map(Long::valueOf).toList();
      answers.println(answer(words[0], numbers));
    }
  }

  private long answer(String command, List<Long> numbers) throws Exception {
    return switch (command) {
      case "add" -> add(numbers.get(0), numbers.get(1), numbers.get(2), this::add);
      case "tell" -> add(numbers.get(0), numbers.get(1), numbers.get(2), this::addAndTell);
      case "await" -> await(numbers.get(0), numbers.get(1));
      case "one" -> one(numbers.get(0));
      case "majority" -> majority(numbers.get(0));
      case "warm-visible" -> takeTurns(numbers.get(0), numbers.get(1));
      case "warm-majority" -> repeatMajority(numbers.get(0));
      case "linearizable" -> linearizable(numbers.get(0), numbers.get(1));
      case "warm-read" -> repeatRead(numbers.get(0));
      case "start-writing" -> startWriting();
      case "stop-writing" -> Objects.requireNonNull(writer).stop();
      case "compiled" -> ManagementFactory.getCompilationMXBean().getTotalCompilationTime();
      case "read" -> read();
      default -> throw new IOException("unknown: " + command);
    };
  }

  /// Makes one update and returns when it began.
  private long one(long atNanos) throws Exception {
    sleepUntil(atNanos);
    var started = System.nanoTime();
    engine.add();
    return afterPause(started);
  }

  /// Makes one majority write and returns its duration.
  private long majority(long atNanos) throws Exception {
    sleepUntil(atNanos);
    var started = System.nanoTime();
    engine.addToMajority();
    return afterPause(System.nanoTime() - started);
  }

  /// Makes one linearizable read and returns its duration.
  ///
  /// @throws IOException if the read misses one of the writes that are known to be confirmed
  private long linearizable(long atNanos, long confirmed) throws Exception {
    sleepUntil(atNanos);
    var started = System.nanoTime();
    var value = engine.readLinearizably();
    var nanos = System.nanoTime() - started;
    if (value < confirmed) {
      throw new IOException("stale read: %d after %d confirmed writes".formatted(value, confirmed));
    }
    return afterPause(nanos);
  }

  private long startWriting() {
    writer = new BackgroundWriter(engine);
    return 0;
  }

  /// Makes an update whenever the previous node's update is visible, and returns how many it made.
  /// A burst would be batched, and so would not warm up the code for a single update.
  private long takeTurns(long endNanos, long initialValue) throws Exception {
    for (var count = 0L; ; count++) {
      var turn = initialValue + count * place.size() + place.index();
      Waiting.until(() -> engine.read() == turn || System.nanoTime() - endNanos > 0);
      if (System.nanoTime() - endNanos > 0) {
        return count;
      }
      engine.add();
    }
  }

  /// Pauses between writes. Otherwise, a node whose writes never block would starve the others.
  private long repeatMajority(long endNanos) throws Exception {
    var count = 0L;
    for (; System.nanoTime() - endNanos < 0; count++) {
      engine.addToMajority();
      TimeUnit.MICROSECONDS.sleep(WARM_UP_PAUSE_MICROS);
    }
    return count;
  }

  /// Reads at the pace of [#repeatMajority], and returns 0 because it makes no updates.
  private long repeatRead(long endNanos) throws Exception {
    while (System.nanoTime() - endNanos < 0) {
      engine.readLinearizably();
      TimeUnit.MICROSECONDS.sleep(WARM_UP_PAUSE_MICROS);
    }
    return 0;
  }

  private static long afterPause(long answer) throws InterruptedException {
    TimeUnit.NANOSECONDS.sleep(QUIET_NANOS);
    return answer;
  }

  /// Counts one by one, each when it is due, whatever became of those before; answers when the
  /// first began.
  private long add(long atNanos, long count, long gapNanos, Callable<Boolean> operation)
      throws ExecutionException, InterruptedException {
    sleepUntil(atNanos);
    var started = System.nanoTime();
    try (var callers = Executors.newVirtualThreadPerTaskExecutor()) {
      var calls = new ArrayList<Future<?>>();
      for (var i = 0; i < count; i++) {
        sleepUntil(atNanos + i * gapNanos);
        calls.add(callers.submit(operation));
      }
      for (var call : calls) {
        call.get();
      }
    }
    return started;
  }

  private boolean add() throws Exception {
    engine.add();
    return true;
  }

  /// What was told is acknowledged, even if this process is gone in the next moment.
  private boolean addAndTell() throws Exception {
    engine.add();
    answers.println(NodeProcess.ACKNOWLEDGED);
    return true;
  }

  /// When the node was first seen to show the value.
  private long await(long atNanos, long value) throws InterruptedException {
    sleepUntil(atNanos);
    Waiting.until(() -> engine.read() == value);
    return afterPause(System.nanoTime());
  }

  private long read() throws InterruptedException {
    var value = new long[1];
    Waiting.until(() -> {
      value[0] = engine.read();
      return true;
    });
    return value[0];
  }

  private static void sleepUntil(long atNanos) throws InterruptedException {
    TimeUnit.NANOSECONDS.sleep(atNanos - System.nanoTime());
  }
}
