package hearsay.process;

import static java.util.stream.Collectors.joining;
import static org.assertj.core.api.Assertions.assertThat;
import static org.awaitility.Awaitility.await;
import static org.junit.jupiter.api.Assumptions.assumeTrue;

import hearsay.Sweep;
import hearsay.engine.net.http.Json;
import hearsay.engine.net.tls.TestAuthority;
import hearsay.engine.net.tls.TlsFiles;
import java.nio.charset.StandardCharsets;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import java.util.stream.IntStream;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

/// Nodes on machines of their own, as far as the kernel can pretend: a cable that is pulled resets
/// no connection and answers nobody.
@Tag("long")
class NamespacesTest {
  private static final Duration LIMIT = Duration.ofSeconds(90);
  private static final int MACHINES = 3;
  private static final int PORT = 7_001;

  /// A request with certificates: certificate, key, authority, method, URL.
  private static final String SAFE_REQUEST =
      "curl --silent --include --cert %s --key %s --cacert %s --request %s %s";

  @TempDir private Path directory;

  /// Of the machines, in their order; none if they speak in the clear.
  private final List<TlsFiles> identities = new ArrayList<>();

  private final Children children = new Children();
  private final Namespaces network = new Namespaces();

  @AfterEach
  void removeAll() throws Exception {
    children.close();
    network.close();
  }

  @Test
  void aMachineThatIsCutOffCountsOnAndNothingIsLostWhenItIsBack() throws Exception {
    var obstacle = Namespaces.obstacle();
    assumeTrue(obstacle.isEmpty(), "no network namespaces here: " + obstacle);
    network.addSwitch();
    var nodes = new ArrayList<Child>();
    for (var machine = 1; machine <= MACHINES; machine++) {
      network.addMachine(machine);
    }
    for (var machine = 1; machine <= MACHINES; machine++) {
      nodes.add(start(machine));
    }
    for (var machine = 1; machine <= MACHINES; machine++) {
      ask(nodes, machine, "POST", "/increment");
    }
    awaitValues(nodes, 3, 3, 3);

    network.cut(3);
    ask(nodes, 1, "POST", "/increment?by=10");
    ask(nodes, 3, "POST", "/increment?by=100");
    awaitValues(nodes, 13, 13, 103);
    // Nobody tells it that its connections are dead. Would it write into them until the cable is
    // back, they would stay dead for as long as it was away.
    await()
        .atMost(LIMIT)
        .until(() -> !answer(nodes, 3, "GET", "/metrics").contains("failed_dials_total 0\n"));

    network.reconnect(3);
    awaitValues(nodes, 113, 113, 113);
  }

  @Test
  @Sweep.WholeOnly
  void certificatesAreExchangedWhileAMachineIsCutOffAndAStrangerChangesNothing() throws Exception {
    var obstacle = Namespaces.obstacle();
    assumeTrue(obstacle.isEmpty(), "no network namespaces here: " + obstacle);
    assumeTrue(Files.isExecutable(Path.of("/usr/bin/curl")), "no curl here");
    network.addSwitch();
    var authority = new TestAuthority(directory);
    for (var machine = 1; machine <= MACHINES; machine++) {
      network.addMachine(machine);
      identities.add(authority.files(Namespaces.address(machine)));
    }
    var nodes = new ArrayList<Child>();
    for (var machine = 1; machine <= MACHINES; machine++) {
      nodes.add(start(machine));
    }
    ask(nodes, 1, "POST", "/increment");
    awaitValues(nodes, 1, 1, 1);

    network.cut(3);
    ask(nodes, 1, "POST", "/increment?by=10");
    ask(nodes, 3, "POST", "/increment?by=100");
    for (var machine = 1; machine <= MACHINES; machine++) {
      var fresh = authority.files(Namespaces.address(machine));
      TestAuthority.replace(identities.get(machine - 1), fresh);
    }
    var stranger = MACHINES + 1;
    network.addMachine(stranger);
    identities.add(new TestAuthority(directory).files(Namespaces.address(stranger)));
    nodes.add(start(stranger));
    ask(nodes, stranger, "POST", "/increment?by=1000");
    awaitValues(nodes, 11, 11, 101);

    network.reconnect(3);
    awaitValues(nodes, 111, 111, 111);
    nodes
        .getFirst()
        .awaitLine(line -> line.contains(Namespaces.address(stranger)) && line.contains("TLS_"));
    nodes.getLast().awaitLine(line -> line.contains("untrusted CA"));
    assertThat(ask(nodes, stranger, "GET", "/counter")).isEqualTo(1_000);
  }

  private Child start(int machine) throws Exception {
    var command =
        Children.program(
            List.of(
                "node",
                "--listen",
                "0.0.0.0:" + PORT,
                "--advertise",
                Namespaces.address(machine) + ":" + PORT,
                "--http",
                "127.0.0.1:0",
                "--peers",
                IntStream.rangeClosed(1, MACHINES)
                    .filter(other -> other != machine)
                    .mapToObj(other -> Namespaces.address(other) + ":" + PORT)
                    .collect(joining(","))));
    if (!identities.isEmpty()) {
      command.addAll(TlsProcessesTest.options(identities.get(machine - 1)));
    }
    return children.startOther("machine " + machine, Namespaces.on(machine, command));
  }

  private void awaitValues(List<Child> nodes, long... values) {
    await()
        .atMost(LIMIT)
        .untilAsserted(() -> {
          for (var machine = 1; machine <= MACHINES; machine++) {
            assertThat(ask(nodes, machine, "GET", "/counter"))
                .as("machine %d: %s", machine, nodes.get(machine - 1).lines())
                .isEqualTo(values[machine - 1]);
          }
        });
  }

  /// Asks a node from its own machine.
  ///
  /// @return the value it shows
  private long ask(List<Child> nodes, int machine, String method, String path) throws Exception {
    var body = answer(nodes, machine, method, path);
    return Json.parse(body.getBytes(StandardCharsets.UTF_8)).path("value").asLong();
  }

  private String answer(List<Child> nodes, int machine, String method, String path)
      throws Exception {
    var api = nodes.get(machine - 1).api();
    if (identities.isEmpty()) {
      return Namespaces.request(machine, method, api.resolve(path));
    }
    var own = identities.get(machine - 1);
    return Namespaces.answer(
        machine,
        SAFE_REQUEST.formatted(
            own.certificate(), own.key(), own.authority(), method, api.resolve(path)));
  }
}
