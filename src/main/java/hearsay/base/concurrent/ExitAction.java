package hearsay.base.concurrent;

/// An action that runs once: on [#close], or earlier on SIGTERM, SIGINT or normal exit.
public final class ExitAction implements AutoCloseable {
  private final Runnable action;
  private final Thread hook;

  public ExitAction(Runnable action) {
    this.action = action;
    hook = new Thread(action, "hearsay-exit");
    Runtime.getRuntime().addShutdownHook(hook);
  }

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

  /// Withdraws the action. Returns false if it is already withdrawn, or the program is stopping and
  /// therefore runs it.
  public boolean cancel() {
    try {
      return Runtime.getRuntime().removeShutdownHook(hook);
    } catch (IllegalStateException _) {
      return false;
    }
  }

  @Override
  public void close() {
    if (cancel()) {
      action.run();
    }
  }
}
