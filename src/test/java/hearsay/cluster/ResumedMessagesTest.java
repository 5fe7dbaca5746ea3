package hearsay.cluster;

import static hearsay.cluster.Clusters.events;
import static hearsay.cluster.Clusters.value;
import static org.assertj.core.api.Assertions.assertThat;

import hearsay.cluster.settings.ClusterSettings;
import hearsay.engine.crdt.ActorId;
import hearsay.engine.crdt.Item;
import hearsay.engine.crdt.Operation;
import hearsay.engine.crdt.PnCounter;
import hearsay.engine.crdt.Rule;
import hearsay.engine.crdt.Tally;
import hearsay.engine.fault.LinkFaults;
import hearsay.engine.net.transport.LossReason;
import hearsay.engine.node.gossip.GossipMode;
import hearsay.engine.node.gossip.GossipStyle;
import hearsay.engine.protocol.Message;
import hearsay.engine.protocol.MessageKind;
import hearsay.journal.event.ClientRequest;
import hearsay.journal.event.Consistency;
import hearsay.journal.event.FrameKey;
import hearsay.journal.event.JournalEntry;
import hearsay.journal.event.JournalEvent;
import hearsay.journal.event.JournalEvent.FrameDelivered;
import hearsay.journal.event.JournalEvent.FrameHeld;
import hearsay.journal.event.JournalEvent.FrameLost;
import hearsay.journal.event.JournalEvent.FrameSent;
import hearsay.journal.event.Link;
import hearsay.journal.event.Step;
import hearsay.journal.snapshot.InFlightMessage;
import hearsay.journal.steps.StepLog;
import java.io.IOException;
import java.time.Duration;
import java.util.ArrayList;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.function.BooleanSupplier;
import java.util.function.Predicate;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;
import org.junit.jupiter.params.provider.EnumSource;

/// What becomes of the messages that are moving when a run is resumed.
class ResumedMessagesTest {
  private static final Duration HOP = Duration.ofMillis(20);
  private static final Link LINK = new Link("n1", "n2");

  private final MemoryHost host = new MemoryHost();
  private final List<Cluster> clusters = new ArrayList<>();

  @AfterEach
  void close() {
    clusters.forEach(Cluster::close);
  }

  @ParameterizedTest
  @EnumSource(
      names = {
        "PN",
        "VERSIONED",
        "LWW",
        "SIBLINGS",
        "OR_SET",
        "OPERATIONS_ARRIVAL",
        "OPERATIONS_FIFO",
        "OPERATIONS_CAUSAL"
      })
  void messagesArriveAsInTheOriginalRunWithoutASecondSend(Rule rule) throws IOException {
    var source = start(settings(3).withRule(rule));
    var milk = new Operation.Add(Item.parse("milk").orElseThrow());
    take(source, new Step.Operate("n1", rule.type().isCounter() ? Operation.of(1) : milk, null));
    pass(HOP.dividedBy(2));
    take(source, new Step.Operate("n3", rule.type().isCounter() ? Operation.of(1) : milk, null));
    long position = StepLog.of(source.journal()).getLast().begin();
    var moving = source.journal().snapshotAt(position).flights();
    pass(HOP);

    var next = resume(source, position);

    assertThat(next.nowNanos()).isEqualTo(source.journal().entry(position).atNanos());
    assertThat(millisSinceStart(next, position)).isEqualTo(millisSinceStart(source, position));
    assertThat(next.journal().latest().flights()).containsAllEntriesOf(moving);
    pass(HOP);
    assertThat(arrivals(next, moving.keySet()))
        .hasSameSizeAs(moving)
        .isEqualTo(arrivals(source, moving.keySet()));
    assertThat(next.state("n2")).isEqualTo(next.state("n1"));
    assertThat(events(next, FrameSent.class)).map(FrameSent::frame).doesNotHaveDuplicates();
    assertThat(events(next, FrameHeld.class)).map(FrameHeld::frame).doesNotHaveDuplicates();
  }

  @Test
  void laterMessageDoesNotOvertake() throws IOException {
    var source = start(settings(2).withRule(Rule.OPERATIONS_ARRIVAL));
    setFaults(source, new LinkFaults(false, HOP.multipliedBy(5).toNanos(), 0, 0, 0, 0));
    var first = sendUpdate(source);
    setFaults(source, LinkFaults.NONE);

    var next = resume(source);
    take(next, new Step.Operate("n1", 10));
    await(() -> value(next, "n2") == 11);

    assertThat(events(next, FrameDelivered.class).filter(it -> it.kind() == MessageKind.OPERATION))
        .map(FrameDelivered::frame)
        .startsWith(first);
  }

  @Test
  void messageThatWasInItsSocketGetsTheFaultsOfItsLink() throws IOException {
    var source = start(settings(2).withRule(Rule.OPERATIONS_ARRIVAL));
    setFaults(source, new LinkFaults(false, 0, 0, 0, 1, 0));
    var frame = sendUpdate(source);

    var next = resume(source, after(source, sendOf(frame)));

    await(() -> value(next, "n2") == 2);
  }

