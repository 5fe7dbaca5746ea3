package hearsay.process;

import static org.assertj.core.api.Assertions.assertThat;
import static org.awaitility.Awaitility.await;
import static org.junit.jupiter.api.Assumptions.assumeTrue;

import hearsay.Sweep;
import hearsay.engine.net.discovery.TestNameServer;
import hearsay.engine.net.http.Json;
import java.io.IOException;
import java.nio.charset.StandardCharsets;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.TestReporter;
import org.junit.jupiter.api.io.TempDir;

/// What operators do to a cluster: five nodes on machines of their own, as far as the kernel can
/// pretend, that know nothing of each other but a name.
@Tag("long")
class OperationTest {
  private static final Duration LIMIT = Duration.ofSeconds(90);
  private static final int MACHINES = 5;
  private static final int NAME_SERVER = 9;

  private final Children children = new Children();
  private final Namespaces network = new Namespaces();

  /// By their machines, from 1.
  private final List<Child> nodes = new ArrayList<>();

  @TempDir private Path directory;

  /// How nodes look for each other.
  private String dns = "";

  @BeforeEach
  void buildNetwork() throws Exception {
    var obstacle = Namespaces.obstacle();
    assumeTrue(obstacle.isEmpty(), "no network namespaces here: " + obstacle);
    network.addSwitch();
    var hosts = new ArrayList<String>();
    var services = new ArrayList<String>();
    var records = new ArrayList<String>();
    for (var machine = 1; machine <= MACHINES; machine++) {
      network.addMachine(machine);
      hosts.add(Namespaces.address(machine));
      services.add(name(machine) + ":7001");
      records.add(name(machine) + "=" + Namespaces.address(machine));
    }
    records.add("nodes.lab=" + String.join(",", hosts));
    records.add("_gossip._tcp.lab=" + String.join(",", services));
    network.addMachine(NAME_SERVER);
    serveNames(records);
  }

  @AfterEach
  void removeAll() throws Exception {
    children.close();
    network.close();
  }

  @Test
  @Sweep.WholeOnly
  void nodesFindEachOtherByTheirServiceAndRollingRestartsLoseNothingAcknowledged(
      TestReporter reporter) throws Exception {
    dns = "_gossip._tcp";
    for (var machine = 1; machine < MACHINES; machine++) {
      nodes.add(start(machine));
    }
    var acknowledged = 1;
    increment(1, 1);
    awaitValues(acknowledged, 1, 2, 3, 4);

    nodes.add(start(MACHINES));
    nodes.getLast().api();
    var readyNanos = System.nanoTime();
    awaitValues(acknowledged, MACHINES);
    reporter.publishEntry(
        "found after", Duration.ofNanos(System.nanoTime() - readyNanos).toMillis() + " ms");

    for (var machine = 1; machine <= MACHINES; machine++) {
      increment(machine, 10);
      assertThat(nodes.get(machine - 1).terminate()).isZero();
      increment(machine % MACHINES + 1, 100);
      acknowledged += 110;
      nodes.set(machine - 1, start(machine));
    }
    awaitValues(acknowledged, 1, 2, 3, 4, 5);
  }

  @Test
  void aPacketFilterPartsThemAndWhatBothSidesCountedIsThereOnceItIsGone() throws Exception {
    assumeTrue(Files.isExecutable(Path.of("/usr/sbin/nft")), "no nft here");
    dns = "nodes.lab:7001";
    for (var machine = 1; machine <= MACHINES; machine++) {
      nodes.add(start(machine));
    }
    increment(1, 1);
    awaitValues(1, 1, 2, 3, 4, 5);

    for (var machine = 1; machine <= MACHINES; machine++) {
      Namespaces.refuse(machine, machine <= 2 ? List.of(3, 4, 5) : List.of(1, 2));
    }
    increment(1, 10);
    increment(5, 100);
    awaitValues(11, 1, 2);
    awaitValues(101, 3, 4, 5);

    for (var machine = 1; machine <= MACHINES; machine++) {
      Namespaces.refuseNobody(machine);
    }
    awaitValues(111, 1, 2, 3, 4, 5);
  }

  private void serveNames(List<String> records) throws Exception {
    var classes = TestNameServer.class.getProtectionDomain().getCodeSource().getLocation();
    var java = Path.of(System.getProperty("java.home"), "bin", "java").toString();
    var command =
        new ArrayList<>(
            List.of(
                java,
                "-Xmx32m",
                "-cp",
                Path.of(classes.toURI()).toString(),
                TestNameServer.class.getName()));
    command.addAll(records);
    children
        .startOther("name server", Namespaces.on(NAME_SERVER, command))
        .awaitLine(line -> line.equals("serves"));
    Files.writeString(
        directory.resolve("resolv.conf"),
        "nameserver %s\nsearch lab\n".formatted(Namespaces.address(NAME_SERVER)));
  }

  private Child start(int machine) throws IOException {
    var command =
        Children.program(
            List.of(
                "node",
                "--listen",
                "0.0.0.0:7001",
                "--advertise",
                name(machine) + ":7001",
                "--http",
                "127.0.0.1:0",
                "--dns",
                dns,
                "--data-dir",
                directory.resolve("log" + machine).toString()));
    return children.startOther(
        "machine " + machine, Namespaces.on(machine, directory.resolve("resolv.conf"), command));
  }

  private static String name(int machine) {
    return "n" + machine + ".lab";
  }

  /// Returns when it is acknowledged.
  private void increment(int machine, int by) throws IOException {
    ask(machine, "POST", "/increment?by=" + by);
  }

  private void awaitValues(int value, int... machines) {
    await()
        .atMost(LIMIT)
        .untilAsserted(() -> {
          for (var machine : machines) {
            assertThat(ask(machine, "GET", "/counter"))
                .as("machine %d: %s", machine, nodes.get(machine - 1).lines())
                .isEqualTo(value);
          }
        });
  }

  /// Returns the value that the node shows.
  private long ask(int machine, String method, String path) throws IOException {
    var api = nodes.get(machine - 1).api();
    var body = Namespaces.request(machine, method, api.resolve(path));
    return Json.parse(body.getBytes(StandardCharsets.UTF_8)).path("value").asLong();
  }
}
