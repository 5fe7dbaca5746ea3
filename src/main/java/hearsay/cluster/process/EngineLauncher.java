package hearsay.cluster.process;

import hearsay.base.file.TextFile;
import hearsay.base.platform.AotCache;
import hearsay.base.platform.Base64Intrinsics;
import java.io.File;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;

/// Builds the command that starts a node of a third-party engine.
///
/// | File in the engine's directory | Purpose |
/// |---|---|
/// | `java.args` | a Java argument file with the JVM options and the main class |
/// | `java.path` | the path of the Java executable; the variable `HEARSAY_JAVA` overrides it |
/// | `lib` | the JAR files of the class path |
/// | `node.aot` | an optional ahead-of-time cache |
/// | `bin/node` | an executable that is started if there is no `java.args` |
final class EngineLauncher {
  private static final int MAX_PATH_BYTES = 1 << 16;

  private EngineLauncher() {}

  static List<String> command(Path home, Map<String, String> environment) throws IOException {
    var arguments = home.resolve("java.args");
    if (!Files.exists(arguments)) {
      return List.of(home.resolve("bin").resolve("node").toString());
    }
    var java = environment.getOrDefault("HEARSAY_JAVA", "");
    var command = new ArrayList<>(List.of(java.isEmpty() ? configuredJava(home) : java));
    command.addAll(AotCache.options(home.resolve("node.aot")));
    command.add(Base64Intrinsics.OFF);
    command.addAll(List.of("-cp", home.resolve("lib") + File.separator + "*", "@" + arguments));
    return List.copyOf(command);
  }

  private static String configuredJava(Path home) throws IOException {
    var file = home.resolve("java.path");
    return Files.exists(file)
        ? TextFile.read(file, MAX_PATH_BYTES).validText().strip()
        : Path.of(System.getProperty("java.home"), "bin", "java").toString();
  }
}
