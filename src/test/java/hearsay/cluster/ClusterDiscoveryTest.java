package hearsay.cluster;

import static hearsay.cluster.Clusters.awaitConverged;
import static hearsay.cluster.Clusters.events;
import static hearsay.cluster.Clusters.eventually;
import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatIOException;

import hearsay.base.text.Detail;
import hearsay.cluster.settings.DiscoveryChoice;
import hearsay.cluster.settings.ListenConfig;
import hearsay.engine.net.discovery.DiscoveryServer;
import hearsay.engine.net.http.HttpSettings;
import hearsay.journal.event.JournalEvent;
import hearsay.journal.file.migration.LegacySentences;
import hearsay.journal.snapshot.ClusterSnapshot;
import hearsay.journal.snapshot.DiscoverySnapshot;
import java.io.IOException;
import java.net.InetAddress;
import java.net.InetSocketAddress;
import java.net.ServerSocket;
import java.net.URI;
import java.util.Objects;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.condition.DisabledOnOs;
import org.junit.jupiter.api.condition.OS;

/// Nodes register, and the gossip of those that have their peers depends on none of it.
class ClusterDiscoveryTest {
  private Cluster cluster;

  private void start(int nodes, DiscoveryChoice choice) throws IOException {
    cluster = Cluster.start(Clusters.settings(nodes).withDiscovery(choice));
    eventually().until(() -> now().environment().discovery() != null);
  }

  @AfterEach
  void close() {
    cluster.close();
  }

  private ClusterSnapshot now() {
    return cluster.journal().latest();
  }

  private DiscoverySnapshot discovery() {
    return Objects.requireNonNull(now().environment().discovery());
  }

  private void awaitRegistered(int nodes) {
    eventually().until(() -> discovery().registeredNodes().size() == nodes);
  }

  private URI url() {
    return URI.create(discovery().url());
  }

  @Test
  void everyNodeRegistersAndAsksForPeers() throws IOException {
    start(3, new DiscoveryChoice.Embedded(0));

    awaitRegistered(3);

    assertThat(discovery().isEmbedded()).isTrue();
    assertThat(discovery().isRunning()).isTrue();
    assertThat(discovery().note()).isEqualTo(Detail.NONE);
    eventually()
        .untilAsserted(() ->
            assertThat(events(cluster, JournalEvent.DiscoveryContacted.class))
                .filteredOn(contact -> contact.request() == JournalEvent.DiscoveryRequest.PEERS)
                .extracting(JournalEvent.DiscoveryContacted::node)
                .contains("n1", "n2", "n3"));
    assertThat(now().nodes()).hasSize(3);
  }

  @Test
  void aTakenPortIsAvoidedAndTold() throws IOException {
    try (var taken = new ServerSocket(0, 1, InetAddress.getByName("127.0.0.1"))) {
      int port = taken.getLocalPort();

      start(2, new DiscoveryChoice.Embedded(port));

      awaitRegistered(2);
      assertThat(url().getPort()).isNotEqualTo(port);
      assertThat(LegacySentences.format(discovery().note()))
          .isEqualTo(
              "127.0.0.1:%d is taken; listening on 127.0.0.1:%d".formatted(port, url().getPort()));
    }
  }

  @Test
  @Tag("long")
  void gossipGoesOnWhileTheServerIsDownAndHeartbeatsFillItAgain() throws IOException {
    start(3, new DiscoveryChoice.Embedded(0));
    awaitRegistered(3);
    int port = url().getPort();

    cluster.stopDiscovery();

    assertThat(discovery().isRunning()).isFalse();
    assertThat(discovery().registeredNodes()).isEmpty();
    cluster.operate("n1", 1);
    awaitConverged(cluster, 1);
    cluster.stopDiscovery();
    assertThat(events(cluster, JournalEvent.DiscoveryStopped.class)).hasSize(1);

    startDiscovery();

    awaitRegistered(3);
    assertThat(url().getPort()).isEqualTo(port);
    startDiscovery();
    assertThat(events(cluster, JournalEvent.DiscoveryStarted.class)).hasSize(2);
  }

