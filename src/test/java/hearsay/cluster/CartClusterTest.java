package hearsay.cluster;

import static hearsay.cluster.Clusters.events;
import static hearsay.cluster.Clusters.eventually;
import static hearsay.engine.crdt.Item.BREAD;
import static hearsay.engine.crdt.Item.EGGS;
import static hearsay.engine.crdt.Item.MILK;
import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatIllegalArgumentException;

import hearsay.base.text.Detail;
import hearsay.cluster.settings.ClusterSettings;
import hearsay.cluster.settings.DiscoveryChoice;
import hearsay.engine.crdt.CartState;
import hearsay.engine.crdt.Item;
import hearsay.engine.crdt.Operation.Add;
import hearsay.engine.crdt.Operation.Remove;
import hearsay.engine.crdt.Rule;
import hearsay.engine.fault.LinkFaults;
import hearsay.engine.node.peer.Reception;
import hearsay.engine.node.quorum.ConsistencyLevel;
import hearsay.engine.protocol.CartSamples;
import hearsay.engine.protocol.Codec;
import hearsay.engine.protocol.Frame;
import hearsay.engine.protocol.Message;
import hearsay.engine.protocol.PeerAddress;
import hearsay.engine.runtime.Outcome;
import hearsay.journal.event.Consistency;
import hearsay.journal.event.JournalEntry;
import hearsay.journal.event.JournalEvent;
import hearsay.journal.event.Topology;
import hearsay.journal.fold.ClusterFold;
import hearsay.journal.verdict.Verdict;
import java.io.IOException;
import java.net.InetAddress;
import java.net.ServerSocket;
import java.net.Socket;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.Random;
import java.util.Set;
import java.util.stream.Collectors;
import org.assertj.core.api.ThrowableAssert.ThrowingCallable;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.FieldSource;

/// Carts on real sockets.
class CartClusterTest {
  private static final long HOUR_MILLIS = 3_600_000;

  private final List<Cluster> clusters = new ArrayList<>();

  @AfterEach
  void close() {
    clusters.forEach(Cluster::close);
  }

  @ParameterizedTest
  @FieldSource("hearsay.engine.crdt.Rule#CARTS")
  void nodesConvergeUnderFaultsAndARestart(Rule rule) throws IOException {
    var cluster = start(rule, 4);
    var faults = new LinkFaults(false, 0, 2_000_000, 0.3, 0.3, 0.5);
    cluster
        .linkEditor()
        .setFaults(cluster.links().stream().collect(Collectors.toMap(l -> l, _ -> faults)));
    cluster.operate("n1", new Add(MILK)).join();
    awaitItems(cluster, MILK);

    cluster.crash("n1");
    cluster.operate("n2", new Remove(MILK)).join();
    cluster.operate("n2", new Add(EGGS)).join();
    cluster.restart("n1");
    awaitItems(cluster, EGGS);
    cluster.operate("n1", new Add(BREAD)).join();

    awaitItems(cluster, EGGS, BREAD);
    assertThat(cluster.state("n3").history().size()).as("n1 has two replica IDs").isEqualTo(3);
    eventually()
        .untilAsserted(() ->
            assertThat(Verdict.of(cluster.journal().latest()))
                .isEqualTo(new Verdict.CartConverged(4, Set.of(EGGS, BREAD))));
  }

  @Test
  void laterUpdateWinsEvenWhileTimeIsPaused() throws IOException {
    var cluster = start(Rule.LWW, 2);
    cluster.time().pause();

    cluster.operate("n2", new Add(MILK)).join();
    cluster.operate("n1", new Add(EGGS)).join();

    assertThat(times(cluster).getLast()).isGreaterThan(times(cluster).getFirst());
    assertThat(cluster.time().step(Clusters::unexpected)).isTrue();
    cluster.time().resume();
    awaitItems(cluster, EGGS);
  }

