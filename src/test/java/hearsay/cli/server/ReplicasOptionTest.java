package hearsay.cli.server;

import static hearsay.base.text.Wording.CLI;
import static org.assertj.core.api.Assertions.assertThat;

import hearsay.cli.RootCommand;
import java.io.IOException;
import java.io.PrintWriter;
import java.io.StringWriter;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.List;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

class ReplicasOptionTest {
  private final StringWriter output = new StringWriter();

  @TempDir private Path directory;

  @ParameterizedTest
  @CsvSource(
      delimiter = '|',
      textBlock =
          """
          --listen=127.0.0.1:7001 --rule=versioned | 127.0.0.1:7001 | replicas.rule | ''
          --listen=127.0.0.1:0 | 127.0.0.1:7001 | replicas.port | ''
          --listen=127.0.0.1:7001 | 127.0.0.1:7002 | replicas.own | 127.0.0.1:7001
          --listen=127.0.0.1:7001 --advertise=a.invalid:0 | 127.0.0.1:7001 | replicas.own | a.invalid:7001
          --listen=127.0.0.1:7001 | 127.0.0.1:7001,a.invalid:7001 | replicas.loopback | a.invalid:7001
          """)
  void rejectsAListThatCannotWork(String options, String replicas, String key, String argument)
      throws IOException {
    assertThat(run(options, replicas)).isEqualTo(2);
    assertThat(output.toString()).contains(CLI.text(key, argument).replace("’", "'"));
  }

  @Test
  void acceptsAnAliasAndSpacesAfterCommas() throws IOException {
    assertThat(run("--listen=127.0.0.1:7001", "127.0.0.1:7002, localhost:7001")).isEqualTo(1);
    assertThat(output.toString()).contains(directory.toString());
  }

  /// Uses a file as the data directory, so that a valid command fails before it opens a socket.
  private int run(String options, String replicas) throws IOException {
    var file = Files.createFile(directory.resolve("file"));
    var arguments =
        new ArrayList<>(
            List.of("node", "--name=a", "--data-dir=" + file, "--replicas=" + replicas));
    arguments.addAll(List.of(options.split(" ")));
    var writer = new PrintWriter(output, true);
    return RootCommand.execute(writer, writer, arguments.toArray(String[]::new));
  }
}
