package hearsay.cluster;

import static org.assertj.core.api.Assertions.assertThat;

import hearsay.Seeds;
import hearsay.cluster.clock.Pace;
import hearsay.cluster.settings.ClusterSettings;
import hearsay.engine.crdt.Operation;
import hearsay.engine.crdt.Rule;
import hearsay.engine.protocol.MessageKind;
import hearsay.journal.event.JournalEntry;
import hearsay.journal.event.JournalEvent;
import hearsay.journal.event.Link;
import hearsay.journal.event.Step;
import java.io.IOException;
import java.time.Duration;
import java.util.List;
import java.util.Random;
import java.util.stream.Stream;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.Arguments;
import org.junit.jupiter.params.provider.MethodSource;

/// A node replays its log, asks its peers, and is repaired by an answer. Time is virtual.
class StartupTest {
  private static final Pace PACE = new Pace(Pace.LECTURE_HOP_NANOS);

  private MemoryHost host;
  private Cluster cluster;
  private Random random;

  static Stream<Arguments> runs() {
    return Seeds.from(1, Long.getLong("sequences", 10))
        .boxed()
        .flatMap(seed -> Stream.of(Rule.VERSIONED, Rule.PN).map(it -> Arguments.of(it, seed)));
  }

  private static ClusterSettings five(Rule rule) {
    return ClusterSettings.of(5).withRule(rule).withHopNanos(PACE.hopNanos());
  }

  private void start(ClusterSettings settings, long seed) throws IOException {
    host = new MemoryHost(seed);
    random = new Random(new Random(seed).nextLong());
    cluster = Cluster.start(settings.withSeed(seed).withHost(host));
    for (int i = 0; i < 3; i++) {
      click("n1");
    }
    pass(5 + 10 * random.nextDouble());
  }

  @AfterEach
  void close() {
    cluster.close();
  }

  private void pass(double hops) {
    host.scheduler().sleep(Duration.ofNanos((long) (hops * PACE.hopNanos())));
  }

  private void take(Step step) throws IOException {
    StepRunner.perform(cluster, step);
  }

  private void click(String node) throws IOException {
    take(new Step.Operate(node, Operation.of(1)));
  }

  /// Lets n1 miss an update, and returns the position of its restart.
  private long restartStale(ClusterSettings settings, long seed) throws IOException {
    start(settings, seed);
    take(new Step.Crash("n1"));
    click("n2");
    pass(3 + 10 * random.nextDouble());
    long begin = cluster.journal().end();
    take(new Step.Restart("n1"));
    return begin;
  }

  private List<JournalEntry> since(long position) {
    return cluster.journal().read(position, Integer.MAX_VALUE);
  }

  private List<JournalEntry> messagesOf(String node, long position) {
    return since(position).stream()
        .filter(it ->
            it.event() instanceof JournalEvent.FrameSent sent
                && (sent.link().from().equals(node) || sent.link().to().equals(node)))
        .toList();
  }

  private boolean isStale(String node) {
    return cluster.state(node).lacks(cluster.state("n2"));
  }

  /// The first message that changes the node was sent in the step that handled the node's question.
  private void assertAnAnswerRepairs(String node, long position) {
    var events = since(position).stream().map(JournalEntry::event).toList();
    var deliveries =
        events.stream()
            .filter(JournalEvent.FrameDelivered.class::isInstance)
            .map(JournalEvent.FrameDelivered.class::cast)
            .toList();
    var repair =
        deliveries.stream()
            .filter(it -> it.link().to().equals(node) && !it.after().equals(it.before()))
            .findFirst()
            .orElseThrow();
    var earlier =
        events.stream()
            .takeWhile(
                it -> !(it instanceof JournalEvent.FrameSent s && s.frame().equals(repair.frame())))
            .toList();
    var cause =
        deliveries.stream()
            .filter(it -> it.link().to().equals(repair.link().from()) && earlier.contains(it))
            .toList()
            .getLast();

    assertThat(repair.kind()).isIn(MessageKind.PUSH, MessageKind.REQUEST);
    assertThat(cause.link()).isEqualTo(repair.link().reversed());
    assertThat(cause.kind()).isIn(MessageKind.PULL, MessageKind.DIGEST);
    assertThat(isStale(node)).isFalse();
  }

