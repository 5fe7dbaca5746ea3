package hearsay.cli.verify;

import hearsay.cli.option.OutputPath;
import hearsay.cli.support.ConsoleWriter;
import hearsay.engine.net.transport.SystemClock;
import hearsay.engine.wal.WriteAheadLog;
import hearsay.verify.maelstrom.MaelstromNode;
import hearsay.verify.maelstrom.MaelstromSettings;
import hearsay.verify.maelstrom.MaelstromStorage;
import java.io.BufferedReader;
import java.io.IOException;
import java.io.InputStreamReader;
import java.nio.charset.StandardCharsets;
import java.nio.file.Path;
import java.security.SecureRandom;
import java.time.Duration;
import java.util.concurrent.Callable;
import org.jspecify.annotations.Nullable;
import picocli.CommandLine.Command;
import picocli.CommandLine.ExitCode;
import picocli.CommandLine.Model.CommandSpec;
import picocli.CommandLine.Option;
import picocli.CommandLine.Spec;

/// `hearsay maelstrom`: runs one node under Jepsen's Maelstrom test harness.
@Command(name = "maelstrom")
public final class MaelstromCommand implements Callable<Integer> {
  /// Maximum length of an input line, several times the length of the largest encoded message.
  private static final int MAX_LINE_CHARS = 16 << 20;

  @Spec private CommandSpec spec;

  @Option(names = "--sync-interval", paramLabel = "TIME", defaultValue = "200ms")
  private Duration syncInterval;

  @Option(names = "--gather", paramLabel = "TIME", defaultValue = "30ms")
  private Duration gather;

  @Option(names = "--data-dir", paramLabel = "DIR", converter = OutputPath.ToFolder.class)
  private @Nullable Path dataDirectory;

  private MaelstromCommand() {}

  @Override
  public Integer call() throws IOException {
    var settings = new MaelstromSettings(syncInterval.toNanos(), gather.toNanos());
    var out = ConsoleWriter.forData(spec.commandLine().getOut());
    var in = new BufferedReader(new InputStreamReader(System.in, StandardCharsets.UTF_8));
    try (var node =
        new MaelstromNode(
            settings, this::log, SystemClock.shared(), new SecureRandom(), out::println)) {
      for (var line = line(in); line != null; line = line(in)) {
        node.receive(line);
      }
    }
    return ExitCode.OK;
  }

  /// Reads a line, truncated to [#MAX_LINE_CHARS], or returns null at the end of the input.
  private static @Nullable String line(BufferedReader in) throws IOException {
    var line = new StringBuilder();
    int next = in.read();
    if (next < 0) {
      return null;
    }
    for (; next >= 0 && next != '\n'; next = in.read()) {
      if (line.length() < MAX_LINE_CHARS) {
        line.append((char) next);
      }
    }
    return line.toString();
  }

  private @Nullable WriteAheadLog log(String node) {
    return dataDirectory == null
        ? null
        : MaelstromStorage.open(dataDirectory, node, spec.commandLine().getErr()::println);
  }
}
