package hearsay.cluster.process;

import java.io.File;
import java.io.IOException;
import java.net.URI;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.stream.Collectors;
import java.util.stream.Stream;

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
    Files.createDirectories(directory);
    Files.writeString(
        directory.resolve("java.args"),
        "-XX:TieredStopAtLevel=1 -XX:+UseSerialGC -cp \"%s\" %s"
            .formatted(classPath().replace('\\', '/'), TinyEngineNode.class.getName()));
    Files.writeString(directory.resolve("engine.json"), SAID);
    return EngineHome.find("tiny", directory);
  }

  /// Wherever the tests have their classes from.
  private static String classPath() {
    var classes = TinyEngineNode.class.getProtectionDomain().getCodeSource().getLocation();
    return Stream.concat(
            Stream.of(Path.of(URI.create(classes.toString())).toString()),
            Stream.of("jdk.module.path", "java.class.path")
                .flatMap(key -> Stream.ofNullable(System.getProperty(key))))
        .collect(Collectors.joining(File.pathSeparator));
  }
}
