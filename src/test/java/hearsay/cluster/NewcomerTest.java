package hearsay.cluster;

import static hearsay.cluster.Clusters.events;
import static hearsay.cluster.Clusters.value;
import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatIllegalArgumentException;

import hearsay.cluster.link.Partitions;
import hearsay.cluster.settings.ClusterSettings;
import hearsay.cluster.settings.CommandRefusal;
import hearsay.cluster.settings.DiscoveryChoice;
import hearsay.cluster.settings.ListenConfig;
import hearsay.engine.crdt.Rule;
import hearsay.journal.event.ClientRequest;
import hearsay.journal.event.JournalEntry;
import hearsay.journal.event.JournalEvent;
import hearsay.journal.event.Link;
import hearsay.journal.event.Step;
import hearsay.journal.snapshot.ClusterSnapshot;
import hearsay.journal.verdict.Settling;
import hearsay.story.CommandParser;
import java.io.IOException;
import java.net.URI;
import java.time.Duration;
import java.util.List;
import java.util.function.Predicate;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;

/// A node that is added later needs the discovery server to find its peers.
class NewcomerTest {
  private static final long HOP_NANOS = 30_000_000;
  private static final int EXTERNAL_PORT = 7_000;

  private final MemoryHost host = new MemoryHost();
  private Cluster cluster;

  private ClusterSettings settings(int nodes) {
    return Clusters.settings(nodes).withHost(host).withSomeDiscovery();
  }

  private ClusterSettings withExternalServer(int nodes) {
    var url = URI.create("http://127.0.0.1:" + EXTERNAL_PORT);
    return settings(nodes).withDiscovery(new DiscoveryChoice.External(url));
  }

  private void start(ClusterSettings settings, String steps) throws IOException {
    cluster = Cluster.start(settings);
    cluster.awaitDiscovery();
    take(steps);
  }

  private void take(String steps) throws IOException {
    for (var step : steps.split("; ", -1)) {
      StepRunner.perform(cluster, CommandParser.parse(step));
    }
  }

  private void beginJoin(String setup) throws IOException {
    start(settings(2).withHopNanos(HOP_NANOS), setup);
    StepRunner.start(cluster, (Step) CommandParser.parse("join")).join();
  }

  private boolean isListed(String node) {
    return now().environment().discovery().registeredNodes().contains(node);
  }

  private void letGossipRun() {
    host.scheduler().sleep(Duration.ofSeconds(5));
  }

  private ClusterSnapshot now() {
    return cluster.journal().latest();
  }

  private List<Long> values() {
    return cluster.nodes().stream().map(node -> value(cluster, node)).toList();
  }

  private List<String> neighbours(String node) {
    return cluster.links().stream().filter(it -> it.from().equals(node)).map(Link::to).toList();
  }

  private JournalEntry last(Predicate<JournalEvent> kind) {
    return Clusters.entries(cluster).stream()
        .filter(it -> kind.test(it.event()))
        .toList()
        .getLast();
  }

  @Test
  void aNewcomerKnowsOnlyThePeersOnItsListUntilAnotherReturns() throws IOException {
    start(settings(3), "crash n1");
    host.scheduler().sleep(Duration.ofSeconds(30));
    take("crash n2; join");
    assertThat(now().node("n4").orElseThrow().peers()).containsOnlyKeys("n2", "n3");

    take("manual on; restart n1");
    host.scheduler().sleep(Duration.ofSeconds(1));
    assertThat(now().node("n4").orElseThrow().peers()).containsOnlyKeys("n1", "n2", "n3");
  }

  private List<ClientRequest.Status> results() {
    return events(cluster, JournalEvent.RequestEnded.class)
        .map(it -> it.request().status())
        .toList();
  }

  @AfterEach
  void close() {
    cluster.close();
  }