  @Tag("long")
  @ParameterizedTest(name = "{0}, seed {1}")
  @MethodSource("runs")
  void aNodeReplaysItsLogAndThenIsRepairedByAnAnswer(Rule rule, long seed) throws IOException {
    long begin = restartStale(five(rule).withLog(true), seed);
    pass(5);

    var restart =
        since(begin).stream()
            .filter(it -> it.event() instanceof JournalEvent.LogRecovered)
            .findFirst()
            .orElseThrow();
    long records = ((JournalEvent.LogRecovered) restart.event()).records();
    assertThat(records).isGreaterThanOrEqualTo(4);
    assertThat(messagesOf("n1", begin).getFirst().atNanos() - restart.atNanos())
        .isGreaterThanOrEqualTo((long) (PACE.rate() * PACE.replayNanos(records)));
    assertAnAnswerRepairs("n1", begin);
  }

  @Tag("long")
  @ParameterizedTest(name = "{0}, seed {1}")
  @MethodSource("runs")
  void aNodeWithoutALogIsRepairedByAnAnswer(Rule rule, long seed) throws IOException {
    long begin = restartStale(five(rule), seed);
    pass(2.1);

    assertAnAnswerRepairs("n1", begin);
  }

  @Tag("long")
  @ParameterizedTest(name = "{0}, seed {1}")
  @MethodSource("runs")
  void aNewcomerIsRepairedByAnAnswer(Rule rule, long seed) throws IOException {
    start(seed % 2 == 0 ? five(rule).withSomeDiscovery() : five(rule), seed);
    long begin = cluster.journal().end();

    take(new Step.Join(1, null));
    pass(2.1);

    assertAnAnswerRepairs("n6", begin);
  }

  @Test
  void aNodeThatAsksAfterALostPushIsRepairedByTheAnswer() throws IOException {
    start(five(Rule.VERSIONED).withNodes(2), 1);
    take(new Step.Round("n2")); // so that its timer does not run out first
    pass(2.1);
    click("n2");
    pass(0.1);
    take(new Step.Intercept(Step.Intercept.Action.DROP, new Link("n2", "n1"), null));
    long begin = cluster.journal().end();

    take(new Step.Round("n1"));
    pass(2.1);

    assertAnAnswerRepairs("n1", begin);
  }

  @Test
  void aCrashDuringTheReplayLeavesNoMessageAndTheNextRestartWorks() throws IOException {
    long begin = restartStale(five(Rule.VERSIONED).withLog(true), 1);
    pass(1);

    take(new Step.Crash("n1"));
    pass(5);
    assertThat(messagesOf("n1", begin)).isEmpty();

    take(new Step.Restart("n1"));
    pass(5);
    assertAnAnswerRepairs("n1", begin);
  }

  @Test
  void aPauseHoldsTheReplay() throws IOException {
    long begin = restartStale(five(Rule.VERSIONED).withLog(true), 1);

    cluster.time().pause();
    pass(10);
    assertThat(messagesOf("n1", begin)).isEmpty();

    cluster.time().resume();
    pass(5);
    assertAnAnswerRepairs("n1", begin);
  }

  @Test
  void anotherStepEndsTheReplay() throws IOException {
    restartStale(five(Rule.PN).withLog(true), 1);

    click("n1");
    pass(1.1);

    assertThat(cluster.state("n3").lacks(cluster.state("n1"))).isFalse();
  }

  @Test
  void aRunThatContinuesDuringTheReplayRepairsTheNode() throws IOException {
    restartStale(five(Rule.VERSIONED).withLog(true), 1);
    pass(1);

    try (var before = cluster) {
      cluster = Cluster.resume(before.journal(), before.journal().end(), before.settings());
    }
    pass(2.1);

    assertThat(isStale("n1")).isFalse();
  }

  @Test
  void withoutAMessageDelayTheNodeIsLinkedAtOnce() throws IOException {
    restartStale(five(Rule.VERSIONED).withLog(true).withHopNanos(0), 1);

    assertThat(cluster.journal().latest().node("n1").orElseThrow().peers()).hasSize(4);
  }

  @Test
  void aNodeThatRestartsWhilePausedLearnsNothing() throws IOException {
    start(five(Rule.PN).withNodes(2), 1);
    take(new Step.Crash("n2"));
    cluster.time().pause();

    take(new Step.Restart("n2"));
    pass(10);

    assertThat(cluster.state("n1").asCounter().value()).isEqualTo(3);
    assertThat(cluster.state("n2").asCounter().value()).isZero();
  }
}
