package hearsay.ui.model.narration;

import static hearsay.cluster.Clusters.awaitConverged;
import static hearsay.cluster.Clusters.both;
import static hearsay.cluster.Clusters.eventually;
import static hearsay.engine.crdt.DeliveryOrder.ARRIVAL;
import static hearsay.engine.crdt.DeliveryOrder.CAUSAL;
import static hearsay.engine.crdt.DeliveryOrder.FIFO;
import static hearsay.engine.crdt.Handling.Outcome.BUFFERED;
import static hearsay.engine.crdt.Handling.Outcome.DELIVERED;
import static hearsay.engine.crdt.Handling.Outcome.RELEASED;
import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.tuple;

import hearsay.base.text.Language;
import hearsay.cluster.Cluster;
import hearsay.cluster.Clusters;
import hearsay.engine.crdt.DeliveryOrder;
import hearsay.engine.crdt.Handling;
import hearsay.engine.crdt.Tally;
import hearsay.engine.fault.LinkFaults;
import hearsay.engine.node.peer.Reception;
import hearsay.journal.Journal;
import hearsay.journal.event.JournalEntry;
import hearsay.journal.event.JournalEvent;
import hearsay.journal.event.JournalEvent.FrameDelivered;
import hearsay.journal.event.Topology;
import hearsay.journal.fold.ClusterFold;
import hearsay.journal.series.StepSize;
import hearsay.journal.text.EventText;
import hearsay.journal.verdict.Explanation;
import hearsay.journal.verdict.Verdict;
import hearsay.story.Stories;
import hearsay.ui.model.format.JournalTimes;
import hearsay.ui.model.narration.claim.Claim;
import hearsay.ui.model.narration.claim.Kind;
import hearsay.ui.model.narration.counter.Convergence;
import hearsay.ui.model.narration.operations.OperationClaim;
import hearsay.ui.model.narration.operations.OperationClaim.Holds;
import hearsay.ui.model.narration.operations.OperationClaim.Prospect;
import hearsay.ui.model.pulse.ShownMoment;
import java.io.IOException;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Random;
import java.util.Set;
import java.util.TreeSet;
import java.util.stream.Collectors;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;
import org.junit.jupiter.params.provider.EnumSource;

/// What the message bar, "Why?" and speech say of the operation-based counter on real sockets.
class OperationStatusTest {
  private static final String OF_STATES =
      "(?i)merg|max\\(|maximum|delta|\\bstates?\\b|gossip|pass(ing)? the update|outdated|telling";
  private static final String OF_REPAIR = "(?i)joining|catch up|anti-entropy|to converge|resent to";

  private static Journal play(DeliveryOrder order, String story) throws Exception {
    return Stories.record(order.rule(), story).journal();
  }

  private static Cluster start(DeliveryOrder order, int nodes) throws IOException {
    return Cluster.start(Clusters.settings(nodes).withRule(order.rule()));
  }

  private static Status status(Journal journal) {
    return StatusFollower.at(journal, journal.end(), Optional.empty());
  }

  /// Returns the status after each entry, as a window that draws every entry would show it.
  private static List<Status> statuses(Journal journal) {
    var line = new StatusFollower(() -> journal);
    var all = new ArrayList<Status>();
    var now = journal.base();
    for (var entry : journal.read(journal.begin(), Integer.MAX_VALUE)) {
      var before = now;
      now = ClusterFold.apply(before, entry);
      long wallNanos = entry.wallMillis() * 1_000_000;
      all.add(
          line.onFrame(
              new ShownMoment(
                  before, now, List.of(entry), false, true, entry.atNanos(), wallNanos)));
    }
    return all;
  }

  private static List<Claim> lines(Journal journal) {
    return statuses(journal).stream().flatMap(it -> it.line().stream()).toList();
  }

