package hearsay.engine.server;

/// Helpers for JVM shutdown hooks, which run on SIGTERM, SIGINT and normal exit.
public final class ShutdownHooks {
  private ShutdownHooks() {}

  /// Returns whether the JVM is shutting down. A flag set by a shutdown hook would be unreliable:
  /// hooks run concurrently, so another hook could read the flag before it is set.
  public static boolean isShuttingDown() {
    try {
      Runtime.getRuntime().removeShutdownHook(Thread.currentThread());
      return false;
    } catch (IllegalStateException ending) {
      return true;
    }
  }

  /// Registers a shutdown hook and returns an action that removes it.
  public static Runnable add(Runnable action) {
    var thread = Thread.ofPlatform().name("hearsay-stop").unstarted(action);
    Runtime.getRuntime().addShutdownHook(thread);
    return () -> {
      try {
        Runtime.getRuntime().removeShutdownHook(thread);
      } catch (IllegalStateException ending) {
        // The hook is already running.
      }
    };
  }
}
