package hearsay.cli.support;

import java.io.IOException;
import java.nio.charset.Charset;
import java.nio.charset.StandardCharsets;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.Optional;

/// Detects paths that the locale's charset cannot represent. Under cron, systemd or in a container,
/// the charset may be ASCII. A node with the data directory `übung` would then use `??bung`.
public final class Encoding {
  private static final Path COMMAND_LINE = Path.of("/proc/self/cmdline");
  private static final Path DIRECTORY = Path.of("/proc/self/cwd");
  private static final char LOST = '\ufffd';

  private Encoding() {}

  /// Returns an error message if the arguments or working directory cannot be decoded. Linux only.
  public static Optional<String> problem() {
    var name = System.getProperty("sun.jnu.encoding", "");
    var charset = Charset.forName(name, StandardCharsets.UTF_8);
    try {
      var isLost =
          new String(Files.readAllBytes(COMMAND_LINE), charset).indexOf(LOST) >= 0
              || Files.readSymbolicLink(DIRECTORY).toString().indexOf(LOST) >= 0;
      return isLost ? Optional.of(CommandTexts.get("charset", name)) : Optional.empty();
    } catch (IOException e) {
      return Optional.empty(); // not Linux
    }
  }
}
