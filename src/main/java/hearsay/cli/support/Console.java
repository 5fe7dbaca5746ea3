package hearsay.cli.support;

import static java.nio.charset.StandardCharsets.UTF_8;

import hearsay.base.concurrent.ExitAction;
import hearsay.base.platform.OperatingSystem;
import hearsay.engine.server.NonBlockingOutput;
import java.io.FilterOutputStream;
import java.io.PrintStream;
import java.nio.charset.Charset;
import java.util.Set;
import java.util.function.BooleanSupplier;

/// Configures the standard streams. Logging and server output never block, even if the stream is
/// read slowly. A command's result must not be dropped, so printing the result may block.
public final class Console {
  private static final Set<String> SERVERS = Set.of("node", "discovery", "join");

  private Console() {}

  /// Installs the non-blocking streams. Must be called before anything is printed or logged.
  public static void install(String... args) {
    var system = Charset.forName(System.getProperty("native.encoding", ""), UTF_8);
    System.setOut(lossless(System.out, system, () -> isTerminal(WindowsProcess.STANDARD_OUTPUT)));
    System.setErr(
        nonBlocking(lossless(System.err, system, () -> isTerminal(WindowsProcess.STANDARD_ERROR))));
    if (OperatingSystem.WINDOWS.isCurrent() && isColouredByMistake()) {
      System.getProperties().putIfAbsent("picocli.ansi", "false");
    }
    if (isServer(args)) {
      System.setOut(nonBlocking(System.out));
    }
  }

  /// Switches a file or pipe from the system's charset, which may lack the letters of a name, to
  /// UTF-8. A terminal keeps its charset, and so does a stream for which the user chose another.
  static PrintStream lossless(PrintStream stream, Charset system, BooleanSupplier isTerminal) {
    return stream.charset().equals(UTF_8)
            || !stream.charset().equals(system)
            || isTerminal.getAsBoolean()
        ? stream
        : new PrintStream(stream, true, UTF_8);
  }

  @SuppressWarnings("SystemConsoleNull") // since JDK 25 it is null again without a terminal
  private static boolean isTerminal(int windowsStream) {
    return OperatingSystem.WINDOWS.isCurrent()
        ? WindowsProcess.isConsole(windowsStream)
        : System.console() != null;
  }

  /// In Git Bash, picocli takes these variables for a terminal even if the output is a file.
  private static boolean isColouredByMistake() {
    return (System.getenv("TERM") != null || System.getenv("OSTYPE") != null)
        && !isTerminal(WindowsProcess.STANDARD_OUTPUT);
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
            if (!isThatThread.getAsBoolean() || !ExitAction.isShuttingDown()) {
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
