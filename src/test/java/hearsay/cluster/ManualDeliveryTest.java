package hearsay.cluster;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import hearsay.base.text.Detail;
import hearsay.cluster.settings.ClusterSettings;
import hearsay.cluster.settings.CommandRefusal;
import hearsay.engine.crdt.CartState;
import hearsay.engine.crdt.Item;
import hearsay.engine.crdt.Operation;
import hearsay.engine.crdt.Rule;
import hearsay.engine.fault.LinkFaults;
import hearsay.engine.node.quorum.ConsistencyLevel;
import hearsay.engine.protocol.MessageKind;
import hearsay.engine.rule.TestRules;
import hearsay.engine.runtime.Outcome;
import hearsay.journal.Journal;
import hearsay.journal.event.ClientRequest;
import hearsay.journal.event.Consistency;
import hearsay.journal.event.JournalEvent;
import hearsay.journal.event.Link;
import hearsay.journal.event.Step;
import hearsay.journal.event.Topology;
import hearsay.journal.export.TextFormat;
import hearsay.journal.file.Recording;
import hearsay.journal.file.RecordingFile;
import hearsay.journal.snapshot.InFlightMessage;
import hearsay.journal.steps.StepLog;
import java.io.IOException;
import java.math.BigInteger;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.stream.Stream;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.MethodSource;

class ManualDeliveryTest {
  private static final long HOUR = 3_600 * Clusters.SECOND;

  private Cluster cluster;
  private ManualDelivery manual;

  private void start(ClusterSettings settings) throws IOException {
    cluster = Cluster.start(settings);
    manual = cluster.manual();
  }

  private void startManual(int nodes) throws IOException {
    start(Clusters.settings(nodes).withManual(true));
  }

  @AfterEach
  void close() {
    cluster.close();
  }

  private void update(String node, long amount) {
    assertThat(cluster.operate(node, amount).join()).isInstanceOf(Outcome.Acknowledged.class);
  }

  private void deliver(String message, String to) {
    manual.play(new Step.Deliver(message, to));
  }

  /// The run so far. The steps of a recording are inferred if none was journalled.
  private Journal recorded() {
    return cluster.journal().recordedUntil(cluster.journal().end());
  }

  private static Cluster replay(Journal journal, ClusterSettings settings) throws IOException {
    var again = Cluster.start(settings);
    for (var taken : StepLog.of(journal)) {
      StepRunner.perform(again, taken.step());
    }
    return again;
  }

  private static List<String> waiting(Cluster cluster) {
    return cluster.journal().latest().waiting().stream()
        .map(it -> it.name() + ">" + it.link().to())
        .sorted()
        .toList();
  }

  private List<String> waiting() {
    return waiting(cluster);
  }

  private static List<Long> values(Cluster cluster) {
    return cluster.nodes().stream().map(node -> Clusters.value(cluster, node)).toList();
  }

  /// Lets every timer that would fire within an hour do so.
  private void passAnHour() {
    cluster.clock().advanceTo(cluster.nowNanos() + HOUR);
  }

  static Stream<ClusterSettings> rules() {
    var base = Clusters.settings(3);
    return Stream.concat(
        Rule.BUILT_IN.stream().filter(Rule::hasAntiEntropy).map(base::withRule),
        Stream.of(
            base.withRule(TestRules.counter()),
            base.withRule(TestRules.cart()),
            base.withLog(true)));
  }

  @ParameterizedTest
  @MethodSource("rules")
  void onlyTheUsersMessagesMoveUntilDeliveryIsAutomatic(ClusterSettings settings) throws Exception {
    start(settings.withManual(true));
    var empty = cluster.state("n3");

    cluster
        .operate(
            "n1",
            settings.rule().type().isCounter() ? Operation.of(1) : new Operation.Add(Item.MILK))
        .join();
    assertThat(waiting()).containsExactly("m1>n2", "m1>n3");
    deliver("m1", "n2");
    passAnHour();

    assertThat(cluster.state("n2").version()).isEqualTo(BigInteger.ONE);
    assertThat(cluster.state("n3")).isEqualTo(empty);
    assertThat(waiting()).containsExactly("m1>n3");
    assertThat(Clusters.events(cluster, JournalEvent.FrameSent.class))
        .hasSize(2)
        .allMatch(sent -> sent.bytes() > 0);
    assertThat(Clusters.events(cluster, JournalEvent.RoundStarted.class)).isEmpty();

    manual.play(new Step.Drop("m1", "n3"));
    manual.setOn(false);
    Clusters.eventually().until(() -> cluster.state("n3").version().equals(BigInteger.ONE));
  }

