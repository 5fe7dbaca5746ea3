package hearsay.base.platform;

/// The operating systems whose conventions differ. Code that depends on one takes it as a parameter
/// or calls [#current()] on each use, so that tests can switch it.
public enum OperatingSystem {
  /// Linux or any other Unix system except macOS.
  LINUX,
  MAC,
  WINDOWS;

  private static final OperatingSystem ACTUAL = named(System.getProperty("os.name", ""));
  private static final ScopedValue<OperatingSystem> SIMULATED = ScopedValue.newInstance();

  public static OperatingSystem current() {
    return SIMULATED.orElse(ACTUAL);
  }

  /// Returns the system for a value of the `os.name` property.
  public static OperatingSystem named(String name) {
    if (name.startsWith("Windows")) {
      return WINDOWS;
    }
    return name.startsWith("Mac") ? MAC : LINUX;
  }

  public boolean isCurrent() {
    return this == current();
  }

  /// Runs an action during which [#current()] returns this system on the calling thread.
  public void simulate(Runnable action) {
    ScopedValue.where(SIMULATED, this).run(action);
  }
}
