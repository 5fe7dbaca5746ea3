package hearsay.cluster.process;

import com.fasterxml.jackson.annotation.JacksonAnnotation;
import java.io.File;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.stream.Collectors;
import java.util.stream.Stream;
import org.slf4j.Logger;
import tools.jackson.core.TokenStreamFactory;
import tools.jackson.databind.json.JsonMapper;

/// An engine as others would bring one, of [TinyEngineNode]s.
public final class TinyEngine {
  private static final String SAID =
      """
      {"name":"Tiny 1", "cuts":"a cut refuses to listen", "tunings":
        [{"key":"mood", "words":"in mood", "values":["calm","wild"], "fastest":"wild"}]}
      """;

  private TinyEngine() {}

  /// Installs it there.
  public static EngineHome in(Path directory) throws IOException {
    var launcher = directory.resolve("bin").resolve("node");
    Files.createDirectories(launcher.getParent());
    Files.writeString(
        launcher,
        "#!/bin/sh\nexec '%s/bin/java' -XX:TieredStopAtLevel=1 -XX:+UseSerialGC -cp '%s' %s \"$@\"\n"
            .formatted(
                System.getProperty("java.home"), classPath(), TinyEngineNode.class.getName()));
    if (!launcher.toFile().setExecutable(true)) {
      throw new IOException("can't make it a program: " + launcher);
    }
    Files.writeString(directory.resolve("engine.json"), SAID);
    return EngineHome.find("tiny", directory);
  }

  /// Wherever the tests have their classes from.
  private static String classPath() {
    return Stream.of(
            TinyEngineNode.class,
            EngineHome.class,
            JsonMapper.class,
            TokenStreamFactory.class,
            JacksonAnnotation.class,
            Logger.class)
        .map(type -> type.getProtectionDomain().getCodeSource().getLocation().getPath())
        .collect(Collectors.joining(File.pathSeparator));
  }
}
