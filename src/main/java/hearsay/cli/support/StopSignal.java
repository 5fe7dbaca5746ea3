package hearsay.cli.support;

import hearsay.base.concurrent.ExitAction;
import java.util.function.IntSupplier;
import org.slf4j.LoggerFactory;

/// Installs shutdown hooks that handle SIGTERM and Ctrl-C. Each method returns a `Runnable` that
/// removes the hook. A command must run that `Runnable` if it ends without receiving a signal.
public final class StopSignal {
  private StopSignal() {}

  /// Runs `end` on shutdown and uses its result as the exit code. Without this, the exit code after
  /// SIGTERM would be 143.
  ///
  /// A hook can change the exit code only by halting the JVM, which cuts off the other hooks, such
  /// as those that delete temporary files. So a signal exits with 0, and only a failure halts.
  public static Runnable exitWith(IntSupplier end) {
    var hook = new ExitAction(() -> haltUnlessClean(end));
    var restoreSignals = Signals.exitWithZero();
    return () -> {
      restoreSignals.run();
      hook.cancel();
    };
  }

  /// On shutdown, runs a final action and keeps the signal's exit code, such as 130 for Ctrl-C.
  public static Runnable onInterrupt(Runnable action) {
    var hook =
        new ExitAction(() -> {
          action.run();
          Console.finish();
        });
    return hook::cancel;
  }

  private static void haltUnlessClean(IntSupplier end) {
    int exitCode;
    try {
      exitCode = end.getAsInt();
    } catch (RuntimeException e) {
      LoggerFactory.getLogger(StopSignal.class).error("Could not stop cleanly", e);
      exitCode = 1;
    }
    Console.finish();
    if (exitCode != 0) {
      Runtime.getRuntime().halt(exitCode);
    }
  }
}