  @Test
  void itStandsAloneWhileItsRequestAndTheAnswerTravel() throws IOException {
    beginJoin("gossip tree");
    letGossipRun();

    var started = last(it -> it instanceof JournalEvent.NodeStarted);
    var listed =
        last(it ->
            it instanceof JournalEvent.DiscoveryContacted(var node, var request, var isOk, _)
                && node.equals("n3")
                && request == JournalEvent.DiscoveryRequest.PEERS
                && isOk);
    var linked = last(it -> it instanceof JournalEvent.TopologyChanged);
    assertThat(listed.atNanos() - started.atNanos()).isGreaterThanOrEqualTo(HOP_NANOS);
    assertThat(linked.atNanos() - listed.atNanos()).isGreaterThanOrEqualTo(HOP_NANOS);
    assertThat(last(it -> it instanceof JournalEvent.Stepped).position())
        .as("a lecture shows the step's words while the request travels")
        .isLessThan(listed.position());
    var meanwhile = cluster.journal().snapshotAt(linked.position());
    assertThat(meanwhile.awaitingPeers()).containsExactly("n3");
    assertThat(Settling.isSettled(meanwhile)).isFalse();
    assertThat(now().awaitsPeers("n3")).isFalse();
    assertThat(neighbours("n3")).containsExactlyInAnyOrder("n1", "n2");
  }

  @ParameterizedTest
  @ValueSource(booleans = {false, true})
  void aPauseStopsTheRequestOrTheAnswer(boolean isAnswer) throws IOException {
    beginJoin("gossip tree");
    host.scheduler().await(() -> !isAnswer || isListed("n3"), Duration.ofSeconds(5));

    cluster.time().pause();
    letGossipRun();

    assertThat(isListed("n3")).isEqualTo(isAnswer);
    assertThat(neighbours("n3")).isEmpty();

    cluster.time().resume();
    letGossipRun();

    assertThat(neighbours("n3")).containsExactlyInAnyOrder("n1", "n2");
  }

  @Test
  void aStepOfTimeMovesAPausedJoinOn() throws IOException {
    beginJoin("gossip tree");
    cluster.time().pause();

    assertThat(cluster.time().step(_ -> {})).isTrue();
    letGossipRun();

    assertThat(neighbours("n3")).hasSize(2);
    assertThat(now().isPaused()).isTrue();
  }

  @ParameterizedTest
  @ValueSource(strings = {"add 1 at n3", "cut n1-n3", "crash n3", "crash discovery"})
  void theNextStepFindsTheJoinCompleteEvenDuringAPause(String step) throws IOException {
    beginJoin("gossip tree");
    cluster.time().pause();
    assertThat(neighbours("n3")).isEmpty();

    take(step);

    var taken = (JournalEvent.Stepped) last(it -> it instanceof JournalEvent.Stepped).event();
    assertThat(cluster.journal().snapshotAt(taken.begin()).link(new Link("n3", "n1"))).isPresent();
  }

  @Test
  @Tag("long")
  void onRealThreadsATimerAndTheNextStepLinkEachNewcomerOnce() throws IOException {
    int joins = 12;
    start(Clusters.settings(2).withSomeDiscovery().withHopNanos(200_000), "gossip push");

    for (int i = 0; i < joins; i++) {
      StepRunner.start(cluster, (Step) CommandParser.parse("join")).join();
      take("cut n1-n" + (3 + i));
    }

    assertThat(cluster.isJoining()).isFalse();
    assertThat(events(cluster, JournalEvent.TopologyChanged.class)).hasSize(1 + joins);
  }

  @Test
  void noRoundBeginsDuringAJoin() throws IOException {
    beginJoin("gossip push; add 1 at n1");
    letGossipRun();

    long linked = last(it -> it instanceof JournalEvent.TopologyChanged).position();
    assertThat(cluster.journal().snapshotAt(linked).rounds().round()).isZero();
    assertThat(values()).containsOnly(1L);
  }

