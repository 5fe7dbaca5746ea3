package hearsay.process;

import static org.assertj.core.api.Assertions.assertThat;
import static org.awaitility.Awaitility.await;

import java.io.IOException;
import java.net.ServerSocket;
import java.net.URI;
import java.nio.ByteBuffer;
import java.nio.channels.FileChannel;
import java.nio.charset.StandardCharsets;
import java.nio.file.Files;
import java.nio.file.Path;
import java.nio.file.StandardOpenOption;
import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import java.util.concurrent.TimeUnit;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.condition.EnabledOnOs;
import org.junit.jupiter.api.condition.OS;
import org.junit.jupiter.api.io.TempDir;

/// What a process finds around it where nobody sits before it: no locale, and output that nobody
/// reads.
@EnabledOnOs(OS.LINUX)
@Tag("long")
class SurroundingsTest {
  private static final Duration LIMIT = Duration.ofSeconds(60);

  /// What a pipe holds unless told otherwise (pipe(7)).
  private static final int PIPE_BYTES = 1 << 16;

  @TempDir private Path directory;

  @Test
  void aNodeWhoseOutputNobodyReadsServesAndStopsWhenItIsTold() throws Exception {
    var pipe = directory.resolve("pipe");
    assertThat(new ProcessBuilder("mkfifo", pipe.toString()).start().waitFor()).isZero();
    var api = URI.create("http://127.0.0.1:" + freePort());
    try (var reader = FileChannel.open(pipe, StandardOpenOption.READ, StandardOpenOption.WRITE)) {
      reader.write(ByteBuffer.allocate(PIPE_BYTES));
      var node =
          program("node", "--listen", "127.0.0.1:0", "--http", api.getAuthority())
              .redirectErrorStream(true)
              .redirectOutput(pipe.toFile())
              .start();
      try {
        await()
            .atMost(LIMIT)
            .ignoreExceptions()
            .until(() -> Api.post(api, "/increment").statusCode() == 200);

        node.toHandle().destroy();

        assertThat(node.waitFor(LIMIT.toSeconds(), TimeUnit.SECONDS)).isTrue();
        assertThat(node.exitValue()).isZero();
      } finally {
        node.destroyForcibly();
      }
    }
  }

  @Test
  void aNameThatTheLocaleCanNotHoldIsRefusedAndNothingIsMadeBesideIt() throws Exception {
    // By a shell, so that the name reaches the process as it is, whatever this one's locale.
    var command =
        new ArrayList<>(List.of("sh", "-c", "exec \"$@\" \"$(printf '\\303\\274bung')\"", "sh"));
    command.addAll(
        program("node", "--name", "n1", "--listen", "127.0.0.1:0", "--data-dir").command());
    var builder = new ProcessBuilder(command).directory(directory.toFile());
    builder.environment().put("LC_ALL", "C");

    var node = builder.redirectErrorStream(true).start();

    var said = new String(node.getInputStream().readAllBytes(), StandardCharsets.US_ASCII);
    assertThat(node.waitFor()).as(said).isEqualTo(2);
    assertThat(said).startsWith("hearsay: ").contains("LC_ALL=C.UTF-8").hasLineCount(1);
    assertThat(Files.list(directory)).isEmpty();
  }

  private static ProcessBuilder program(String... arguments) {
    return new ProcessBuilder(Children.program(List.of(arguments)));
  }

  private static int freePort() throws IOException {
    try (var socket = new ServerSocket(0)) {
      return socket.getLocalPort();
    }
  }
}