  @Test
  @Tag("long")
  void aClusterThatMakesWayIsNoStrangerToItsSuccessor() throws IOException {
    start(2, new DiscoveryChoice.Embedded(0));
    awaitRegistered(2);
    var usual = new DiscoveryChoice.Embedded(url().getPort());

    cluster.retire();

    try (var former = cluster) {
      start(3, usual);
      awaitRegistered(3);
      // By the third heartbeat any node of the former cluster would have registered again.
      eventually()
          .until(() ->
              events(cluster, JournalEvent.DiscoveryContacted.class)
                      .filter(contact -> contact.node().equals("n1"))
                      .filter(
                          contact -> contact.request() == JournalEvent.DiscoveryRequest.HEARTBEAT)
                      .count()
                  >= 3);
      assertThat(discovery().note()).isEqualTo(Detail.NONE);
      assertThat(now().nodes()).hasSize(3);
      assertThatIOException().isThrownBy(former::reactivate);
    }
  }

  @Test
  void aClusterWithoutASuccessorRegistersAgain() throws IOException {
    start(2, new DiscoveryChoice.Embedded(0));
    awaitRegistered(2);

    cluster.retire();
    assertThat(discovery().isRunning()).as("as a fork would take it").isTrue();
    cluster.reactivate();

    assertThat(events(cluster, JournalEvent.DiscoveryStarted.class)).hasSize(2);
    awaitRegistered(2);
  }

  @Test
  void aClusterThatGaveUpItsSocketsInVainCountsOn() throws IOException {
    start(4, new DiscoveryChoice.Embedded(0));
    cluster.operate("n1", 1).join();
    Clusters.awaitValue(cluster, 1);

    cluster.retire(true);
    assertThat(cluster.links()).allMatch(link -> cluster.openSockets(link) == 0);
    assertThat(cluster.clock().isPaused()).isTrue();
    cluster.reactivate();

    cluster.operate("n2", 1).join();
    Clusters.awaitConverged(cluster, 2);
  }

  @Test
  void aForkOfAMomentWithoutTheServerHasNoneUntilItIsStarted() throws IOException {
    var settings = Clusters.settings(2).withDiscovery(new DiscoveryChoice.Embedded(0));
    start(2, settings.discovery());
    cluster.stopDiscovery();
    var moment = now();
    cluster.close();

    cluster = Clusters.resume(moment, settings);

    eventually().until(() -> events(cluster, JournalEvent.DiscoveryStopped.class).count() == 1);
    startDiscovery();
    awaitRegistered(2);
  }

  @Test
  void aPortTakenMeanwhileIsAnErrorForPeople() throws IOException {
    start(1, new DiscoveryChoice.Embedded(0));
    int port = url().getPort();
    cluster.stopDiscovery();

    try (var taken = new ServerSocket(port, 1, InetAddress.getByName("127.0.0.1"))) {
      assertThatIOException()
          .isThrownBy(this::startDiscovery)
          .withMessageContaining(String.valueOf(taken.getLocalPort()));
    }
    assertThat(discovery().isRunning()).isFalse();
  }

  @Test
  @Tag("long")
  void aCrashedNodeLapsesAndARemovedOneLeaves() throws IOException {
    try (var server = elsewhere()) {
      start(3, new DiscoveryChoice.External(server.url()));
      awaitRegistered(3);

      cluster.crash("n2");
      cluster.removeNode("n3");

      assertThat(discovery().registeredNodes()).hasSize(1);
      assertThat(discovery().contacts().get("n2").detail())
          .isEqualTo(Detail.of("discovery.crashed"));
      assertThat(discovery().contacts()).doesNotContainKey("n3");
      eventually()
          .until(() ->
              events(cluster, JournalEvent.DiscoveryContacted.class)
                  .anyMatch(contact ->
                      contact.node().equals("n3")
                          && contact.request() == JournalEvent.DiscoveryRequest.DEREGISTER
                          && contact.isOk()));
      eventually().until(() -> server.registrations() == 1);

      cluster.restart("n2");

      awaitRegistered(2);
      assertThat(server.registrations()).isEqualTo(2);
      assertThat(cluster.addNode()).isEqualTo("n4");
      awaitRegistered(3);
    }
  }

