package hearsay.cli.verify;

import static org.assertj.core.api.Assertions.assertThat;

import hearsay.cli.RootCommand;
import hearsay.verify.conformance.CaseTitles;
import java.io.IOException;
import java.io.PrintWriter;
import java.io.StringWriter;
import java.net.InetAddress;
import java.net.ServerSocket;
import org.junit.jupiter.api.Test;

class CheckNodeCommandTest {
  private final StringWriter out = new StringWriter();
  private final StringWriter err = new StringWriter();

  private int run(String... arguments) {
    return RootCommand.execute(new PrintWriter(out, true), new PrintWriter(err, true), arguments);
  }

  @Test
  void saysWhenNobodyListens() throws IOException {
    int port;
    try (var gone = new ServerSocket(0)) {
      port = gone.getLocalPort();
    }

    int code = run("check-node", "127.0.0.1:" + port);

    assertThat(code).isEqualTo(1);
    assertThat(err.toString()).contains("Cannot connect to 127.0.0.1:" + port);
  }

  @Test
  void namesACaseThatDoesNotExist() throws IOException {
    try (var listener = listener()) {
      int code = run("check-node", address(listener), "--case", "fryming");

      assertThat(code).isEqualTo(2);
      assertThat(err.toString()).contains("fryming");
    }
  }

  @Test
  void failsANodeThatNeverAnswers() throws IOException {
    try (var listener = listener()) {
      int code =
          run("check-node", address(listener), "--case", "applies-update", "--timeout", "200ms");

      assertThat(code).isEqualTo(1);
      assertThat(out.toString())
          .contains("✗ framing: " + CaseTitles.of("applies-update"), "but never reported it", "──▶")
          .containsPattern("all +0 of +1");
    }
  }

  /// Its system takes connections, and nobody reads.
  private static ServerSocket listener() throws IOException {
    return new ServerSocket(0, 50, InetAddress.getLoopbackAddress());
  }

  private static String address(ServerSocket listener) {
    return "127.0.0.1:" + listener.getLocalPort();
  }
}