  @Test
  void messageThatWasInItsSocketWaitsInManualMode() throws IOException {
    var source = start(settings(2).withManual(true));
    var frame = sendUpdate(source);

    var next = resume(source, after(source, sendOf(frame)));

    assertThat(next.journal().latest().waiting())
        .map(InFlightMessage::frame)
        .containsExactly(frame);
    next.manual().deliver(frame);
    assertThat(value(next, "n2")).isOne();
  }

  @Test
  void messageStandsStillUntilAPausedRunPlays() throws IOException {
    var source = start(settings(2));
    var frame = sendUpdate(source);
    source.time().pause();

    var next = resume(resume(source));
    pass(HOP.multipliedBy(5));

    assertThat(next.journal().latest().flights()).containsKey(frame);
    next.time().resume();
    await(() -> !arrivals(next, Set.of(frame)).isEmpty());
  }

  @Test
  void messageOutlivesItsSender() throws IOException {
    var source = start(settings(2));
    sendUpdate(source);
    source.crash("n1");

    var next = resume(source);

    await(() -> value(next, "n2") == 1);
  }

  @ParameterizedTest
  @EnumSource(names = {"SEVERED", "NODE_DOWN", "DROPPED"})
  void userCanStillLoseAMessage(LossReason reason) throws IOException {
    var source = start(settings(2));
    var frame = sendUpdate(source);
    var next = resume(source);

    switch (reason) {
      case SEVERED -> next.linkEditor().sever(Set.of(LINK));
      case NODE_DOWN -> next.crash("n2");
      default -> next.manual().drop(frame);
    }

    assertThat(events(next, FrameLost.class))
        .containsOnlyOnce(new FrameLost(frame, LINK, reason.detail()));
  }

  @Test
  void messageToANodeThatHasJustCrashedIsLost() throws IOException {
    var source = start(settings(2));
    var frame = sendUpdate(source);
    source.crash("n2");

    var next = resume(source, after(source, JournalEvent.NodeCrashed.class::isInstance));

    assertThat(events(next, FrameLost.class))
        .containsOnlyOnce(new FrameLost(frame, LINK, LossReason.NODE_DOWN.detail()));
  }

  @Test
  void lossyLinkStillLosesAMessage() throws IOException {
    var source = start(settings(2));
    setFaults(source, LinkFaults.NONE.withLoss(1));
    var frame = sendUpdate(source);

    var next = resume(source);
    pass(HOP);

    assertThat(events(next, FrameLost.class))
        .containsOnlyOnce(new FrameLost(frame, LINK, LossReason.INJECTED.detail()));
  }

  @Test
  void duplicatesKeepDistinctIds() throws IOException {
    var source = start(settings(2).withRule(Rule.OPERATIONS_ARRIVAL));
    var frame = sendUpdate(source);
    source.manual().duplicate(frame);

    var next = resume(source);
    next.manual().duplicate(frame);

    await(() -> value(next, "n2") == 3);
    assertThat(events(next, FrameDelivered.class))
        .map(FrameDelivered::frame)
        .doesNotHaveDuplicates();
  }

  @ParameterizedTest
  @CsvSource({"WRITE,1", "WRITE,3", "READ,1", "READ,3"})
  void quorumRequestIsConfirmedWithoutAskingAgain(MessageKind kind, int halfHops)
      throws IOException {
    var source = start(settings(3).withConsistency(Consistency.MAJORITY));
    take(source, kind == MessageKind.WRITE ? new Step.Operate("n1", 1) : new Step.Read("n1"));
    pass(HOP.multipliedBy(halfHops).dividedBy(2));

    var next = resume(source);
    await(() -> next.journal().latest().requests().open().isEmpty());

    assertThat(next.journal().latest().requests().latest("n1").orElseThrow().status())
        .isEqualTo(ClientRequest.Status.CONFIRMED);
    assertThat(sent(next, kind)).isEqualTo(2);
  }

  @Test
  void lateAnswerToAFinishedReadStillCausesReadRepair() throws IOException {
    var source = start(settings(3).withConsistency(Consistency.MAJORITY));
    var slow = new LinkFaults(false, HOP.multipliedBy(3).toNanos(), 0, 0, 0, 0);
    source.linkEditor().setFaults(Map.of(new Link("n3", "n1"), slow));
    source.linkEditor().sever(Set.of(new Link("n2", "n3")));
    take(source, new Step.Operate("n2", 1));
    take(source, new Step.Read("n1"));
    await(() -> source.journal().latest().requests().open().isEmpty());
    long position = source.journal().end();
    long before = sent(source, MessageKind.READ_REPAIR);
    pass(HOP.multipliedBy(5));

    var next = resume(source, position);
    pass(HOP.multipliedBy(5));

    assertThat(sent(next, MessageKind.READ_REPAIR))
        .isGreaterThan(before)
        .isEqualTo(sent(source, MessageKind.READ_REPAIR));
  }