  @Test
  void switchingOnLandsGossipAndSwitchingOffReleasesWhatWaits() throws Exception {
    start(new ClusterSettings(3, Rule.PN, Topology.MESH, 5 * Clusters.SECOND, 1));
    update("n1", 1);

    manual.setOn(true);
    assertThat(cluster.journal().latest().flights()).isEmpty();
    update("n2", 10);
    manual.send("n1", List.of("n3"));
    assertThat(waiting()).containsExactly("m1>n1", "m1>n3", "m2>n3");

    manual.setOn(false);
    assertThat(waiting()).isEmpty();
    assertThat(cluster.journal().latest().isManual()).isFalse();
    cluster.time().setHopNanos(0);
    Clusters.awaitConverged(cluster, 11);
  }

  @Test
  void aDuplicateKeepsItsNameAndOutlivesTheOriginal() throws Exception {
    startManual(2);
    update("n1", 1);
    cluster.time().pause();

    for (int copy = 0; copy < 2; copy++) {
      var first = cluster.journal().latest().waiting().getFirst().frame();
      assertThat(manual.duplicate(first)).isTrue();
      assertThat(waiting()).containsExactly("m1>n2", "m1>n2");
      assertThat(manual.deliver(first)).isTrue();
      assertThat(manual.deliver(first)).isFalse();
    }

    assertThat(waiting()).containsExactly("m1>n2");
    assertThat(values(cluster)).containsExactly(1L, 1L);
  }

  @Test
  void aReadCanReturnANewValueAndALaterOneTheOldValue() throws Exception {
    start(Clusters.settings(3).withManual(true).withConsistency(Consistency.MAJORITY));
    update("n1", 1);
    assertThat(waiting()).containsExactly("m1>n2", "m1>n3");
    var first = cluster.read("n1");
    passAnHour();
    deliver("m2", "n2");
    deliver("m3", "n1");
    assertThat(first.getNow(null).state().value()).isEqualTo(BigInteger.ONE);

    var second = cluster.read("n3");
    assertThat(waiting()).containsExactly("m1>n2", "m1>n3", "m2>n3", "m4>n2", "m5>n1", "m5>n2");
    deliver("m5", "n2");
    deliver("m6", "n3");
    assertThat(second.getNow(null).state().value()).isEqualTo(BigInteger.ZERO);

    try (var again = replay(recorded(), cluster.settings())) {
      assertThat(waiting(again)).isEqualTo(waiting());
    }
    manual.setOn(false);
    Clusters.eventually().until(() -> cluster.journal().latest().requests().open().isEmpty());
    assertThat(cluster.journal().latest().requests().latest("n1").orElseThrow().status())
        .isNotEqualTo(ClientRequest.Status.UNKNOWN);
    assertThat(cluster.journal().latest().requests().unknown()).isZero();
  }

  @Test
  void aLinearizableReadEndsWhenItsMessagesAreDelivered() throws Exception {
    start(
        Clusters.settings(3)
            .withManual(true)
            .withConsistency(
                new Consistency(ConsistencyLevel.MAJORITY, ConsistencyLevel.LINEARIZABLE)));
    update("n1", 1);
    var read = cluster.read("n1");

    for (int moves = 0; moves < 100 && !waiting().isEmpty(); moves++) {
      manual.deliver(cluster.journal().latest().waiting().getLast().frame());
    }

    assertThat(waiting()).isEmpty();
    assertThat(read.getNow(null).state().value()).isEqualTo(BigInteger.ONE);
  }

