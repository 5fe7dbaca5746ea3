package hearsay.cli.support;

import java.lang.invoke.MethodHandleProxies;
import java.lang.invoke.MethodHandles;
import java.lang.invoke.MethodType;
import java.lang.reflect.InvocationTargetException;
import java.util.HashMap;
import java.util.List;
import java.util.Optional;

/// Replaces the JVM's handlers for the signals that end a process. The JDK offers `sun.misc.Signal`
/// for this. It is called by reflection, because a direct use causes a compiler warning.
final class Signals {
  private static final List<String> NAMES = List.of("TERM", "INT", "HUP");

  private Signals() {}

  /// Makes each signal call `System.exit(0)`. The result restores the previous handlers.
  static Runnable exitWithZero() {
    var handler = exitHandler();
    var previous = new HashMap<String, Object>();
    for (var name : NAMES) {
      handle(name, handler).ifPresent(old -> previous.put(name, old));
    }
    return () -> previous.forEach(Signals::handle);
  }

  private static Object exitHandler() {
    try {
      var type = MethodType.methodType(void.class, int.class);
      var exit = MethodHandles.lookup().findStatic(System.class, "exit", type);
      return MethodHandleProxies.asInterfaceInstance(
          Class.forName("sun.misc.SignalHandler"),
          MethodHandles.dropArguments(MethodHandles.insertArguments(exit, 0, 0), 0, Object.class));
    } catch (ReflectiveOperationException e) {
      throw new IllegalStateException(e);
    }
  }

  /// Returns the previous handler, or nothing if the signal is unavailable (SIGHUP on Windows).
  private static Optional<Object> handle(String name, Object handler) {
    try {
      var signal = Class.forName("sun.misc.Signal");
      return Optional.ofNullable(
          signal
              .getMethod("handle", signal, Class.forName("sun.misc.SignalHandler"))
              .invoke(null, signal.getConstructor(String.class).newInstance(name), handler));
    } catch (InvocationTargetException _) {
      return Optional.empty();
    } catch (ReflectiveOperationException e) {
      throw new IllegalStateException(e);
    }
  }
}
