package hearsay.cluster;

import static hearsay.base.text.Wording.CLUSTER;
import static hearsay.cluster.Clusters.SECOND;
import static hearsay.cluster.Clusters.awaitConverged;
import static hearsay.cluster.Clusters.awaitValue;
import static hearsay.cluster.Clusters.both;
import static hearsay.cluster.Clusters.events;
import static hearsay.cluster.Clusters.eventually;
import static hearsay.cluster.Clusters.value;
import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatIOException;
import static org.assertj.core.api.Assertions.assertThatIllegalArgumentException;

import hearsay.cluster.settings.ClusterSettings;
import hearsay.cluster.settings.ListenConfig;
import hearsay.engine.crdt.ActorId;
import hearsay.engine.crdt.CounterState;
import hearsay.engine.crdt.Rule;
import hearsay.engine.fault.LinkFaults;
import hearsay.engine.node.InjectedBug;
import hearsay.engine.node.RecoveredState;
import hearsay.engine.protocol.PeerAddress;
import hearsay.journal.Journal;
import hearsay.journal.event.JournalEntry;
import hearsay.journal.event.JournalEvent;
import hearsay.journal.event.Link;
import hearsay.journal.event.Topology;
import hearsay.journal.snapshot.ClusterSnapshot;
import hearsay.journal.snapshot.NodeSnapshot;
import hearsay.journal.verdict.Verdict;
import java.io.IOException;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.TreeMap;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;
import org.junit.jupiter.params.provider.EnumSource;

class ForkTest {
  private final List<Cluster> clusters = new ArrayList<>();

  @AfterEach
  void close() {
    clusters.forEach(Cluster::close);
  }

  private Cluster started(ClusterSettings settings) throws IOException {
    var cluster = Cluster.start(settings);
    clusters.add(cluster);
    return cluster;
  }

  private Cluster started(int nodes, Rule rule) throws IOException {
    return started(new ClusterSettings(nodes, rule, Topology.MESH, 0, 1));
  }

  private Cluster forked(Cluster source) throws IOException {
    return forked(source.journal().latest(), source.settings());
  }

  private Cluster forked(ClusterSnapshot from, ClusterSettings base) throws IOException {
    var fork = Cluster.fork(from, base);
    clusters.add(fork);
    return fork;
  }

  private static void click(Cluster cluster, String node, int times) {
    for (var i = 0; i < times; i++) {
      cluster.operate(node, 1).join();
    }
  }

  private static Map<String, CounterState> states(ClusterSnapshot snapshot) {
    var states = new TreeMap<String, CounterState>();
    snapshot.nodes().forEach((name, node) -> states.put(name, node.state().asCounter()));
    return states;
  }

  @ParameterizedTest
  @EnumSource(names = {"PN", "VERSIONED"})
  void looksLikeTheMomentAndThenConverges(Rule rule) throws IOException {
    var source = started(4, rule);
    source.steps().partition(List.of(Set.of("n1", "n2")), "Cut");
    source
        .steps()
        .setFaults(
            Map.of(new Link("n1", "n2"), new LinkFaults(false, 5, 6, 0.5, 0.25, 0.125)), "Rough");
    click(source, "n1", 3);
    click(source, "n3", 2);
    eventually().until(() -> value(source, "n2") == 3 && value(source, "n4") == 2);
    source.time().setHopNanos(SECOND / 10);
    source.time().pause();
    var moment = source.journal().latest();

    var fork = forked(source);

    var start = fork.journal().latest();
    assertThat(states(start)).isEqualTo(states(moment));
    assertThat(Verdict.of(start)).isEqualTo(Verdict.of(moment));
    assertThat(start.operations().acknowledged()).isEqualTo(moment.operations().acknowledged());
    assertThat(start.isPaused()).isTrue();
    assertThat(start.hopNanos()).isEqualTo(SECOND / 10);
    assertThat(start.clockRate()).isEqualTo(moment.clockRate());
    assertThat(start.links().keySet()).isEqualTo(moment.links().keySet());
    moment.links().forEach((link, then) -> assertThat(fork.faults(link)).isEqualTo(then.faults()));
    assertThat(fork.openSockets(new Link("n1", "n3"))).isZero();
    fork.time().setHopNanos(0);
    fork.time().resume();
    fork.steps().healAll();
    awaitValue(fork, rule == Rule.PN ? 5 : 3);
  }