  @Test
  void aMessageOutlivesCrashesOfBothNodes() throws Exception {
    startManual(3);
    update("n1", 1);
    cluster.crash("n1");
    cluster.crash("n2");

    assertThatThrownBy(() -> deliver("m1", "n2"))
        .hasMessage(CommandRefusal.because("refused.manual.down", "n2").getMessage());
    update("n3", 10);
    assertThat(waiting()).containsExactly("m1>n2", "m1>n3");
    cluster.restart("n2");
    deliver("m1", "n2");
    deliver(manual.send("n3"), "n2");

    assertThat(Clusters.value(cluster, "n2")).isEqualTo(11);
  }

  @Test
  void aCutOrALeavingNodeLosesMessagesAndAJoiningNodeGetsNone() throws Exception {
    startManual(4);
    update("n1", 1);

    cluster.linkEditor().sever(Clusters.both("n1", "n2"));
    cluster.removeNode("n3");
    var added = cluster.addNode();
    assertThat(waiting()).containsExactly("m1>n4");
    assertThat(Clusters.value(cluster, added)).isZero();

    manual.send("n1");
    cluster.linkEditor().healAll();
    manual.send("n1", List.of("n2"));
    assertThat(waiting()).containsExactly("m1>n4", "m2>n4", "m2>n5", "m3>n2");
  }

  @Test
  void updatesAndNodesBeyondTheLimitsAreRefused() throws Exception {
    startManual(ClusterSettings.MAX_MANUAL_NODES);
    int fitting = ManualDelivery.MAX_WAITING / (ClusterSettings.MAX_MANUAL_NODES - 1);
    for (int i = 0; i < fitting; i++) {
      update("n1", 1);
    }

    assertThat(cluster.operate("n1", 1).join())
        .isEqualTo(
            new Outcome.Refused(
                Outcome.Cause.COUNTER, Detail.of("manual.full", ManualDelivery.MAX_WAITING)));
    assertThat(Clusters.value(cluster, "n1")).isEqualTo(fitting);
    assertThat(StepLog.of(recorded())).hasSize(fitting);
    assertThatThrownBy(() -> manual.send("n2")).isInstanceOf(IllegalArgumentException.class);
    assertThatThrownBy(cluster::addNode).isInstanceOf(IllegalArgumentException.class);
    manual.setOn(false);
    cluster.addNode();
    assertThatThrownBy(() -> manual.setOn(true)).isInstanceOf(IllegalArgumentException.class);
  }

  private InFlightMessage moving(String to) {
    var link = new Link("n1", to);
    Clusters.eventually()
        .until(() ->
            Clusters.events(cluster, JournalEvent.FrameHeld.class)
                .anyMatch(it -> it.link().equals(link) && it.kind() == MessageKind.DELTA));
    return cluster.journal().latest().flights().values().stream()
        .filter(it -> it.link().equals(link) && it.message().kind() == MessageKind.DELTA)
        .findFirst()
        .orElseThrow();
  }

  @Test
  void oneMessageCanBeHeldOrDeliveredAtOnceInAutomaticMode() throws Exception {
    start(Clusters.settings(3));
    cluster.time().pause();
    update("n1", 1);

    assertThat(manual.hold(moving("n2").frame())).isTrue();
    assertThat(manual.deliver(moving("n3").frame())).isTrue();
    assertThat(values(cluster)).containsExactly(1L, 0L, 1L);
    cluster.time().resume();
    Clusters.awaitValue(cluster, 1);

    assertThat(waiting()).containsExactly("m1>n2");
    assertThat(manual.drop(cluster.journal().latest().waiting().getFirst().frame())).isTrue();
    assertThat(waiting()).isEmpty();
  }