  @Test
  void withoutAServerItJoinsAtOnce() throws IOException {
    start(settings(2).withDiscovery(new DiscoveryChoice.None()).withHopNanos(HOP_NANOS), "join");

    assertThat(last(it -> it instanceof JournalEvent.TopologyChanged).atNanos())
        .isEqualTo(last(it -> it instanceof JournalEvent.NodeStarted).atNanos());
    assertThat(neighbours("n3")).hasSize(2);
  }

  @Test
  void aJoinWaitsForAServerThatIsStillStarting() throws IOException {
    host.deferSpawnedTasks(true);
    cluster = Cluster.start(settings(2));

    take("join");

    host.deferSpawnedTasks(false);
    assertThat(last(it -> it instanceof JournalEvent.DiscoveryStarted).position())
        .isLessThan(last(it -> it instanceof JournalEvent.NodeStarted).position());
  }

  @ParameterizedTest
  @ValueSource(strings = {"gossip tree", "gossip push", "topology ring"})
  void newcomersReachNobodyUntilTheServerReturns(String setup) throws IOException {
    start(settings(2), "crash discovery; join 2; " + setup + "; add 1 at n1; add 10 at n3");
    letGossipRun();

    assertThat(values()).containsExactly(1L, 1L, 10L, 0L);
    assertThat(now().awaitingPeers()).containsExactly("n3", "n4");
    assertThat(now().groups()).hasSize(1);
    assertThat(events(cluster, JournalEvent.SocketOpened.class).map(it -> it.link().undirected()))
        .containsOnly(new Link("n1", "n2"));

    take("restart discovery");

    assertThat(now().awaitingPeers()).isEmpty();
    letGossipRun();
    assertThat(values()).containsOnly(11L);
  }

  @Test
  void aRestartedServerIsEmptyUntilTheNodesRegisterAgain() throws IOException {
    start(settings(2), "crash discovery; restart discovery");

    long restarted = last(it -> it instanceof JournalEvent.DiscoveryStarted).position();
    var then = cluster.journal().snapshotAt(restarted + 1);
    assertThat(then.environment().discovery().registeredNodes()).isEmpty();
    assertThat(now().environment().discovery().registeredNodes()).containsOnly("n1", "n2");
  }

  @ParameterizedTest
  @ValueSource(strings = {"add 1 at n4", "read at n4"})
  void aLoneNewcomerConfirmsNoMajority(String request) throws IOException {
    start(settings(3), "consistency majority; crash discovery; join; " + request);
    letGossipRun();

    assertThat(results()).hasSize(1).doesNotContain(ClientRequest.Status.CONFIRMED);
  }

  @Test
  void theOthersCountNewcomersAsReplicas() throws IOException {
    start(settings(2), "consistency majority; crash discovery; join; add 1 at n1");
    letGossipRun();
    take("join; add 1 at n1");
    letGossipRun();

    assertThat(results()).hasSize(2).containsOnlyOnce(ClientRequest.Status.CONFIRMED);
    assertThat(results().getFirst()).isEqualTo(ClientRequest.Status.CONFIRMED);
  }

  @Test
  void aCrashedNewcomerAsksAgainWhenItRestarts() throws IOException {
    start(settings(2), "crash discovery; join; crash n3; restart n3");
    assertThat(now().awaitsPeers("n3")).isTrue();

    take("crash n3; restart discovery");
    assertThat(neighbours("n3")).isEmpty();

    take("restart n3");
    assertThat(neighbours("n3")).hasSize(2);
  }

  @Test
  void aFirstNodeKeepsItsPeersThroughARestartWithoutTheServer() throws IOException {
    start(settings(2), "crash discovery; add 1 at n1; crash n2; restart n2");
    letGossipRun();

    assertThat(values()).containsOnly(1L);
  }

  @Test
  void theLastNodeLeftStopsWaitingWhenTheServerAnswers() throws IOException {
    start(settings(1), "crash discovery; join 2; leave n1 n2");
    assertThat(now().awaitingPeers()).containsExactly("n3");

    take("restart discovery");

    assertThat(now().awaitingPeers()).isEmpty();
  }