  @Test
  void whoWroteLastBeforeAForkWinsAfterIt() throws IOException {
    var source =
        started(new ClusterSettings(5, Rule.PN, Topology.MESH, 0, 1).withBug(InjectedBug.CLOCK));
    source.steps().sever(source.links(), "Cut");
    for (var number : List.of(5, 1, 4, 2, 3)) {
      click(source, "n" + number, number);
    }

    var fork = forked(forked(source));
    fork.steps().healAll();

    awaitValue(fork, 3);
  }

  @Test
  void acknowledgedSumsCountOn() throws IOException {
    var source = started(3, Rule.PN);
    click(source, "n1", 3);
    click(source, "n2", 1);
    awaitConverged(source, 4);

    var fork = forked(source);
    click(fork, "n1", 2);

    awaitConverged(fork, 6);
    assertThat(fork.journal().latest().node("n1").orElseThrow().actor())
        .isEqualTo(source.journal().latest().node("n1").orElseThrow().actor());
    assertThat(events(fork, JournalEvent.ActorRenewed.class)).isEmpty();
    awaitConverged(source, 4);
  }

  @Test
  void theJournalTellsFirstWhereItComesFrom() throws IOException {
    var source = started(2, Rule.PN);
    click(source, "n1", 1);
    awaitConverged(source, 1);
    var moment = source.journal().latest();

    var fork = forked(source);

    assertThat(fork.journal().entry(0).event()).isInstanceOf(JournalEvent.ClusterStarted.class);
    assertThat(fork.journal().entry(1).event())
        .isEqualTo(
            new JournalEvent.Forked(moment.position(), moment.atNanos(), moment.operations()));
  }

  @ParameterizedTest
  @EnumSource(names = {"PN", "VERSIONED"})
  void aForkOfAPartitionStaysPartitioned(Rule rule) throws IOException {
    var source = started(3, rule);
    source.steps().partition(List.of(Set.of("n1")), "Cut");
    click(source, "n1", 2);

    var fork = forked(source);
    click(fork, "n2", 1);

    eventually().until(() -> value(fork, "n3") == 1);
    assertThat(value(fork, "n1")).isEqualTo(2);
    assertThat(fork.openSockets(new Link("n1", "n2"))).isZero();
    assertThat(fork.openSockets(new Link("n2", "n1"))).isZero();
  }

  @ParameterizedTest
  @CsvSource({"PN,true", "PN,false", "VERSIONED,true", "VERSIONED,false"})
  void aCrashedNodeIsCrashedAndComesBackWithWhatItsLogHolds(Rule rule, boolean isLogged)
      throws IOException {
    var source = started(new ClusterSettings(3, rule, Topology.MESH, 0, 1).withLog(isLogged));
    source.steps().partition(List.of(Set.of("n2")), "Cut");
    click(source, "n2", 4);
    source.crash("n2");
    var moment = source.journal().latest();

    var fork = forked(moment, source.settings());

    assertThat(fork.isRunning("n2")).isFalse();
    assertThat(fork.journal().latest().node("n2").orElseThrow().lifecycle())
        .isEqualTo(NodeSnapshot.Lifecycle.CRASHED);
    assertThat(Verdict.of(fork.journal().latest())).isEqualTo(Verdict.of(moment));
    fork.restart("n2");
    assertThat(value(fork, "n2")).isEqualTo(isLogged ? 4 : 0);
    fork.steps().healAll();
    awaitValue(fork, isLogged ? 4 : 0);
  }

  @Test
  void withLogsWhatWasKnownThenSurvivesACrashOfAll() throws IOException {
    var source = started(3, Rule.PN);
    click(source, "n1", 5);
    awaitConverged(source, 5);

    var fork = forked(source.journal().latest(), source.settings().withLog(true));
    fork.nodes().forEach(fork::crash);
    for (var node : fork.nodes()) {
      fork.restart(node);
    }

    awaitConverged(fork, 5);
  }

  @Test
  void namesKeepTheirGapsAndGoOnAboveTheLargest() throws IOException {
    var source = started(4, Rule.PN);
    click(source, "n4", 1);
    awaitConverged(source, 1);
    source.removeNode("n2");
    source.removeNode("n4");

    var fork = forked(source);

    assertThat(fork.nodes()).containsExactly("n1", "n3");
    assertThat(fork.addNode()).as("n4 counted and keeps its name").isEqualTo("n5");
    awaitConverged(fork, 1);
  }