  @ParameterizedTest
  @CsvSource({
    "n1+1>m1 m1>n3 m1>n3, Repeated, Discarded, Discarded",
    "n1+1>m1 n1-1>m2 m2>n3, Premature, Holds, Holds",
    "n1+1>m1 m1>n2 n2-1>m2 m2>n3, Premature, Premature, Holds",
    "n1+10>m1 m1>n2 n2-1>m2 m2>n3 m1>n3, Received, Received, Released",
    "n1+1>m1 m1>n2 n1-1>m2 n2-1>m3 m3>n3 m2>n3 m1>n3, Received, Released, Released",
    "n1+1>m1 n1+2>m2 m2>n2 m1>n2 m1>n2, Repeated, Discarded, Discarded",
    "n1+1>m1 n1+1>m2 m1>n3, Received, Received, Received"
  })
  @Tag("long")
  void headlineNamesWhatTheLastStepDid(String story, String arrival, String fifo, String causal)
      throws Exception {
    var headlines = new ArrayList<String>();
    for (var order : List.of(ARRIVAL, FIFO, CAUSAL)) {
      var journal = play(order, story);
      var status = status(journal);
      headlines.add(status.headline().getClass().getSimpleName());
      assertThat(status.announcement()).contains(status.headline().text(), status.text().detail());
      assertThat(said(journal)).noneMatch(it -> it.matches("(?s).*(" + OF_STATES + ").*"));
    }
    assertThat(headlines).containsExactly(arrival, fifo, causal);
  }

  @ParameterizedTest
  @CsvSource({
    "n1+1>m1 m1>n2 n2-1>m2 m2>n3, ABSENT",
    "n1+1>m1 m1>n2 n2-1>m2 m2>n3 n1:restart n2:restart, LOST"
  })
  void bufferedOperationNamesItsCause(String story, Prospect prospect) throws Exception {
    var status = status(play(CAUSAL, story));
    var holds =
        (Holds) (prospect == Prospect.LOST ? status.line().orElseThrow() : status.headline());

    assertThat(holds.node()).isEqualTo("n3");
    assertThat(holds.held().name()).contains("m2");
    assertThat(holds.cause().name()).contains("m1");
    assertThat(holds.prospect()).isEqualTo(prospect);
    assertThat(holds.text()).contains(holds.held().vector());
  }

  @Test
  void bufferEmptiesInCausalOrderAndNotInOrderOfArrival() throws Exception {
    var journal = play(CAUSAL, "n1+1>m1 n1+2>m2 n1+3>m3 m3>n3 m2>n3 m1>n3");

    var released = (OperationClaim.Released) status(journal).headline();
    assertThat(released.arrived().name()).contains("m1");
    assertThat(released.released())
        .extracting(it -> it.name().orElseThrow())
        .containsExactly("m2", "m3");
    assertThat(statuses(journal))
        .anyMatch(it ->
            it.headline() instanceof Holds holds
                && holds.more() == 1
                && holds.prospect() == Prospect.ON_ITS_WAY);
  }

  @Test
  void equalAmountsAtSeveralNodesAreNotNamedAsOneOperation() {
    var one = new Tally(1, 0);

    assertThat(new Verdict.Miscounted(Map.of(), Map.of("n1", one)).text()).contains("+1");
    assertThat(new Verdict.Miscounted(Map.of(), Map.of("n1", one, "n3", one)).text())
        .contains("n1", "n3")
        .doesNotContain("+1");
  }

  @Test
  void duplicateDoesNotHideALoss() throws Exception {
    var end = play(ARRIVAL, "n1+1>m1 n1+1>m2 m1>n2 m2>n2 m2>n3 m2>n3").latest();

    assertThat(Explanation.of(end).missing())
        .extracting(Explanation.Missing::nodes, Explanation.Missing::operations)
        .containsExactly(tuple(List.of("n3"), new Tally(1, 0)));
  }

  @Test
  void droppedOperationIsTheHeadlineInArrivalOrder() throws Exception {
    try (var cluster = start(ARRIVAL, 3)) {
      cluster.manual().setOn(true);
      cluster.operate("n1", 1).join();
      eventually().until(() -> cluster.journal().latest().waiting().size() == 2);
      var waiting = cluster.journal().latest().waiting();
      cluster.manual().drop(waiting.getFirst().frame());
      cluster.manual().deliver(waiting.getLast().frame());
      eventually().until(() -> cluster.journal().latest().waiting().isEmpty());

      assertThat(status(cluster.journal()).headline().kind()).isEqualTo(Kind.WRONG_RESULT);
    }
  }