  @Test
  @Tag("long")
  void aClusterThatClosesLeavesAServerElsewhere() throws IOException {
    try (var server = elsewhere()) {
      start(3, new DiscoveryChoice.External(server.url()));
      awaitRegistered(3);
      assertThat(discovery().isEmbedded()).isFalse();

      cluster.close();

      eventually().until(() -> server.registrations() == 0);
    }
  }

  @Test
  @DisabledOnOs(value = OS.MAC, disabledReason = "needs a second loopback address")
  void nodesAndTheServerListenWhereTheyAreTold() throws IOException {
    var settings = Clusters.settings(2).withDiscovery(new DiscoveryChoice.Embedded(0));
    cluster =
        Cluster.start(
            settings.withListenConfig(
                new ListenConfig("127.0.0.2", null, ListenConfig.LOOPBACK.name())));
    eventually().until(() -> now().environment().discovery() != null);
    awaitRegistered(2);

    cluster.crash("n1");
    cluster.restart("n1");

    assertThat(cluster.nodes())
        .allSatisfy(node -> assertThat(cluster.address(node).host()).isEqualTo("127.0.0.2"));
    assertThat(url().getHost()).isEqualTo("127.0.0.2");
    cluster.operate("n1", 1);
    awaitConverged(cluster, 1);
    awaitRegistered(2);
    assertThat(now().nodes()).as("none of them foreign").hasSize(2);
  }

  @Test
  void aHostThatIsNotThisMachineIsAnErrorForPeople() throws IOException {
    cluster = Clusters.start(1);

    assertThatIOException()
        .isThrownBy(() ->
            Cluster.start(
                Clusters.settings(1)
                    .withListenConfig(
                        new ListenConfig("192.0.2.1", null, ListenConfig.LOOPBACK.name()))))
        .withMessageStartingWith("can't listen on 192.0.2.1:");
  }

  @Test
  void whoListensOnLoopbackAndRegistersOnAnotherMachineIsWarned() throws IOException {
    // Hearsay takes this spelling for another host, yet no packet leaves the machine.
    start(1, new DiscoveryChoice.External(URI.create("http://[::ffff:127.0.0.1]:9")));

    eventually()
        .untilAsserted(() ->
            assertThat(events(cluster, JournalEvent.Warned.class))
                .singleElement()
                .isEqualTo(new JournalEvent.Warned("", Detail.of("loopback.only"))));
  }

  private static DiscoveryServer elsewhere() throws IOException {
    return DiscoveryServer.start(
        new InetSocketAddress("127.0.0.1", 0), DiscoveryServer.DEFAULT_TTL, HttpSettings.DEFAULT);
  }

  @Test
  void aServerThatIsNotThereStopsNobody() throws IOException {
    start(2, new DiscoveryChoice.External(URI.create("http://127.0.0.1:9")));

    cluster.operate("n1", 1);
    awaitConverged(cluster, 1);

    eventually()
        .untilAsserted(() ->
            assertThat(discovery().contacts().values())
                .anySatisfy(contact -> {
                  assertThat(contact.isOk()).isFalse();
                  assertThat(contact.detail()).matches(it -> it.hasKey("discovery.failed"));
                }));
    assertThat(discovery().registeredNodes()).isEmpty();
  }

  private void startDiscovery() throws IOException {
    cluster.admission().startServer(() -> {});
    cluster.finishJoining();
  }
}