  @Test
  void aNewcomerJoinsTheLargestSideOfAPartition() throws IOException {
    start(settings(3), "crash discovery; join");
    StepRunner.perform(
        cluster, Partitions.halves(List.of("n4", "n1", "n2", "n3"), cluster.links()).step());

    take("restart discovery");

    assertThat(now().groups().stream().map(it -> it.members().size())).containsOnly(3, 1);
  }

  @ParameterizedTest
  @ValueSource(strings = {"isolate n3", "cut n1-n3", "split n1 n3 | n2"})
  void aNewcomerHasNoLinksToCut(String step) throws IOException {
    start(settings(2), "crash discovery; join");

    assertThatIllegalArgumentException()
        .isThrownBy(() -> take(step))
        .withMessage(CommandRefusal.because("refused.newcomer", "n3").getMessage());
  }

  @Test
  void hundredsOfNewcomersAreLinkedAtOnce() throws IOException {
    start(settings(2), "topology ring; join 200");

    assertThat(cluster.links()).hasSize(2 * 202);
    assertThat(events(cluster, JournalEvent.TopologyChanged.class)).hasSize(3);
  }

  @ParameterizedTest
  @ValueSource(strings = {"gossip tree", "gossip push"})
  void anExternalServerThatComesBackAdmitsTheNewcomer(String gossip) throws IOException {
    start(withExternalServer(2), gossip + "; add 1 at n1; join");
    letGossipRun();
    assertThat(values()).containsExactly(1L, 1L, 0L);

    try (var _ = host.serveDiscovery(ListenConfig.LOOPBACK, EXTERNAL_PORT, Duration.ofSeconds(5))) {
      letGossipRun();

      assertThat(values()).containsOnly(1L);
    }
  }

  @Test
  void aRunContinuesWithItsStoppedServerAndItsNewcomer() throws IOException {
    start(settings(2), "add 1 at n1; crash discovery; join; restart discovery");
    var restart = (JournalEvent.Stepped) last(it -> it instanceof JournalEvent.Stepped).event();
    cluster.close();

    var withoutServer = settings(1).withDiscovery(new DiscoveryChoice.None());
    cluster = Cluster.resume(cluster.journal(), restart.begin(), withoutServer);
    take("topology ring");
    letGossipRun();

    assertThat(now().awaitingPeers()).containsExactly("n3");
    assertThat(values()).containsExactly(1L, 1L, 0L);
    take("restart discovery");
    letGossipRun();
    assertThat(values()).containsOnly(1L);
  }

  @Test
  void aRetiredClusterRegistersNobodyWithItsSuccessor() throws IOException {
    start(settings(2), "crash discovery; join");
    int port = URI.create(now().environment().discovery().url()).getPort();

    cluster.retire();

    try (var next = Cluster.start(settings(1).withDiscovery(new DiscoveryChoice.Embedded(port)))) {
      letGossipRun();
      assertThat(next.journal().latest().nodes()).containsOnlyKeys("n1");
    }
  }

  @Test
  void aClusterWithoutAServerGetsOneToCrash() throws IOException {
    start(settings(2).withDiscovery(new DiscoveryChoice.None()), "crash discovery; join");

    assertThat(now().awaitsPeers("n3")).isTrue();
  }

  @Test
  void anExternalServerCannotBeCrashed() throws IOException {
    cluster = Cluster.start(withExternalServer(1));

    assertThatIllegalArgumentException()
        .isThrownBy(() -> StepRunner.perform(cluster, new Step.CrashDiscovery()))
        .withMessageContaining("" + EXTERNAL_PORT);
  }

  @Test
  void aCartHasNoServerToRestart() throws IOException {
    cluster = Cluster.start(settings(1).withRule(Rule.LWW));

    assertThatIllegalArgumentException().isThrownBy(() -> take("restart discovery"));
  }
}