  @Test
  void ringInArrivalOrderLosesOperationsForLackOfALink() throws Exception {
    try (var cluster = start(ARRIVAL, 4)) {
      assertThat(status(cluster.journal()).line()).contains(new OperationClaim.Order(ARRIVAL));
      cluster.setTopology(Topology.RING);
      cluster.operate("n1", 1).join();
      eventually().until(() -> Clusters.value(cluster, "n2") + Clusters.value(cluster, "n4") == 2);

      var status = status(cluster.journal());
      assertThat(((Convergence) status.headline()).verdict())
          .isEqualTo(new Verdict.Miscounted(Map.of(), Map.of("n3", new Tally(1, 0))));
      var missed =
          (OperationClaim.Missed) ((OperationClaim.Reason) status.line().orElseThrow()).of();
      assertThat(missed.isUnlinked()).isTrue();
    }
  }

  @Test
  void resendAfterAHealReleasesTheBufferAndSteppingStopsAtBoth() throws Exception {
    try (var cluster = start(CAUSAL, 3)) {
      var journal = cluster.journal();
      cluster.manual().setOn(true);
      cluster.linkEditor().sever(both("n1", "n3"));
      cluster.operate("n1", 10).join();
      deliverAll(cluster, 1);
      cluster.operate("n2", -1).join();
      deliverAll(cluster, 2);
      cluster.manual().setOn(false);
      cluster.linkEditor().healAll();
      awaitConverged(cluster, 9);

      assertThat(lines(journal))
          .anyMatch(
              it -> it instanceof OperationClaim.Resent resent && resent.released().size() == 1);
      var stops =
          journal.read(journal.begin(), Integer.MAX_VALUE).stream()
              .map(JournalEntry::event)
              .filter(it -> it instanceof FrameDelivered && StepSize.STATE.stopsAt(it))
              .map(FrameDelivered.class::cast)
              .filter(it -> it.link().to().equals("n3"))
              .toList();
      assertThat(stops)
          .extracting(FrameDelivered::reception)
          .containsExactly(Reception.BUFFERED, Reception.CHANGED);
      assertThat(SpokenEvents.of(List.copyOf(stops), 2, false))
          .isEqualTo(stops.stream().map(EventText::line).toList());
    }
  }

  @Test
  void changesOfStateSeparateBufferingFromAReleaseAtTheSameTime() throws Exception {
    var journal = new Journal(() -> 0);
    var played = play(CAUSAL, "n1+1>m1 n1+2>m2 m2>n3 m1>n3 m1>n2");
    played.read(0, Integer.MAX_VALUE).stream()
        .map(JournalEntry::event)
        .filter(
            it -> !(it instanceof JournalEvent.DeliveryChanged || it instanceof JournalEvent.Moved))
        .forEach(journal::append);

    var stops = new ArrayList<List<Handling.Outcome>>();
    for (long at = 0; at < journal.end(); ) {
      at = StepSize.STATE.after(journal, at);
      if (journal.find(at - 1).orElseThrow().event() instanceof FrameDelivered it) {
        stops.add(it.handlings().stream().map(Handling::outcome).toList());
      }
    }
    assertThat(stops)
        .containsExactly(List.of(BUFFERED), List.of(DELIVERED, RELEASED), List.of(DELIVERED));
  }

  @Test
  void resendIsNotSaidToBeNeededWhileAnOperationIsBeingSent() throws Exception {
    try (var cluster = start(CAUSAL, 3)) {
      cluster.operate("n1", 1).join();
      awaitConverged(cluster, 1);

      assertThat(lines(cluster.journal()))
          .filteredOn(OperationClaim.Broadcast.class::isInstance)
          .isNotEmpty()
          .allMatch(it -> ((OperationClaim.Broadcast) it).behind().isEmpty());
    }
  }

