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
import static org.assertj.core.api.Assertions.assertThatIllegalArgumentException;

import hearsay.cluster.settings.ClusterSettings;
import hearsay.engine.crdt.ActorId;
import hearsay.engine.crdt.CounterState;
import hearsay.engine.crdt.Item;
import hearsay.engine.crdt.Operation;
import hearsay.engine.crdt.Rule;
import hearsay.engine.fault.LinkFaults;
import hearsay.engine.node.InjectedBug;
import hearsay.engine.node.RecoveredState;
import hearsay.engine.node.quorum.ConsistencyLevel;
import hearsay.engine.protocol.PeerAddress;
import hearsay.journal.Journal;
import hearsay.journal.event.ClientRequest;
import hearsay.journal.event.Consistency;
import hearsay.journal.event.GossipSettings;
import hearsay.journal.event.JournalEntry;
import hearsay.journal.event.JournalEvent;
import hearsay.journal.event.Link;
import hearsay.journal.event.Step;
import hearsay.journal.event.Topology;
import hearsay.journal.file.RecordingFile;
import hearsay.journal.snapshot.ClusterSnapshot;
import hearsay.journal.snapshot.NodeSnapshot;
import hearsay.journal.verdict.Verdict;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.TreeMap;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;
import org.junit.jupiter.params.provider.EnumSource;
import org.junit.jupiter.params.provider.MethodSource;

class ResumeTest {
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

  private Cluster resumed(Cluster source) throws IOException {
    var past = source.journal();
    return resumed(past, past.end(), source.settings().withHopNanos(past.latest().hopNanos()));
  }

