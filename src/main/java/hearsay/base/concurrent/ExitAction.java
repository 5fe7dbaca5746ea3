package hearsay.base.concurrent;

/// An action that runs once: on [#close], or earlier if the user stops the program.
public final class ExitAction implements AutoCloseable {
  private final Runnable action;
  private final Thread hook;

  public ExitAction(Runnable action) {
    this.action = action;
    hook = new Thread(action, "hearsay-exit");
    Runtime.getRuntime().addShutdownHook(hook);
  }

  @Override
  public void close() {
    boolean isPending;
    try {
      isPending = Runtime.getRuntime().removeShutdownHook(hook);
    } catch (IllegalStateException _) {
      return; // the program is stopping, so the hook runs it
    }
    if (isPending) {
      action.run();
    }
  }
}
