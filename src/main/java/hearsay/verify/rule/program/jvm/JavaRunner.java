package hearsay.verify.rule.program.jvm;

import static java.nio.charset.StandardCharsets.UTF_8;

import java.io.BufferedOutputStream;
import java.io.BufferedReader;
import java.io.IOException;
import java.io.InputStream;
import java.io.InputStreamReader;
import java.io.OutputStream;
import java.io.PrintStream;
import java.lang.management.ManagementFactory;
import java.lang.reflect.InvocationTargetException;
import java.time.Duration;
import java.util.HashMap;
import java.util.Map;
import org.jspecify.annotations.Nullable;

/// The rule protocol for a Java file. Before the protocol starts, the runner reads one line with
/// the rule's source, compiles it and announces itself.
public final class JavaRunner {
  private static final Duration TICK = Duration.ofMillis(100);

  /// A call may wait this many times as long as it may compute.
  private static final int WAIT_FACTOR = 10;

  private static final int RESERVE_BYTES = 1 << 22;

  private final BufferedReader requests;
  private final PrintStream replies;
  private final Runnable halt;

  /// The number of the request that is being answered, or 0.
  private volatile long current;

  /// Memory with which to report an [OutOfMemoryError].
  @SuppressWarnings("UnusedVariable")
  private byte @Nullable [] reserve = new byte[RESERVE_BYTES];

  /// Creates a runner, which calls `halt` to end the JVM when a call has run out of time.
  public JavaRunner(InputStream in, OutputStream out, Runnable halt) {
    requests = new BufferedReader(new InputStreamReader(in, UTF_8));
    replies = new PrintStream(new BufferedOutputStream(out, 1 << 16), false, UTF_8);
    this.halt = halt;
  }

  /// Answers requests until the input ends.
  public void run() throws IOException {
    var settings = JsonLines.read(requests.readLine());
    var ready = "\nhearsay-ready Java " + System.getProperty("java.version");
    JavaRule rule;
    try {
      rule = new JavaRule(new RuleLoader(Compilation.compile(settings)));
    } catch (Mistake mistake) {
      send(ready + "\n" + JsonLines.write(mistake.reply()));
      replies.flush();
      return;
    }
    send(ready);
    replies.flush();
    var caller = Thread.currentThread();
    var limit = Duration.ofMillis((long) (Double.parseDouble(settings.get("seconds")) * 1000));
    Thread.ofPlatform().daemon().start(() -> watch(caller, limit, rule));
    long count = 0;
    for (var line = requests.readLine(); line != null; line = requests.readLine()) {
      current = ++count;
      var reply = answer(rule, line);
      current = 0;
      send(JsonLines.write(reply));
      if (!requests.ready()) {
        replies.flush();
      }
    }
  }

  private void send(String line) {
    replies.writeBytes((line + "\n").getBytes(UTF_8));
  }

  private Map<String, Object> answer(JavaRule rule, String request) {
    try {
      return rule.answer(JsonLines.read(request));
    } catch (Throwable thrown) {
      reserve = null;
      var error = unwrapped(thrown);
      var mistake =
          switch (error) {
            case Mistake it -> it;
            case OutOfMemoryError _ -> new Mistake("memory");
            default -> new Mistake("exception", describe(error));
          };
      return placed(mistake, error.getStackTrace(), rule);
    }
  }

  private static Throwable unwrapped(Throwable thrown) {
    boolean isWrapper =
        thrown instanceof InvocationTargetException
            || thrown instanceof ExceptionInInitializerError;
    return isWrapper && thrown.getCause() != null ? unwrapped(thrown.getCause()) : thrown;
  }

  private static String describe(Throwable error) {
    var name = error.getClass().getSimpleName();
    var message = error.getMessage();
    return message == null
        ? name
        : name + ": " + message.replaceAll("\\bjava\\.(lang|util)\\.(?=[A-Z])", "");
  }

  /// Blames the innermost of the rule's frames or, if there is none, the method's first line. If
  /// that frame called a helper file, the reply names the place there as well.
  private static Map<String, Object> placed(
      Mistake mistake, StackTraceElement[] frames, JavaRule rule) {
    var reply = new HashMap<>(rule.place());
    reply.putAll(mistake.reply());
    for (var frame : frames) {
      if (!RuleLoader.NAME.equals(frame.getClassLoaderName()) || frame.getFileName() == null) {
        continue;
      }
      var method = frame.getMethodName().replaceFirst("^lambda\\$(.*)\\$\\d+$", "$1");
      if (frame.getFileName().equals(Compilation.RULE_FILE)) {
        reply.putAll(Map.of("line", frame.getLineNumber(), "function", method));
        break;
      }
      reply.putIfAbsent("helperFile", frame.getFileName());
      reply.putIfAbsent("helperLine", frame.getLineNumber());
      reply.putIfAbsent("helperFunction", method);
    }
    return reply;
  }

  /// Ends a call that runs too long. It counts the caller's processor time, so neither a busy
  /// machine nor the garbage collector does any harm.
  private void watch(Thread caller, Duration limit, JavaRule rule) {
    long watched = 0;
    long ticks = 0;
    long startNanos = 0;
    while (sleep()) {
      replies.flush();
      if (current == 0 || current != watched) {
        watched = current;
        ticks = 0;
        continue;
      }
      long usedNanos = ManagementFactory.getThreadMXBean().getThreadCpuTime(caller.threadId());
      startNanos = ticks++ == 0 ? usedNanos : startNanos;
      if (Math.max(usedNanos - startNanos, ticks * TICK.toNanos() / WAIT_FACTOR)
          >= limit.toNanos()) {
        send(JsonLines.write(placed(new Mistake("timeout"), caller.getStackTrace(), rule)));
        replies.flush();
        halt.run();
      }
    }
  }

  private static boolean sleep() {
    try {
      Thread.sleep(TICK);
      return true;
    } catch (InterruptedException _) {
      return false;
    }
  }
}
