package hearsay.cluster;

import static org.assertj.core.api.Assertions.assertThat;

import hearsay.Seeds;
import hearsay.cluster.clock.Pace;
import hearsay.cluster.settings.ClusterSettings;
import hearsay.engine.protocol.MessageKind;
import hearsay.journal.event.JournalEvent;
import hearsay.journal.event.Link;
import hearsay.journal.event.Topology;
import java.io.IOException;
import java.time.Duration;
import java.util.List;
import java.util.Random;
import java.util.Set;
import java.util.stream.LongStream;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;
import org.junit.jupiter.params.provider.EnumSource;
import org.junit.jupiter.params.provider.MethodSource;
import org.junit.jupiter.params.provider.ValueSource;

/// The broadcast tree goes around one fault without waiting for anti-entropy. Time is virtual.
@Tag("long")
class DetourTest {
  private static final long HOP_NANOS = Pace.LECTURE_HOP_NANOS;

  private MemoryHost host;
  private Cluster cluster;
  private Random random;

  static LongStream seeds() {
    return Seeds.from(1, Long.getLong("sequences", 40));
  }

  private void start(long seed, int nodes, Topology topology) throws IOException {
    host = new MemoryHost(seed);
    random = new Random(new Random(seed).nextLong());
    var settings = ClusterSettings.of(nodes).withTopology(topology).withHopNanos(HOP_NANOS);
    cluster = Cluster.start(settings.withSeed(seed).withHost(host));
    linger();
  }

  @AfterEach
  void close() {
    cluster.close();
  }

  private void pass(double hops) {
    host.scheduler().sleep(Duration.ofNanos((long) (hops * HOP_NANOS)));
  }

  /// Waits for no time, for a part of a flood, or for up to a minute.
  private void linger() {
    pass(random.nextDouble() * List.of(0, 2, 4, 4, 50).get(random.nextInt(5)));
  }

  private void click(String node) {
    cluster.operate(node, 1).join();
  }

  private void cut(String one, String other) {
    cluster.linkEditor().sever(Set.of(new Link(one, other), new Link(other, one)));
  }

  private String anyNode() {
    return cluster.nodes().get(random.nextInt(cluster.nodes().size()));
  }

  private void assertEverybodyHasTheUpdatesOf(String origin) {
    assertThat(cluster.nodes())
        .filteredOn(cluster::isRunning)
        .filteredOn(node -> cluster.state(node).lacks(cluster.state(origin)))
        .isEmpty();
  }

  @ParameterizedTest(name = "seed {0}")
  @MethodSource("seeds")
  void anUpdateGoesAroundACutLinkOfAMeshWithinThreeHops(long seed) throws IOException {
    start(seed, 5, Topology.MESH);
    var origin = anyNode();
    click(origin);
    linger();
    cut(origin, origin.equals("n2") ? "n1" : "n2");
    linger();

    click(origin);
    pass(3);

    assertEverybodyHasTheUpdatesOf(origin);
  }

  @ParameterizedTest(name = "seed {0}")
  @MethodSource("seeds")
  void anUpdateThatIsLostToTheCutComesByAnotherWay(long seed) throws IOException {
    start(seed, 5, Topology.MESH);
    click("n1");
    pass(4);
    linger();

    click("n1");
    pass(random.nextDouble());
    cut("n1", "n2");
    pass(3);

    assertEverybodyHasTheUpdatesOf("n1");
  }

  @ParameterizedTest(name = "seed {0}")
  @MethodSource("seeds")
  void anUpdateGoesAroundACrashedParentWithinThreeHops(long seed) throws IOException {
    start(seed, 5, Topology.MESH);
    cut("n1", "n2");
    click("n1");
    pass(2.1);
    var parent = cluster.journal().latest().node("n2").orElseThrow().updatedBy();
    linger();
    cluster.crash(parent);
    linger();

    click("n1");
    pass(3);

    assertEverybodyHasTheUpdatesOf("n1");
  }

  @ParameterizedTest(name = "seed {0}")
  @MethodSource("seeds")
  void anUpdateGoesTheOtherWayRoundARing(long seed) throws IOException {
    int nodes = 4 + (int) (seed % 5);
    start(seed, nodes, Topology.RING);
    var origin = anyNode();
    click(origin);
    linger();
    int left = 1 + random.nextInt(nodes);
    cut("n" + left, "n" + (left % nodes + 1));
    linger();

    click(origin);
    pass(nodes); // one more than the longest way

    assertEverybodyHasTheUpdatesOf(origin);
  }

  @ParameterizedTest
  @EnumSource(Topology.class)
  void theGraftsOfAPartitionComeToAnEnd(Topology topology) throws IOException {
    int nodes = 30;
    start(1, nodes, topology);
    click("n1");
    pass(100);
    cluster.linkEditor().partition(List.of(Set.copyOf(cluster.nodes().subList(0, nodes / 2))));
    pass(nodes);
    long begin = cluster.journal().end();

    pass(100);

    assertThat(cluster.journal().read(begin, Integer.MAX_VALUE))
        .filteredOn(it ->
            it.event() instanceof JournalEvent.FrameSent sent
                && sent.message().kind() == MessageKind.GRAFT)
        .isEmpty();
  }

  @ParameterizedTest
  @CsvSource({"5, RING, 2", "5, LINE, 3", "5, STAR, 2", "40, STAR, 2", "40, GRID, 10"})
  void anUpdateTakesTheShortestPathsOfANewTopology(int nodes, Topology sparse, int hops)
      throws IOException {
    start(1, nodes, Topology.MESH);
    click("n2");
    pass(20);
    cluster.setTopology(sparse);
    pass(20);

    click("n2");
    pass(hops + 0.5);

    assertEverybodyHasTheUpdatesOf("n2");
  }

  @ParameterizedTest(name = "seed {0}")
  @MethodSource("seeds")
  void anUpdateGoesAlongTheChainThatManyCutsLeave(long seed) throws IOException {
    start(seed, 5, Topology.MESH);
    for (var node : List.of("n1", "n4", "n5")) {
      click(node);
      linger();
    }
    for (var link : List.of("12", "14", "15", "23", "25", "34")) {
      cut("n" + link.charAt(0), "n" + link.charAt(1));
      linger();
    }

    click("n1");
    pass(2 * 4 + 3);

    assertEverybodyHasTheUpdatesOf("n1");
  }

  /// The split comes before the first greetings have arrived.
  @ParameterizedTest
  @ValueSource(longs = {1, 2, 3, 4, 5})
  void anUpdateCrossesTheOnlyHealedLinkOfASplitCrowd(long seed) throws IOException {
    host = new MemoryHost(seed);
    var settings = ClusterSettings.of(50).withHopNanos(HOP_NANOS);
    cluster = Cluster.start(settings.withSeed(seed).withHost(host));
    pass(0.5);
    cluster.linkEditor().partition(List.of(Set.copyOf(cluster.nodes().subList(0, 25))));
    pass(2);
    cluster.linkEditor().heal(Set.of(new Link("n7", "n40"), new Link("n40", "n7")));
    pass(2);

    click("n20");
    pass(11);

    assertEverybodyHasTheUpdatesOf("n20");
  }
}
