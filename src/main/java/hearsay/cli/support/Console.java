package hearsay.cli.support;

import hearsay.engine.server.NonBlockingOutput;
import hearsay.engine.server.ShutdownHooks;
import java.io.FilterOutputStream;
import java.io.PrintStream;
import java.util.Set;
import java.util.function.BooleanSupplier;

/// Configures the standard streams. Logging and server output never block, even if the stream is
/// read slowly. A command's result must not be dropped, so printing the result may block.
public final class Console {
  private static final Set<String> SERVERS = Set.of("node", "discovery", "join");

  private Console() {}

  /// Installs the non-blocking streams. Must be called before anything is printed or logged.
  public static void install(String... args) {
    System.setErr(nonBlocking(System.err));
    if (isServer(args)) {
      System.setOut(nonBlocking(System.out));
    }
  }

  static boolean isServer(String... args) {
    int command = 0;
    if (args.length > 0 && LanguageArgument.matches(args[0])) {
      command = args[0].equals(LanguageArgument.NAME) ? 2 : 1;
    }
    return args.length > command && SERVERS.contains(args[command]);
  }

  /// During shutdown, suppresses error output from any thread on which `isThatThread` returns true.
  /// Otherwise JavaFX would print drawing errors after stopping its own renderer.
  public static void muteDuringShutdown(BooleanSupplier isThatThread) {
    var original = System.err;
    var filter =
        new FilterOutputStream(original) {
          @Override
          public void write(byte[] bytes, int from, int count) {
            if (!isThatThread.getAsBoolean() || !ShutdownHooks.isShuttingDown()) {
              original.write(bytes, from, count);
            }
          }
        };
    System.setErr(new PrintStream(filter, true, original.charset()));
  }

  /// Waits briefly for pending output, then closes standard output and standard error.
  public static void finish() {
    System.out.close();
    System.err.close();
  }

  private static PrintStream nonBlocking(PrintStream slow) {
    return new PrintStream(new NonBlockingOutput(slow), true, slow.charset());
  }
}