  @Test
  void concurrentUpdatesDifferOnlyByTheirClockOffsets() throws IOException {
    var cluster = start(Rule.SIBLINGS, 2);
    cluster.setClockOffset("n2", -5_000);

    cluster.operateConcurrently(Map.of("n1", new Add(MILK), "n2", new Add(EGGS))).join();

    var times = times(cluster).stream().sorted().toList();
    assertThat(times.getLast() - times.getFirst()).isEqualTo(5_000);
    assertThat(events(cluster, JournalEvent.OperationsApplied.class))
        .allMatch(applied -> applied.before().history().isEmpty());
    awaitItems(cluster, MILK, EGGS);
  }

  @Test
  void twoClustersCanGiveAnUpdateTheSameTime() throws IOException {
    var ahead = start(Rule.LWW, 1);
    var behind = start(Rule.LWW, 1);
    long time = HOUR_MILLIS;

    ahead.operate("n1", new Add(MILK), time).join();
    behind.operateConcurrently(Map.of("n1", new Add(MILK)), time).join();

    assertThat(times(behind)).isEqualTo(times(ahead)).containsExactly(time);
    assertThat(behind.journal().latest().clockMillis()).isGreaterThanOrEqualTo(time);
    assertThat(behind.nextClockMillis()).isGreaterThan(time);
  }

  @Test
  void slowClockSurvivesARestartAndLosesAWrite() throws IOException {
    var cluster = start(Rule.LWW, 2);
    cluster.setClockOffset("n2", -HOUR_MILLIS);
    cluster.setClockOffset("n2", -HOUR_MILLIS);
    cluster.crash("n2");
    cluster.restart("n2");
    cluster.operate("n1", new Add(MILK)).join();
    awaitItems(cluster, MILK);

    cluster.operate("n2", new Add(EGGS)).join();

    awaitItems(cluster, MILK);
    assertThat(cluster.state("n1").version()).isEqualTo(2);
    assertThat(events(cluster, JournalEvent.ClockChanged.class))
        .containsExactly(new JournalEvent.ClockChanged("n2", -HOUR_MILLIS));
  }

  @Test
  void forksContinueTheTimeAndTheOffsets() throws IOException {
    var cluster = start(Rule.LWW, 2);
    cluster.setClockOffset("n2", -2 * HOUR_MILLIS);
    cluster.operate("n1", new Add(MILK), HOUR_MILLIS).join();
    awaitItems(cluster, MILK);

    var fork = fork(fork(cluster));
    fork.operate("n1", new Add(EGGS)).join();
    fork.operate("n2", new Add(BREAD)).join();

    awaitItems(fork, MILK, EGGS);
    assertThat(fork.journal().latest().nodes().get("n2").clockOffsetMillis())
        .isEqualTo(-2 * HOUR_MILLIS);
    assertThat(fork.state("n1").history().size()).as("replica IDs are kept").isEqualTo(2);
  }

  @Test
  void forkFromAnInvalidStateOrClockIsRefused() throws IOException {
    var cluster = start(Rule.OR_SET, 2);
    var now = cluster.journal().latest();
    var good = (CartState) cluster.state("n1");
    var bad = new CartState(Rule.OR_SET, good.history(), "nonsense", good.view());
    var actor = now.nodes().get("n1").actor();
    var edits =
        List.<JournalEvent>of(
            new JournalEvent.NodeStarted("n1", cluster.address("n1"), actor, bad, false),
            new JournalEvent.ClockChanged("n1", Long.MIN_VALUE));

    for (var edit : edits) {
      var edited =
          ClusterFold.apply(now, List.of(new JournalEntry(now.position(), now.atNanos(), 0, edit)));

      assertThatIllegalArgumentException()
          .isThrownBy(() -> clusters.add(Clusters.resume(edited, cluster.settings())))
          .withMessageContaining("n1");
    }
  }