  @ParameterizedTest
  @CsvSource({"PUSH,0", "PUSH,2", "PULL,0", "PUSH_PULL,0"})
  void roundGoesOnFromAnyArrivalWithTheSameResult(GossipStyle style, int stopAfter)
      throws IOException {
    var source = start(settings(5));
    take(source, new Step.SetGossip(new GossipMode(style, 1, stopAfter)));
    take(source, new Step.Operate("n1", 1));
    long begin = source.journal().end();
    source.rounds().finishGossip();
    var expected = roundResults(source);

    for (var entry : source.journal().read(begin, Integer.MAX_VALUE)) {
      if (entry.event() instanceof FrameDelivered
          || entry.event() instanceof JournalEvent.GossipRoundEnded) {
        try (var next = Cluster.resume(source.journal(), entry.position(), source.settings())) {
          next.rounds().finishGossip();

          assertThat(roundResults(next)).as("before %s", entry).isEqualTo(expected);
        }
      }
    }
  }

  @Test
  @Tag("long")
  void messageFromAnExternalNodeArrivesToo() throws IOException {
    var source = Clusters.start(1);
    clusters.add(source);
    source.time().pause();
    try (var external = new TinyForeignNode()) {
      var update = PnCounter.of(new ActorId("visitor", 1), new Tally(3, 0));
      external.say(source.address("n1"), new Message.Delta(update));
      Clusters.eventually().until(() -> events(source, FrameHeld.class).findAny().isPresent());

      var next = resume(source);
      next.time().resume();

      Clusters.awaitValue(next, 3);
    }
  }

  /// Returns the informed nodes, the messages and the stop counters at the end of each round.
  private static List<List<Object>> roundResults(Cluster cluster) {
    return Clusters.entries(cluster).stream()
        .filter(it -> it.event() instanceof JournalEvent.GossipRoundEnded)
        .map(it -> cluster.journal().snapshotAt(it.position() + 1).rounds())
        .map(it -> List.of(it.curves().getLast().last(), it.uselessRounds()))
        .toList();
  }

  private ClusterSettings settings(int nodes) {
    return Clusters.settings(nodes).withHost(host).withHopNanos(HOP.toNanos());
  }

  private Cluster start(ClusterSettings settings) throws IOException {
    clusters.add(Cluster.start(settings));
    pass(HOP.multipliedBy(3));
    return clusters.getLast();
  }

  private Cluster resume(Cluster source) throws IOException {
    return resume(source, source.journal().end());
  }

  private Cluster resume(Cluster source, long position) throws IOException {
    clusters.add(Cluster.resume(source.journal(), position, source.settings()));
    return clusters.getLast();
  }

  private static void take(Cluster cluster, Step step) throws IOException {
    assertThat(StepRunner.perform(cluster, step)).isEmpty();
  }

  private static void setFaults(Cluster cluster, LinkFaults faults) {
    cluster.linkEditor().setFaults(Map.of(LINK, faults));
  }

  /// Increments n1, and returns the message to n2 once it has crossed its socket.
  private FrameKey sendUpdate(Cluster cluster) throws IOException {
    take(cluster, new Step.Operate("n1", 1));
    pass(HOP.dividedBy(4));
    var now = cluster.journal().latest();
    return now.flights().values().stream()
        .filter(it -> it.link().equals(LINK) && now.wouldChangeReceiver(it))
        .map(it -> it.frame().original())
        .findAny()
        .orElseThrow();
  }

  private void pass(Duration virtualTime) {
    host.scheduler().sleep(virtualTime);
  }

  private void await(BooleanSupplier condition) {
    assertThat(host.scheduler().await(condition, Duration.ofSeconds(10))).isTrue();
  }

  private static Predicate<JournalEvent> sendOf(FrameKey frame) {
    return event -> event instanceof FrameSent sent && sent.frame().equals(frame);
  }

  /// Returns the position after the first matching event.
  private static long after(Cluster cluster, Predicate<JournalEvent> matches) {
    return Clusters.entries(cluster).stream()
        .filter(it -> matches.test(it.event()))
        .mapToLong(it -> it.position() + 1)
        .findFirst()
        .orElseThrow();
  }

  /// Returns the virtual wall time of an entry, as the timeline shows it.
  private static long millisSinceStart(Cluster cluster, long position) {
    return cluster.journal().entry(position).wallMillis() - cluster.journal().originMillis();
  }

  private static long sent(Cluster cluster, MessageKind kind) {
    return events(cluster, FrameSent.class).filter(it -> it.message().kind() == kind).count();
  }

  /// Returns the cluster time at which each of the frames has arrived.
  private static Map<FrameKey, Long> arrivals(Cluster cluster, Set<FrameKey> frames) {
    var times = new HashMap<FrameKey, Long>();
    for (JournalEntry entry : Clusters.entries(cluster)) {
      if (entry.event() instanceof FrameDelivered it && frames.contains(it.frame())) {
        times.put(it.frame(), entry.atNanos());
      }
    }
    return times;
  }
}
