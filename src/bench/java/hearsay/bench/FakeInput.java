package hearsay.bench;

import static java.lang.foreign.ValueLayout.ADDRESS;
import static java.lang.foreign.ValueLayout.JAVA_BYTE;
import static java.lang.foreign.ValueLayout.JAVA_INT;
import static java.lang.foreign.ValueLayout.JAVA_LONG;

import java.awt.Point;
import java.io.IOException;
import java.lang.foreign.Arena;
import java.lang.foreign.FunctionDescriptor;
import java.lang.foreign.Linker;
import java.lang.foreign.MemoryLayout;
import java.lang.foreign.MemorySegment;
import java.lang.foreign.SymbolLookup;
import java.lang.invoke.MethodHandle;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.stream.Stream;

/// The keyboard and pointer of an X server, through its XTEST extension. `java.awt.Robot` cannot
/// reach a server that was started after this process. Confined to one thread.
@SuppressWarnings("restricted")
final class FakeInput implements AutoCloseable {
  private static final int LEFT_BUTTON = 1;
  private static final int REVERT_TO_PARENT = 2;
  private static final long NOW = 0;

  private final Arena arena = Arena.ofAuto();
  private final Map<String, MethodHandle> functions = new HashMap<>();
  private final SymbolLookup libraries;
  private final MemorySegment display;

  FakeInput(String displayName) throws IOException {
    try {
      libraries =
          SymbolLookup.libraryLookup("libX11.so.6", Arena.global())
              .or(SymbolLookup.libraryLookup("libXtst.so.6", Arena.global()));
    } catch (IllegalArgumentException missing) {
      throw new IOException(missing.getMessage(), missing);
    }
    display = (MemorySegment) call(ADDRESS, "XOpenDisplay", arena.allocateFrom(displayName));
    if (display.address() == 0) {
      throw new IOException("cannot open the display " + displayName);
    }
  }

  /// Presses keys together and releases them, such as `Control_L+k`, by their X keysyms.
  void press(String keys) {
    List<Integer> codes = Stream.of(keys.split("\\+", -1)).map(this::code).toList();
    codes.forEach(code -> call(JAVA_INT, "XTestFakeKeyEvent", display, code, 1, NOW));
    codes.reversed().forEach(code -> call(JAVA_INT, "XTestFakeKeyEvent", display, code, 0, NOW));
    flush();
  }

  /// Types small letters and spaces.
  void type(String text) {
    text.chars().forEach(it -> press(it == ' ' ? "space" : Character.toString(it)));
  }

  private int code(String key) {
    var symbol = call(JAVA_LONG, "XStringToKeysym", arena.allocateFrom(key));
    return Byte.toUnsignedInt((Byte) call(JAVA_BYTE, "XKeysymToKeycode", display, symbol));
  }

  void moveTo(Point point) {
    call(JAVA_INT, "XTestFakeMotionEvent", display, 0, point.x, point.y, NOW);
    flush();
  }

  void click() {
    call(JAVA_INT, "XTestFakeButtonEvent", display, LEFT_BUTTON, 1, NOW);
    call(JAVA_INT, "XTestFakeButtonEvent", display, LEFT_BUTTON, 0, NOW);
    flush();
  }

  /// Gives the keyboard to the window at a point, as a window manager would.
  void focusAt(Point point) {
    var root = call(JAVA_LONG, "XDefaultRootWindow", display);
    var unused = arena.allocate(JAVA_INT);
    var child = arena.allocate(JAVA_LONG);
    call(
        JAVA_INT,
        "XTranslateCoordinates",
        display,
        root,
        root,
        point.x,
        point.y,
        unused,
        unused,
        child);
    long window = child.get(JAVA_LONG, 0);
    if (window != 0) {
      call(JAVA_INT, "XSetInputFocus", display, window, REVERT_TO_PARENT, NOW);
      flush();
    }
  }

  private void flush() {
    call(JAVA_INT, "XFlush", display);
  }

  /// Calls a C function, whose parameters have the types of the arguments.
  private Object call(MemoryLayout result, String name, Object... arguments) {
    var function =
        functions.computeIfAbsent(
            name,
            _ -> {
              var parameters =
                  Stream.of(arguments).map(FakeInput::layout).toArray(MemoryLayout[]::new);
              return Linker.nativeLinker()
                  .downcallHandle(
                      libraries.findOrThrow(name), FunctionDescriptor.of(result, parameters));
            });
    try {
      return function.invokeWithArguments(arguments);
    } catch (Throwable failure) {
      throw new IllegalStateException(name + " failed", failure);
    }
  }

  private static MemoryLayout layout(Object argument) {
    return switch (argument) {
      case Integer _ -> JAVA_INT;
      case Long _ -> JAVA_LONG;
      default -> ADDRESS;
    };
  }

  @Override
  public void close() {
    call(JAVA_INT, "XCloseDisplay", display);
  }
}