  private static void deliverAll(Cluster cluster, int count) {
    eventually().until(() -> cluster.journal().latest().waiting().size() == count);
    cluster.journal().latest().waiting().forEach(it -> cluster.manual().deliver(it.frame()));
    eventually().until(() -> cluster.journal().latest().waiting().isEmpty());
  }

  @ParameterizedTest
  @EnumSource
  @Tag("long")
  void randomRunsNeverSpeakOfStatesOrOfRepairsThatWillNotHappen(DeliveryOrder order)
      throws Exception {
    var forbidden = order == ARRIVAL ? OF_STATES + "|" + OF_REPAIR : OF_STATES;
    for (int seed = 1; seed <= 2; seed++) {
      var journal = randomRun(order, new Random(seed), seed % 2 == 0);
      for (var sentence : said(journal)) {
        assertThat(sentence).as("seed %d", seed).doesNotContainPattern(forbidden);
      }
    }
  }

  private static Journal randomRun(DeliveryOrder order, Random random, boolean isManual)
      throws Exception {
    try (var cluster = start(order, 3)) {
      var faults = new LinkFaults(false, 2_000_000, 2_000_000, 0.2, 0.2, 0.3);
      cluster
          .linkEditor()
          .setFaults(cluster.links().stream().collect(Collectors.toMap(it -> it, _ -> faults)));
      cluster.manual().setOn(isManual);
      for (int i = 0; i < 50; i++) {
        var node = "n" + (1 + random.nextInt(3));
        int action = random.nextInt(20);
        if (!cluster.isRunning(node)) {
          cluster.restart(node);
        } else if (action == 0) {
          cluster.crash(node);
        } else if (action == 1) {
          cluster.linkEditor().sever(both("n1", "n3"));
          cluster.linkEditor().sever(both("n2", "n3"));
        } else if (action == 2) {
          cluster.linkEditor().healAll();
        } else if (i == 45) {
          cluster.addNode();
        } else if (action < 9 || !isManual) {
          cluster.operate(node, random.nextBoolean() ? 2 : -1).join();
        } else {
          moveAMessage(cluster, random);
        }
        eventually()
            .until(() ->
                cluster.journal().latest().flights().values().stream().allMatch(it -> it.waits()));
      }
      return cluster.journal();
    }
  }

  @ParameterizedTest
  @EnumSource
  void aBroadcastNamesItsVectorOnlyIfTheOrderReadsIt(DeliveryOrder order) throws Exception {
    try (var cluster = start(order, 3)) {
      cluster.operate("n1", 1).join();
      awaitConverged(cluster, 1);

      assertThat(lines(cluster.journal()))
          .filteredOn(OperationClaim.Broadcast.class::isInstance)
          .isNotEmpty()
          .allMatch(it -> it.text().contains("(1, 0, 0)") == (order != ARRIVAL));
    }
  }

  private static void moveAMessage(Cluster cluster, Random random) {
    var now = cluster.journal().latest();
    var waiting = now.waiting().stream().filter(now::canArrive).toList();
    if (!waiting.isEmpty()) {
      var frame = waiting.get(random.nextInt(waiting.size())).frame();
      switch (random.nextInt(6)) {
        case 0 -> cluster.manual().drop(frame);
        case 1 -> cluster.manual().duplicate(frame);
        default -> cluster.manual().deliver(frame);
      }
    }
  }

  private static List<String> why(Journal journal, long position, Status status) {
    return WhyText.of(journal.snapshotAt(position), new JournalTimes(journal), 0)
        .withStep(status)
        .lines();
  }

  /// Returns every English sentence of the bar, "Why?", speech and the list of deliveries.
  private static Set<String> said(Journal journal) {
    return Language.inEnglish(() -> {
      var all = new TreeSet<String>();
      long position = journal.begin();
      for (var status : statuses(journal)) {
        var event = journal.find(position++).orElseThrow().event();
        if (all.add(status.text().spoken() + " | " + status.totalsText())) {
          all.addAll(why(journal, position, status));
        }
        all.addAll(SpokenEvents.of(List.of(event), 1, false));
        if (event instanceof FrameDelivered) {
          all.add(EventText.line(event));
        }
      }
      return all;
    });
  }
}
