package hearsay.process;

import static org.assertj.core.api.Assertions.assertThat;
import static org.awaitility.Awaitility.await;

import hearsay.cli.support.SelfLauncher;
import java.io.IOException;
import java.net.ServerSocket;
import java.net.URI;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.condition.EnabledOnOs;
import org.junit.jupiter.api.condition.OS;
import org.junit.jupiter.api.io.TempDir;

/// The window of a process that a logout or a shutdown ends.
@EnabledOnOs(OS.LINUX)
@Tag("long")
class LabEndTest {
  private static final Duration LIMIT = Duration.ofSeconds(60);

  private final Children children = new Children();

  @TempDir private Path directory;

  @AfterEach
  void killAll() {
    children.close();
  }

  @Test
  void aWindowThatIsToldToStopLeavesNoLogsAndKeepsItsSettings() throws Exception {
    var settings = directory.resolve("hearsay/settings.json");
    var logs = Files.createDirectory(directory.resolve("logs"));
    Files.createDirectories(settings.getParent());
    Files.writeString(
        settings,
        """
        {"start": {"level": "LECTURE", "isDark": false, "isProjector": false, "cluster":
         {"count": 2, "rule": "PN", "topology": "MESH", "hopNanos": 1000000, "isLogged": true}}}
        """);
    var port = freePort();

    var lab = lab(logs, port);
    awaitHeartbeat(URI.create("http://127.0.0.1:" + port));
    assertThat(logs).isNotEmptyDirectory();

    assertThat(lab.terminate()).isZero();
    assertThat(lab.lines()).noneMatch(line -> line.contains("\tat "));
    assertThat(logs).isEmptyDirectory();
    assertThat(Files.readString(settings)).containsPattern("\"isLogged\" ?: true");
  }

  private Child lab(Path logs, int port) throws IOException {
    var java =
        new ArrayList<>(List.of("-Dglass.platform=Headless", "-Dprism.order=sw", "-Xmx256m"));
    java.add("-Djava.io.tmpdir=" + logs);
    var command =
        new ArrayList<>(
            List.of(
                "env",
                "DISPLAY=:0",
                "XDG_CONFIG_HOME=" + directory,
                "JAVA_TOOL_OPTIONS=" + String.join(" ", java)));
    command.addAll(SelfLauncher.command());
    command.addAll(List.of("lab", "--discovery-port", String.valueOf(port)));
    return children.startOther("lab", command);
  }

  /// Its nodes register at the start, and speak again when all is up.
  private static void awaitHeartbeat(URI discovery) throws Exception {
    await().atMost(LIMIT).ignoreExceptions().until(() -> Api.listed(discovery).size() == 2);
    var first = Api.get(discovery, "/peers");
    await().atMost(LIMIT).until(() -> !Api.get(discovery, "/peers").equals(first));
  }

  private static int freePort() throws IOException {
    try (var probe = new ServerSocket(0)) {
      return probe.getLocalPort();
    }
  }
}