  private Cluster resumed(Journal past, long position, ClusterSettings base) throws IOException {
    clusters.add(Cluster.resume(past, position, base));
    return clusters.getLast();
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
  void startsAsTheMomentWasAndThenConverges(Rule rule) throws IOException {
    var source = started(4, rule);
    source.linkEditor().partition(List.of(Set.of("n1", "n2")));
    source
        .linkEditor()
        .setFaults(Map.of(new Link("n1", "n2"), new LinkFaults(false, 5, 6, 0.5, 0.25, 0.125)));
    click(source, "n1", 3);
    click(source, "n3", 2);
    eventually().until(() -> value(source, "n2") == 3 && value(source, "n4") == 2);
    source.time().setHopNanos(SECOND / 10);
    source.time().pause();
    var moment = source.journal().latest();

    var next = resumed(source);

    var start = next.journal().latest();
    assertThat(states(start)).isEqualTo(states(moment));
    assertThat(Verdict.of(start)).isEqualTo(Verdict.of(moment));
    assertThat(start.operations().acknowledged()).isEqualTo(moment.operations().acknowledged());
    assertThat(start.isPaused()).isTrue();
    assertThat(start.hopNanos()).isEqualTo(SECOND / 10);
    assertThat(start.clockRate()).isEqualTo(moment.clockRate());
    assertThat(start.links().keySet()).isEqualTo(moment.links().keySet());
    moment.links().forEach((link, then) -> assertThat(next.faults(link)).isEqualTo(then.faults()));
    assertThat(next.openSockets(new Link("n1", "n3"))).isZero();
    next.time().setHopNanos(0);
    next.time().resume();
    next.linkEditor().healAll();
    awaitValue(next, rule == Rule.PN ? 5 : 3);
  }

  @Test
  void theLastWriterBeforeAResumeStillWins() throws IOException {
    var source =
        started(new ClusterSettings(5, Rule.PN, Topology.MESH, 0, 1).withBug(InjectedBug.CLOCK));
    source.linkEditor().sever(source.links());
    for (var number : List.of(5, 1, 4, 2, 3)) {
      click(source, "n" + number, number);
    }

    var next = resumed(resumed(source));
    next.linkEditor().healAll();

    awaitValue(next, 3);
  }

  @Test
  void nodesKeepCountingUnderTheirReplicaIds() throws IOException {
    var source = started(3, Rule.PN);
    click(source, "n1", 3);
    click(source, "n2", 1);
    awaitConverged(source, 4);

    var next = resumed(source);
    click(next, "n1", 2);

    awaitConverged(next, 6);
    assertThat(next.journal().latest().node("n1").orElseThrow().actor())
        .isEqualTo(source.journal().latest().node("n1").orElseThrow().actor());
    assertThat(events(next, JournalEvent.ActorRenewed.class)).isEmpty();
    awaitConverged(source, 4);
  }

  @Test
  void theJournalKeepsThePastAndAddsNothingThatAViewShows() throws IOException {
    var source = started(ClusterSettings.of(3).withLog(true));
    source.linkEditor().partition(List.of(Set.of("n1")));
    click(source, "n2", 1);
    source.crash("n3");
    source.time().pause();
    var past = source.journal().recordedUntil(source.journal().end());

    var next = resumed(past, past.end(), source.settings());

    var journal = next.journal();
    int count = (int) past.end();
    long shiftMillis = journal.originMillis() - past.originMillis();
    assertThat(journal.read(0, count))
        .map(it ->
            new JournalEntry(
                it.position(), it.atNanos(), it.wallMillis() - shiftMillis, it.event()))
        .isEqualTo(past.read(0, count));
    assertThat(journal.entry(count).event()).isInstanceOf(JournalEvent.Continued.class);
    assertThat(journal.read(count + 1, Integer.MAX_VALUE))
        .map(JournalEntry::event)
        .noneMatch(
            it -> it instanceof JournalEvent.NodeEvent || it instanceof JournalEvent.ClusterEvent);
    var now = journal.latest();
    assertThat(now.groups()).isEqualTo(past.latest().groups());
    for (var node : past.latest().nodes().values()) {
      var same = now.nodes().get(node.name());
      assertThat(same.activity()).isEqualTo(node.activity());
      assertThat(same.activityAtNanos()).isEqualTo(node.activityAtNanos());
      assertThat(same.address()).isEqualTo(next.address(node.name()));
    }
  }

  @Test
  void onlyThePaceGossipAndSeedComeFromTheBase() throws IOException {
    var source = started(ClusterSettings.of(3).withLog(true));
    source.setTopology(Topology.parse("line"));
    source.setConsistency(Consistency.MAJORITY);
    source.manual().setOn(true);
    source.addNode();
    var gossip = new GossipSettings(1, 500, 2);
    var base = new ClusterSettings(9, Rule.LWW, Topology.MESH, SECOND, 7).withGossip(gossip);

    var next = resumed(source.journal(), source.journal().end(), base);

    assertThat(next.settings())
        .isEqualTo(
            new ClusterSettings(4, Rule.PN, Topology.parse("line"), SECOND, 7)
                .withLog(true)
                .withGossip(gossip)
                .withConsistency(Consistency.MAJORITY)
                .withManual(true));
    assertThat(next.journal().latest().environment().gossip()).isEqualTo(gossip);
    assertThat(next.journal().latest().hopNanos()).isEqualTo(SECOND);
  }

  @Test
  void aNodeThatJoinsAgainGetsTheSameName() throws IOException {
    var source = started(5, Rule.PN);
    source.removeNode("n5");
    source.manual().setOn(true);
    long position = source.journal().end();
    assertThat(source.addNode()).isEqualTo("n6");

    assertThat(resumed(source.journal(), position, source.settings()).addNode()).isEqualTo("n6");
  }

  @Test
  void aLongHistorySharesItsSnapshots() throws IOException {
    var source = started(ClusterSettings.of(2).withManual(true));
    var past = source.journal();
    while (past.end() < 5_000) {
      past.append(new JournalEvent.RoundRescheduled("n1", past.end()));
    }

    var journal = resumed(source).journal();

    assertThat(journal.snapshotAt(4_096)).isSameAs(past.snapshotAt(4_096));
    assertThat(journal.snapshotAt(4_500)).isEqualTo(past.snapshotAt(4_500));
  }

  @Test
  void numbersOfAnotherProcessAreNotUsedAgain() throws IOException {
    var source = started(ClusterSettings.of(2).withManual(true));
    click(source, "n1", 1);
    long taken = source.journal().latest().waiting().getFirst().frame().connection() + 1_000_000;
    source.journal().append(new JournalEvent.SocketOpened(new Link("n2", "n1"), taken, 1));

    var next = resumed(source);
    click(next, "n1", 1);

    assertThat(next.journal().latest().waiting().getLast().frame().connection())
        .isGreaterThan(taken);
  }

  @ParameterizedTest
  @CsvSource({"true,false", "false,false", "false,true"})
  void anOpenRequestOfAnAutomaticRunKeepsItsAnswers(boolean isWrite, boolean isLinearizable)
      throws IOException {
    var read = isLinearizable ? ConsistencyLevel.LINEARIZABLE : ConsistencyLevel.MAJORITY;
    var levels = new Consistency(ConsistencyLevel.MAJORITY, read);
    var source = started(ClusterSettings.of(5).withConsistency(levels));
    source.linkEditor().partition(List.of(Set.of("n1", "n2")));
    StepRunner.perform(
        source, isWrite ? new Step.Operate("n1", Operation.of(1), null) : new Step.Read("n1"));
    eventually()
        .until(() ->
            events(source, JournalEvent.RequestProgressed.class)
                .anyMatch(it -> it.request().answers() == 2));
    var progress =
        Clusters.entries(source).stream()
            .filter(it ->
                it.event() instanceof JournalEvent.RequestProgressed(var request)
                    && request.answers() == 2)
            .findFirst()
            .orElseThrow();

    // A long delay gives the request a long timeout.
    var next =
        resumed(
            source.journal(), progress.position() + 1, source.settings().withHopNanos(5 * SECOND));
    next.crash("n2");
    next.linkEditor().heal(both("n1", "n3"));
    next.time().pause();
    eventually()
        .until(() -> {
          if (next.journal().latest().flights().values().stream()
              .anyMatch(it -> it.message().kind().isQuorum())) {
            next.journal().latest().flights().keySet().forEach(next.manual()::deliver);
          }
          return next.journal().latest().requests().open().isEmpty();
        });

    assertThat(next.journal().latest().requests().latest("n1").orElseThrow().status())
        .isEqualTo(ClientRequest.Status.CONFIRMED);
  }

  @ParameterizedTest
  @EnumSource(names = {"PN", "OR_SET", "OPERATIONS_FIFO", "OPERATIONS_CAUSAL"})
  @Tag("long")
  void anAutomaticRunConvergesFromTheMiddleOfItsGossip(Rule rule) throws IOException {
    var source = started(4, rule);
    long begin = source.journal().end();
    for (int i = 0; i < 12; i++) {
      var item = Item.parse(i % 2 == 0 ? "milk" : "eggs").orElseThrow();
      source
          .operate(
              "n" + (1 + i % 4),
              rule.type().isCounter() ? Operation.of(1) : new Operation.Add(item))
          .join();
    }
    var past = source.journal().recordedUntil(source.journal().end());

    for (int part = 1; part <= 4; part++) {
      long position = begin + (past.end() - begin) * part / 4;
      long updates =
          past.read(0, (int) position).stream()
              .filter(it -> it.event() instanceof JournalEvent.OperationsApplied)
              .count();
      var next = resumed(past, position, source.settings());

      eventually().until(() -> hasConverged(Verdict.of(next.journal().latest())));
      assertThat(next.state("n1").history().version().longValue()).isEqualTo(updates);
      next.close();
    }
  }

  @Test
  @Tag("long")
  void everyPositionInsideAQuorumWriteResumes() throws IOException {
    var source = started(ClusterSettings.of(3).withConsistency(Consistency.MAJORITY));
    click(source, "n1", 1);
    eventually().until(() -> source.journal().latest().requests().confirmed() == 1);
    source.manual().setOn(true);
    long begin = source.journal().end();
    click(source, "n1", 1);
    source.manual().play(new Step.Deliver("m1", "n2"));
    source.manual().play(new Step.Deliver("m2", "n1"));
    assertThat(source.journal().latest().requests().confirmed()).isEqualTo(2);

    for (long position = begin; position <= source.journal().end(); position++) {
      long writes = source.journal().snapshotAt(position).operations().value().longValueExact();
      try (var next = Cluster.resume(source.journal(), position, source.settings())) {
        next.manual().setOn(false);

        eventually().until(() -> next.journal().latest().requests().open().isEmpty());
        assertThat(next.journal().latest().requests().confirmed()).isEqualTo(writes);
        awaitConverged(next, writes);
      }
    }
  }

  @Test
  void aMessageHeldInAutomaticModeStays() throws IOException {
    var source = started(2, Rule.OPERATIONS_ARRIVAL);
    source.time().pause();
    click(source, "n1", 1);
    eventually()
        .until(() ->
            source.journal().latest().flights().keySet().stream().anyMatch(source.manual()::hold));

    var next = resumed(source);
    next.manual().play(new Step.Deliver("m1", "n2"));

    assertThat(value(next, "n2")).isOne();
    assertThat(next.manual().nextMessageNumber()).isEqualTo(2);
  }

  @Test
  void aLinkThatATopologyRemovedReturnsAsItWas() throws IOException {
    var source = started(3, Rule.PN);
    var lossy = LinkFaults.NONE.withLoss(0.5);
    source.linkEditor().setFaults(Map.of(new Link("n1", "n3"), lossy));
    source.setTopology(Topology.parse("line"));

    var next = resumed(resumed(source));
    next.setTopology(Topology.MESH);

    assertThat(next.faults(new Link("n1", "n3"))).isEqualTo(lossy);
  }

  private static boolean hasConverged(Verdict verdict) {
    return verdict instanceof Verdict.Converged || verdict instanceof Verdict.CartConverged;
  }

  static List<Path> recordings() throws IOException {
    try (var files = Files.walk(Path.of("src/test/resources/hearsay/released"))) {
      return files.filter(file -> file.toString().endsWith(".hearsay")).sorted().toList();
    }
  }

  @ParameterizedTest
  @MethodSource("recordings")
  @Tag("long")
  void aReleasedRecordingResumesOrSaysWhyNot(Path file) throws Exception {
    var past = RecordingFile.read(file, _ -> {}).journal();
    var base = ClusterSettings.of(1);
    for (long position : List.of((past.begin() + past.end()) / 2, past.end())) {
      var moment = past.snapshotAt(position);
      var obstacle = Cluster.obstacle(moment, base);
      if (obstacle.isPresent()) {
        assertThatIllegalArgumentException()
            .isThrownBy(() -> resumed(past, position, base))
            .withMessage(obstacle.get());
        continue;
      }
      var next = resumed(past, position, base);

      var start = next.journal().snapshotAt(position + 1);
      assertThat(next.nodes()).containsExactlyInAnyOrderElementsOf(moment.nodes().keySet());
      assertThat(Clusters.running(next))
          .isEqualTo(moment.running().stream().map(NodeSnapshot::name).toList());
      assertThat(start.waiting()).isEqualTo(moment.waiting());
      for (var node : moment.running()) {
        assertThat(next.state(node.name()).version())
            .isGreaterThanOrEqualTo(node.state().version());
      }
      if (moment.isManual()) {
        next.manual().setOn(false);
        eventually().until(() -> next.journal().latest().waiting().isEmpty());
      }
      next.close();
    }
  }

  @ParameterizedTest
  @EnumSource(names = {"PN", "VERSIONED"})
  void aPartitionStays(Rule rule) throws IOException {
    var source = started(3, rule);
    source.linkEditor().partition(List.of(Set.of("n1")));
    click(source, "n1", 2);

    var next = resumed(source);
    click(next, "n2", 1);

    eventually().until(() -> value(next, "n3") == 1);
    assertThat(value(next, "n1")).isEqualTo(2);
    assertThat(next.openSockets(new Link("n1", "n2"))).isZero();
    assertThat(next.openSockets(new Link("n2", "n1"))).isZero();
  }

  @ParameterizedTest
  @CsvSource({"PN,true", "PN,false", "VERSIONED,true", "VERSIONED,false"})
  void aCrashedNodeIsCrashedAndComesBackWithWhatItsLogHolds(Rule rule, boolean isLogged)
      throws IOException {
    var source = started(new ClusterSettings(3, rule, Topology.MESH, 0, 1).withLog(isLogged));
    source.linkEditor().partition(List.of(Set.of("n2")));
    click(source, "n2", 4);
    source.crash("n2");
    var moment = source.journal().latest();

    var next = resumed(source);

    assertThat(next.isRunning("n2")).isFalse();
    assertThat(next.journal().latest().node("n2").orElseThrow().lifecycle())
        .isEqualTo(NodeSnapshot.Lifecycle.CRASHED);
    assertThat(Verdict.of(next.journal().latest())).isEqualTo(Verdict.of(moment));
    next.restart("n2");
    assertThat(value(next, "n2")).isEqualTo(isLogged ? 4 : 0);
    next.linkEditor().healAll();
    awaitValue(next, isLogged ? 4 : 0);
  }

  @Test
  void theNewLogsHoldTheResumedStates() throws IOException {
    var source = started(ClusterSettings.of(3).withLog(true));
    click(source, "n1", 5);
    awaitConverged(source, 5);

    var next = resumed(source);
    next.nodes().forEach(next::crash);
    for (var node : next.nodes()) {
      next.restart(node);
    }

    awaitConverged(next, 5);
  }

  @Test
  void namesKeepTheirGapsAndGoOnAboveTheLargest() throws IOException {
    var source = started(4, Rule.PN);
    click(source, "n4", 1);
    awaitConverged(source, 1);
    source.removeNode("n2");
    source.removeNode("n4");

    var next = resumed(source);

    assertThat(next.nodes()).containsExactly("n1", "n3");
    assertThat(next.addNode()).as("n4 counted and keeps its name").isEqualTo("n5");
    awaitConverged(next, 1);
  }

  @Test
  void aNodeWithAmnesiaKeepsItsReplicaId() throws IOException {
    var source = started(3, Rule.PN);
    click(source, "n1", 3);
    awaitConverged(source, 3);
    source.setAmnesia(true);
    source.linkEditor().sever(Set.copyOf(both("n1", "n2")));
    source.linkEditor().sever(Set.copyOf(both("n1", "n3")));
    source.crash("n1");
    source.restart("n1");
    click(source, "n1", 1);

    var amnesiac = resumed(source);
    assertThat(amnesiac.journal().latest().environment().isAmnesiac()).isTrue();
    amnesiac.linkEditor().healAll();
    awaitValue(amnesiac, 3);
    assertThat(events(amnesiac, JournalEvent.ActorRenewed.class)).isEmpty();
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

    var next = resumed(recording, position, ClusterSettings.of(9));

    assertThat(next.nodes()).containsExactly("n1", "n2", "n3");
    awaitConverged(next, 1);
    click(next, "n3", 1);
    awaitConverged(next, 2);
  }

  @Test
  void aMomentWithoutNodesIsRefused() {
    assertThatIllegalArgumentException()
        .isThrownBy(() -> Clusters.resume(ClusterSnapshot.EMPTY, ClusterSettings.of(1)))
        .withMessageContaining(CLUSTER.text("resume.empty"));
  }

  @Test
  void aNodeNameThatIsAPathIsRefused() {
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
        .isThrownBy(() -> Clusters.resume(journal, ClusterSettings.of(1).withLog(true)))
        .withMessageContaining(evil);
  }

  @Test
  void aFailedResumeLeavesNothingBehind() throws IOException {
    var source = started(3, Rule.PN);
    click(source, "n1", 1);
    awaitConverged(source, 1);
    var threads = clocks();

    source.journal().append(new JournalEvent.SocketOpened(new Link("n1", "n2"), Long.MAX_VALUE, 1));

    assertThatIllegalArgumentException()
        .isThrownBy(() -> resumed(source))
        .withMessageContaining(CLUSTER.text("resume.connection"));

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
  void resumingTwiceCountsNothingTwice() throws IOException {
    var source = started(3, Rule.PN);
    click(source, "n1", 2);
    awaitConverged(source, 2);
    var once = resumed(source);
    click(once, "n1", 2);
    awaitConverged(once, 4);

    var twice = resumed(once);
    click(twice, "n2", 1);

    awaitConverged(twice, 5);
    assertThat(twice.journal().latest().operations().value().longValueExact()).isEqualTo(5);
    assertThat(Verdict.of(twice.journal().latest())).isInstanceOf(Verdict.Converged.class);
  }
}
