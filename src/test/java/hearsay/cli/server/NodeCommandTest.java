package hearsay.cli.server;

import static hearsay.base.text.Wording.CLI;
import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.InstanceOfAssertFactories.STRING;

import hearsay.cli.ExpectedText;
import hearsay.cli.RootCommand;
import java.io.IOException;
import java.io.PrintWriter;
import java.io.StringWriter;
import java.net.InetAddress;
import java.net.ServerSocket;
import java.nio.file.Files;
import java.nio.file.Path;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

class NodeCommandTest {
  private final StringWriter out = new StringWriter();
  private final StringWriter err = new StringWriter();

  @TempDir private Path directory;

  @ParameterizedTest
  @CsvSource(
      delimiter = '|',
      quoteCharacter = '~',
      value = {
        "node | Missing required option: '--listen=HOST:PORT'",
        "node --listen here | '--listen': 'here' is not a valid address: the port is missing",
        "node --listen 127.0.0.1:70000 | '--listen': '127.0.0.1:70000' is not a valid address",
        "node --listen 127.0.0.1:+0 | '--listen': '127.0.0.1:+0' is not a valid address",
        "node --listen 0.0.0.0:7001 | @CLI listen.wildcard 0.0.0.0",
        "node --listen [::]:7001 | @CLI listen.wildcard ::",
        "node --listen 0.0.0.0:7001 --advertise 0.0.0.0:7001 | @CLI advertise.wildcard",
        "node --listen 127.0.0.1:0 --peers 127.0.0.1:1,x | '--peers' (HOST:PORT): 'x' is not a"
            + " valid address",
        "node --listen 127.0.0.1:0 --discovery ftp://a | '--discovery': @CLI url.none ftp://a",
        "node --listen 127.0.0.1:0 --discovery http://a:1/b | @CLI url.none http://a:1/b",
        "node --listen 127.0.0.1:0 --discovery http:// | @CLI url.none http://",
        "node --listen 127.0.0.1:0 --dns 10.0.0.7 | @CLI service.none 10.0.0.7",
        "node --listen 127.0.0.1:0 --dns lab:0 | '--dns': 'lab:0' is not a valid address: the port"
            + " must",
        "node --listen 127.0.0.1:0 --sync-interval 200 | @CLI duration.none 200",
        "node --listen 127.0.0.1:0 --sync-interval 0ms | @CLI duration.beyond 0ms",
        "node --listen 127.0.0.1:0 --sync-interval 61m | @CLI duration.beyond 61m",
        "node --listen 127.0.0.1:0 --fanout 0 | @CLI range --fanout 1 4096 0",
        "node --listen 127.0.0.1:0 --max-sync-peers x | '--max-sync-peers': @CLI number.invalid x",
        "node --listen 127.0.0.1:0 --rule most | pn, versioned",
        "node --listen 127.0.0.1:0 --bug early-ack | @CLI mistake.haste",
        "node --listen 127.0.0.1:0 --rule versioned --bug sums | @CLI mistake.rule",
        "lab --rule versioned --bug sums | @CLI mistake.lesson",
        "node --listen 127.0.0.1:0 --repair | @CLI repair.log",
        "node --listen 127.0.0.1:0 --data-dir x | @CLI directory.name",
        "node --listen 127.0.0.1:0 --tls-cert x | node: Missing required argument(s):"
            + " --tls-key=FILE, --tls-ca=FILE",
        "node --listen 127.0.0.1:0 --token-file x | @CLI token.http",
        "discovery --listen 127.0.0.1:0 --ttl soon | '--ttl': @CLI duration.none soon",
        "discovery --listen 127.0.0.1:0 --ttl 10ms | @CLI ttl.short 100",
        "discovery | Missing required option: '--listen=HOST:PORT'",
        "lab --discovery 127.0.0.1:8000 | @CLI url.none 127.0.0.1:8000",
      })
  void whatIsWrongIsNamedInOneLine(String line, String complaint) {
    var exitCode = run(line.split(" "));

    assertThat(exitCode).isEqualTo(2);
    assertThat(err.toString().lines())
        .singleElement(STRING)
        .containsPattern(ExpectedText.pattern(complaint));
    assertThat(out.toString()).isEmpty();
  }

  @Test
  void aNameIsVisibleTextOfAtMost255Bytes() {
    assertThat(run("node", "--listen", "127.0.0.1:0", "--name", " ")).isEqualTo(2);
    assertThat(run("node", "--listen", "127.0.0.1:0", "--name", "a\tb")).isEqualTo(2);
    assertThat(run("node", "--listen", "127.0.0.1:0", "--name", "a\u2028b")).isEqualTo(2);
    assertThat(run("node", "--listen", "127.0.0.1:0", "--name", "é".repeat(128))).isEqualTo(2);
    assertThat(err.toString().lines())
        .hasSize(4)
        .allMatch(line -> line.contains(CLI.text("name.invisible", "--name", 255)));
  }

  @Test
  void anEmptyNameOfAClusterIsAnEmptyVariableAndNoWishForNone() {
    assertThat(run("node", "--listen", "127.0.0.1:0", "--cluster", "")).isEqualTo(2);
    assertThat(err.toString()).contains(CLI.text("name.invisible", "--cluster", 64));
  }

  @Test
  void aTakenPortIsOneLineAndExitCodeOne() throws IOException {
    try (var taken = new ServerSocket(0, 1, InetAddress.getByName("127.0.0.1"))) {
      var address = "127.0.0.1:" + taken.getLocalPort();

      assertThat(run("node", "--listen", address)).isEqualTo(1);
      assertThat(run("node", "--listen", "127.0.0.1:0", "--http", address)).isEqualTo(1);
      assertThat(run("discovery", "--listen", address)).isEqualTo(1);
      assertThat(err.toString().lines())
          .hasSize(3)
          .allMatch(line -> line.contains("can't listen on " + address));
    }
  }

  @Test
  void anUnknownHostIsOneLineAndExitCodeOne() {
    assertThat(run("node", "--listen", "no-such-host.invalid:7001")).isEqualTo(1);
    assertThat(run("discovery", "--listen", "no-such-host.invalid:8000")).isEqualTo(1);
    assertThat(err.toString().lines())
        .hasSize(2)
        .allMatch(line -> line.contains("no-such-host.invalid"));
  }

  @Test
  @Tag("long")
  void aDataDirectoryThatCanNotBeUsedIsOneLineAndExitCodeOne() throws IOException {
    var file = Files.writeString(directory.resolve("file"), "not a directory");

    var exitCode =
        run("node", "--name", "n1", "--listen", "127.0.0.1:0", "--data-dir", file.toString());

    assertThat(exitCode).isEqualTo(1);
    assertThat(err.toString().lines()).singleElement(STRING).contains(file.toString());
  }

  private int run(String... args) {
    return RootCommand.execute(new PrintWriter(out, true), new PrintWriter(err, true), args);
  }
}