  @Test
  void resumingBeforeAStepRestoresThatMoment() throws Exception {
    start(Clusters.settings(3));
    update("n1", 100);
    Clusters.awaitConverged(cluster, 100);
    manual.setOn(true);
    var moments = new ArrayList<List<?>>();
    for (var move :
        List.of(
            new Step.Update("n1", Operation.of(1), null, "m1", List.of("n2", "n3")),
            new Step.Duplicate("m1", "n2"),
            new Step.Deliver("m1", "n2"),
            new Step.Drop("m1", "n3"),
            new Step.Join(1, List.of("n4")),
            new Step.Send("n2", "m2", List.of("n1", "n4")),
            new Step.Crash("n1"),
            new Step.Restart("n1"),
            Step.SetFaults.of(Map.of(new Link("n1", "n2"), LinkFaults.SEVERED)),
            new Step.Leave("n4"),
            new Step.Deliver("m2", "n1"))) {
      moments.add(List.of(values(cluster), waiting()));
      StepRunner.perform(cluster, move);
      assertThat(StepLog.of(cluster.journal()).getLast().step()).isEqualTo(move);
    }

    var steps = StepLog.of(cluster.journal());
    assertThat(steps).hasSameSizeAs(moments);
    for (int count = 0; count < moments.size(); count++) {
      try (var earlier =
          Cluster.resume(cluster.journal(), steps.get(count).begin(), cluster.settings())) {
        assertThat(List.of(values(earlier), waiting(earlier))).isEqualTo(moments.get(count));
      }
    }
  }

  @Test
  void theSameMovesCanBePlayedUnderAnotherRule() throws Exception {
    startManual(2);
    StepRunner.perform(
        cluster, new Step.Together(Map.of("n1", Operation.of(1), "n2", Operation.of(1))));
    StepRunner.perform(cluster, new Step.Deliver("m1", "n2"));
    StepRunner.perform(cluster, new Step.Deliver("m2", "n1"));

    try (var twin = replay(cluster.journal(), cluster.settings().withRule(Rule.VERSIONED))) {
      assertThat(values(cluster)).containsExactly(2L, 2L);
      assertThat(values(twin)).containsExactly(1L, 1L);
    }
  }

  @Test
  void anUpdateAfterAReplayIsLaterThanTheReplayedOnes() throws Exception {
    start(Clusters.settings(2).withRule(Rule.LWW).withManual(true));
    StepRunner.perform(cluster, new Step.Operate("n1", new Operation.Add(Item.MILK), 600_000L));
    StepRunner.perform(cluster, new Step.Operate("n1", new Operation.Remove(Item.EGGS)));
    assertThat(StepLog.of(cluster.journal())).as("without the refused update").hasSize(1);

    try (var again = replay(cluster.journal(), cluster.settings())) {
      again.operate("n2", new Operation.Add(Item.EGGS)).join();
      again.manual().play(new Step.Deliver("m2", "n1"));

      assertThat(((CartState) again.state("n1")).items()).isEqualTo(Set.of(Item.EGGS));
    }
  }

  @Test
  void recordingsAndExportsKeepWaitingMessages(@TempDir Path folder) throws Exception {
    startManual(3);
    update("n1", 1);
    long afterUpdate = cluster.journal().end();
    manual.play(new Step.Duplicate("m1", "n2"));
    deliver("m1", "n2");
    manual.play(new Step.Drop("m1", "n3"));
    manual.send("n2");
    var journal = recorded();
    var file = folder.resolve("manual.hearsay");

    RecordingFile.write(file, new Recording(journal, List.of(), Map.of(), 0), _ -> {});
    var read = RecordingFile.read(file, _ -> {}).journal();
    var lines = new StringBuilder();
    TextFormat.JSONL.write(read, read.begin(), read.end(), lines, _ -> {});

    assertThat(read.latest().waiting()).hasSize(3).isEqualTo(journal.latest().waiting());
    assertThat(read.snapshotAt(afterUpdate).waiting())
        .extracting(InFlightMessage::name)
        .containsExactly("m1", "m1");
    assertThat(StepLog.of(read)).hasSize(4).isEqualTo(StepLog.of(journal));
    assertThat(lines).contains("\"name\":\"m2\"", "\"type\":\"Drop\"");
  }
}
