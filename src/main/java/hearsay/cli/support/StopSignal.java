package hearsay.cli.support;

import hearsay.engine.server.ShutdownHooks;
import java.util.function.IntSupplier;

/// Installs shutdown hooks that handle SIGTERM and Ctrl-C. Each method returns a `Runnable` that
/// removes the hook. A command must run that `Runnable` if it ends without receiving a signal.
public final class StopSignal {
  private StopSignal() {}

  /// Runs `end` on shutdown and uses its result as the exit code. Without this hook, the exit code
  /// after SIGTERM would be 143.
  public static Runnable exitWith(IntSupplier end) {
    return ShutdownHooks.add(
        () -> {
          var exitCode = end.getAsInt();
          Console.finish();
          Runtime.getRuntime().halt(exitCode);
        });
  }

  /// On shutdown, runs a final action and keeps the signal's exit code, such as 130 for Ctrl-C.
  public static Runnable onInterrupt(Runnable action) {
    return ShutdownHooks.add(
        () -> {
          action.run();
          Console.finish();
        });
  }
}
