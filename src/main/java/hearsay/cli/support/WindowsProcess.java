package hearsay.cli.support;

import static java.lang.foreign.ValueLayout.ADDRESS;
import static java.lang.foreign.ValueLayout.JAVA_INT;
import static java.nio.charset.StandardCharsets.UTF_16LE;

import java.lang.foreign.Arena;
import java.lang.foreign.FunctionDescriptor;
import java.lang.foreign.Linker;
import java.lang.foreign.MemorySegment;
import java.lang.foreign.SymbolLookup;
import java.util.List;
import java.util.stream.IntStream;

/// Facts about this process that Java has no API for. Use it only on Windows.
@SuppressWarnings("restricted") // the launchers enable native access
final class WindowsProcess {
  static final int STANDARD_OUTPUT = -11;
  static final int STANDARD_ERROR = -12;
  private static final int FILE_TYPE_CHAR = 2;

  private WindowsProcess() {}

  /// Returns the words after the program's name, including any JVM options. Unlike the arguments of
  /// `main`, they have not passed through the ANSI code page (JDK-8337506).
  static List<String> arguments() {
    try (var arena = Arena.ofConfined()) {
      var line = call("kernel32", "GetCommandLineW", FunctionDescriptor.of(ADDRESS));
      var count = arena.allocate(JAVA_INT);
      var split = FunctionDescriptor.of(ADDRESS, ADDRESS, ADDRESS);
      var words = (MemorySegment) call("shell32", "CommandLineToArgvW", split, line, count);
      return IntStream.range(1, count.get(JAVA_INT, 0))
          .mapToObj(i -> words.reinterpret(Long.MAX_VALUE).getAtIndex(ADDRESS, i))
          .map(word -> word.reinterpret(Long.MAX_VALUE).getString(0, UTF_16LE))
          .toList();
    }
  }

  /// Whether [#STANDARD_OUTPUT] or [#STANDARD_ERROR] is a console rather than a file or pipe.
  static boolean isConsole(int stream) {
    var handle = call("kernel32", "GetStdHandle", FunctionDescriptor.of(ADDRESS, JAVA_INT), stream);
    var type = call("kernel32", "GetFileType", FunctionDescriptor.of(JAVA_INT, ADDRESS), handle);
    return type.equals(FILE_TYPE_CHAR);
  }

  private static Object call(
      String library, String function, FunctionDescriptor signature, Object... arguments) {
    var address = SymbolLookup.libraryLookup(library, Arena.global()).findOrThrow(function);
    try {
      return Linker.nativeLinker()
          .downcallHandle(address, signature)
          .invokeWithArguments(arguments);
    } catch (Throwable e) {
      throw new IllegalStateException("cannot call " + function, e);
    }
  }
}