  @Test
  void refusedUpdatesAreJournalledWithTheirOperation() throws IOException {
    var cluster = start(Rule.OR_SET, 2);
    cluster.crash("n2");

    assertThat(cluster.operate("n1", new Remove(MILK)).join())
        .isEqualTo(
            new Outcome.Refused(Outcome.Cause.COUNTER, Detail.of("cart.absent", MILK.label())));
    assertThat(cluster.operate("n2", new Add(EGGS)).join()).isInstanceOf(Outcome.Refused.class);
    assertThat(events(cluster, JournalEvent.OperationsRefused.class))
        .extracting(JournalEvent.OperationsRefused::operation)
        .containsExactly(new Remove(MILK), new Add(EGGS));
  }

  @Test
  void commandsOfTheOtherDataTypeAreRefused() throws IOException {
    var cart = start(Rule.LWW, 2);
    var counter = start(Rule.PN, 1);
    var commands =
        List.<ThrowingCallable>of(
            () -> cart.operate("n1", 1).join(),
            () -> cart.read("n1").join(),
            () ->
                cart.setConsistency(
                    new Consistency(ConsistencyLevel.of(2), ConsistencyLevel.of(2))),
            () -> cart.setAmnesia(true),
            cart::startExternalNode,
            () -> cart.addNodes(11),
            () -> cart.setClockOffset("n3", 1),
            () -> cart.setClockOffset("n1", ClusterSettings.MAX_CLOCK_OFFSET_MILLIS + 1),
            () -> counter.operate("n1", new Add(MILK)).join(),
            () -> counter.setClockOffset("n1", 1));

    commands.forEach(command -> assertThatIllegalArgumentException().isThrownBy(command));
    assertThat(events(cart, JournalEvent.OperationClicked.class)).isEmpty();
    cart.operate("n1", new Add(MILK)).join();
    assertThat(cart.addNodes(10)).hasSize(10);
    awaitItems(cart, MILK);
  }

  @Test
  void anotherProcessCannotJoin() throws IOException {
    var cluster = start(Rule.OR_SET, 2);
    var loopback = InetAddress.ofLiteral(ClusterSettings.LOOPBACK);
    try (var own = new ServerSocket(0, 1, loopback);
        var socket = new Socket(loopback, cluster.address("n1").port())) {
      var sender = new PeerAddress(ClusterSettings.LOOPBACK, own.getLocalPort());
      var push = new Message.CartPush(CartSamples.of(Rule.OR_SET, 1, new Random(1)));

      socket.getOutputStream().write(Codec.encode(new Frame(sender, push)));

      eventually()
          .until(() ->
              events(cluster, JournalEvent.FrameDelivered.class)
                  .filter(delivered -> delivered.link().from().equals(sender.toString()))
                  .anyMatch(delivered -> delivered.reception() == Reception.IGNORED));
    }
    assertThat(cluster.journal().latest().nodes()).containsOnlyKeys("n1", "n2");
    assertThat(cluster.state("n1").version()).isZero();
  }

  private Cluster start(Rule rule, int nodes) throws IOException {
    clusters.add(Cluster.start(new ClusterSettings(nodes, rule, Topology.MESH, 0, 1)));
    return clusters.getLast();
  }

  /// Forks with the settings of a counter, as the window does when it opens a recording of carts.
  private Cluster fork(Cluster source) throws IOException {
    var base = ClusterSettings.of(5).withLog(true).withDiscovery(new DiscoveryChoice.Embedded(0));
    clusters.add(Clusters.resume(source.journal(), base));
    return clusters.getLast();
  }

  private static List<Long> times(Cluster cluster) {
    return events(cluster, JournalEvent.OperationsApplied.class)
        .map(applied -> applied.update().timeMillis())
        .toList();
  }

  /// Waits until all nodes have the same state in the journal, with exactly these items.
  private static void awaitItems(Cluster cluster, Item... items) {
    eventually()
        .untilAsserted(() ->
            assertThat(
                    cluster.journal().latest().nodes().values().stream()
                        .map(node -> (CartState) node.state())
                        .distinct())
                .singleElement()
                .extracting(CartState::items)
                .isEqualTo(Set.of(items)));
  }
}
