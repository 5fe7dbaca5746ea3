package hearsay.base.platform;

import java.nio.file.Files;
import java.nio.file.Path;
import java.util.List;
import java.util.stream.Stream;

/// The options of a child JVM that starts from an ahead-of-time cache.
public final class AotCache {
  /// Keeps machine code out of a cache, and ignores any that it has. JDK 25 runs such code without
  /// checking that the processor has its instructions (JDK-8388703).
  public static final List<String> ANY_PROCESSOR =
      List.of("-XX:+UnlockDiagnosticVMOptions", "-XX:-AOTAdapterCaching", "-XX:-AOTStubCaching");

  private AotCache() {}

  /// Returns the options that use the cache, or none if the file does not exist.
  public static List<String> options(Path cache) {
    return Files.exists(cache)
        ? Stream.concat(Stream.of("-XX:AOTCache=" + cache), ANY_PROCESSOR.stream()).toList()
        : List.of();
  }
}
