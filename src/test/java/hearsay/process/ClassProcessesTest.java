package hearsay.process;

import static hearsay.base.text.Wording.ANY;
import static hearsay.base.text.Wording.CLASSROOM;
import static hearsay.base.text.Wording.CLI;
import static org.assertj.core.api.Assertions.assertThat;
import static org.awaitility.Awaitility.await;

import hearsay.cluster.Cluster;
import hearsay.cluster.settings.ClusterSettings;
import hearsay.cluster.settings.DiscoveryChoice;
import hearsay.cluster.settings.ListenConfig;
import hearsay.journal.snapshot.NodeSnapshot;
import hearsay.teach.classroom.Classroom;
import java.io.IOException;
import java.math.BigInteger;
import java.net.InetAddress;
import java.time.Duration;
import java.util.List;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;

/// Laptops, each a process, join the teacher's nodes.
@Tag("long")
class ClassProcessesTest {
  private static final Duration LIMIT = Duration.ofSeconds(60);
  private static final InetAddress HOST = InetAddress.ofLiteral("127.0.0.1");

  private final Children children = new Children();

  @AfterEach
  void killAll() {
    children.close();
  }

  private Child join(Classroom classroom, String name) throws IOException {
    var laptop =
        children.start(name, List.of("join", classroom.code(), "--name", name, "--terminal"));
    laptop.awaitLine(line -> line.matches(CLI.pattern("join.welcome", ANY)));
    return laptop;
  }

  private static void type(Child laptop, String line) throws IOException {
    var keyboard = laptop.process().outputWriter();
    keyboard.write(line + "\n");
    keyboard.flush();
  }

  private static void awaitStrangers(Cluster cluster, String... names) {
    await()
        .atMost(LIMIT)
        .untilAsserted(() -> {
          var now = cluster.journal().latest();
          assertThat(now.nodes().values())
              .filteredOn(NodeSnapshot::isExternal)
              .extracting(node -> now.displayName(node.name()))
              .containsExactlyInAnyOrder(names);
        });
  }

  private static void awaitValue(Cluster cluster, long value) {
    await()
        .atMost(LIMIT)
        .untilAsserted(() ->
            assertThat(cluster.nodes())
                .allSatisfy(node ->
                    assertThat(cluster.state(node).asCounter().value())
                        .isEqualTo(BigInteger.valueOf(value))));
  }

  @Test
  void classIsSeenByNameCountsTogetherAndHearsNobodyWhoWasRemoved() throws Exception {
    try (var classroom = Classroom.open(HOST, 3);
        var cluster =
            Cluster.start(
                ClusterSettings.of(3)
                    .withDiscovery(new DiscoveryChoice.Embedded(classroom.discoveryPort()))
                    .withListenConfig(
                        new ListenConfig(HOST.getHostAddress(), classroom.identity())))) {
      var ada = join(classroom, "Ada");
      var other = join(classroom, "Ada");
      var eve = join(classroom, "Eve");
      awaitStrangers(cluster, "Ada", "Ada 2", "Eve");

      type(ada, "+");
      type(other, "+2");
      type(eve, "+4");
      awaitValue(cluster, 7);

      var now = cluster.journal().latest();
      classroom.remove(HOST, "Eve");
      now.nodes().keySet().stream()
          .filter(node -> now.displayName(node).equals("Eve"))
          .forEach(cluster::removeExternalNode);
      eve.awaitLine(line -> line.contains(CLASSROOM.text("refused.removed")));
      type(ada, "+");
      awaitValue(cluster, 8);
      assertThat(other.terminate()).isZero();
      awaitStrangers(cluster, "Ada");
      // Laptops ask every few seconds who is in the class, and might pass on what she says till
      // then.
      assertThat(ada.terminate()).isZero();
      awaitStrangers(cluster);

      type(eve, "+1000");
      eve.awaitLine(line -> line.startsWith(CLI.text("join.counter", 100)));
      cluster.operate("n1", 1).join();
      awaitValue(cluster, 9);
    }
  }
}