  @Test
  void aNodeWhoseActorOthersKnowBetterRenewsUnlessAmnesiaIsOn() throws IOException {
    var source = started(3, Rule.PN);
    click(source, "n1", 3);
    awaitConverged(source, 3);
    source.setAmnesia(true);
    source.steps().sever(Set.copyOf(both("n1", "n2")), "Cut");
    source.steps().sever(Set.copyOf(both("n1", "n3")), "Cut");
    source.crash("n1");
    source.restart("n1");
    click(source, "n1", 1);

    var amnesiac = forked(source);
    assertThat(amnesiac.journal().latest().environment().isAmnesiac()).isTrue();
    amnesiac.steps().healAll();
    awaitValue(amnesiac, 3);
    assertThat(events(amnesiac, JournalEvent.ActorRenewed.class)).isEmpty();

    source.setAmnesia(false);
    var careful = forked(source);
    careful.steps().healAll();
    eventually().until(() -> events(careful, JournalEvent.ActorRenewed.class).count() == 1);
    click(careful, "n1", 1);
    awaitValue(careful, 4);
  }

  @Test
  void whatIsOnItsWayIsNotTakenOverAndIsRepaired() throws IOException {
    var source = started(2, Rule.PN);
    source.time().pause();
    click(source, "n1", 2);
    eventually().until(() -> !source.journal().latest().flights().isEmpty());

    var fork = forked(source);

    assertThat(value(fork, "n2")).isZero();
    fork.time().resume();
    awaitConverged(fork, 2);
  }

  @Test
  void goesOnFromAnyMomentOfARecordedJournal() throws IOException {
    var source = started(3, Rule.PN);
    click(source, "n1", 1);
    awaitConverged(source, 1);
    var position = source.journal().end();
    click(source, "n2", 5);
    awaitConverged(source, 6);
    source.close();
    var recording = new Journal(() -> 0, Journal.DEFAULT_CAPACITY);
    for (JournalEntry entry : Clusters.entries(source)) {
      recording.append(entry.event());
    }

    var fork = forked(recording.snapshotAt(position), ClusterSettings.of(9));

    assertThat(fork.nodes()).containsExactly("n1", "n2", "n3");
    awaitConverged(fork, 1);
    click(fork, "n3", 1);
    awaitConverged(fork, 2);
  }

  @Test
  void whereThereIsNothingNoClusterGoesOn() {
    assertThatIllegalArgumentException()
        .isThrownBy(() -> Cluster.fork(ClusterSnapshot.EMPTY, ClusterSettings.of(1)))
        .withMessageContaining(CLUSTER.text("fork.empty"));
  }

  @Test
  void aNameThatIsAPathIsNoName() {
    var journal = new Journal(() -> 0, Journal.DEFAULT_CAPACITY);
    journal.append(new JournalEvent.ClusterStarted(Rule.PN, "mesh", 0, 1, false));
    var evil = "../../n1";
    journal.append(
        new JournalEvent.NodeStarted(
            evil,
            new PeerAddress("127.0.0.1", 1),
            new ActorId(evil, 1),
            RecoveredState.empty(Rule.PN),
            false));

    assertThatIllegalArgumentException()
        .isThrownBy(() -> Cluster.fork(journal.latest(), ClusterSettings.of(1).withLog(true)))
        .withMessageContaining(evil);
  }

  @Test
  void withoutPortsItFailsAndLeavesNothingBehind() throws IOException {
    var source = started(3, Rule.PN);
    click(source, "n1", 1);
    awaitConverged(source, 1);
    var threads = clocks();

    assertThatIOException()
        .isThrownBy(
            () ->
                Cluster.fork(
                    source.journal().latest(),
                    source
                        .settings()
                        .withLog(true)
                        .withListenConfig(
                            new ListenConfig("192.0.2.1", null, ListenConfig.LOOPBACK.name()))));

    eventually().until(() -> clocks() == threads);
    awaitConverged(source, 1);
  }

  /// Each cluster has one.
  private static long clocks() {
    return Thread.getAllStackTraces().keySet().stream()
        .filter(thread -> thread.getName().equals("hearsay-clock"))
        .count();
  }

  @Test
  void aForkOfAForkCountsNothingTwice() throws IOException {
    var source = started(3, Rule.PN);
    click(source, "n1", 2);
    awaitConverged(source, 2);
    var once = forked(source);
    click(once, "n1", 2);
    awaitConverged(once, 4);

    var twice = forked(once);
    click(twice, "n2", 1);

    awaitConverged(twice, 5);
    assertThat(twice.journal().latest().operations().value().longValueExact()).isEqualTo(5);
    assertThat(Verdict.of(twice.journal().latest())).isInstanceOf(Verdict.Converged.class);
  }
}
