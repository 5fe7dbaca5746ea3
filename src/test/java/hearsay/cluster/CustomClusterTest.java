package hearsay.cluster;

import static hearsay.cluster.Clusters.awaitConverged;
import static hearsay.cluster.Clusters.awaitValue;
import static hearsay.cluster.Clusters.events;
import static hearsay.cluster.Clusters.eventually;
import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatIOException;
import static org.assertj.core.api.Assertions.assertThatIllegalArgumentException;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import hearsay.cluster.settings.ClusterSettings;
import hearsay.engine.crdt.Feature;
import hearsay.engine.crdt.Item;
import hearsay.engine.crdt.Operation;
import hearsay.engine.crdt.Rule;
import hearsay.engine.crdt.Update;
import hearsay.engine.rule.CustomRule;
import hearsay.engine.rule.RuleFault;
import hearsay.engine.rule.TestRules;
import hearsay.engine.runtime.Outcome;
import hearsay.journal.event.JournalEvent;
import hearsay.journal.event.Topology;
import hearsay.journal.verdict.Verdict;
import java.io.IOException;
import java.math.BigInteger;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.concurrent.CopyOnWriteArrayList;
import java.util.concurrent.CountDownLatch;
import java.util.concurrent.Semaphore;
import java.util.concurrent.atomic.AtomicBoolean;
import java.util.concurrent.atomic.AtomicInteger;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.EnumSource;

/// Rules that the user wrote, on real sockets.
class CustomClusterTest {
  private final List<Cluster> clusters = new ArrayList<>();
  private final ExpiringTime time = new ExpiringTime();

  @AfterEach
  void close() {
    clusters.forEach(Cluster::close);
  }

  @Test
  void correctCounterSurvivesAPartitionARestartAndChangesOfMembership() throws IOException {
    var cluster = start(TestRules.counter(), 3);
    cluster.linkEditor().sever(cluster.links());
    cluster.operate("n1", Operation.of(10)).join();
    cluster.operate("n2", Operation.of(-1)).join();
    cluster.linkEditor().heal(cluster.links());
    awaitConverged(cluster, 9);

    cluster.crash("n1");
    cluster.restart("n1");
    cluster.operate("n1", Operation.of(1)).join();
    cluster.removeNode("n2");
    cluster.addNode();

    awaitConverged(cluster, 10);
    assertThat(cluster.journal().latest().ruleName()).isEqualTo("mine.py");
  }

  @Test
  void heldButtonsLoseNoUpdate() throws IOException {
    var cluster = start(TestRules.counter(), 3);

    for (int click = 0; click < 60; click++) {
      var _ = cluster.operate("n" + (1 + click % 3), Operation.of(1));
    }

    awaitConverged(cluster, 60);
  }

  @Test
  void concurrentUpdatesExposeACounterThatTakesTheMaximum() throws IOException {
    var cluster = start(TestRules.oneNumber(BigInteger::max), 2);

    cluster.operateConcurrently(Map.of("n1", Operation.of(1), "n2", Operation.of(10))).join();

    eventually()
        .until(() ->
            Verdict.of(cluster.journal().latest()) instanceof Verdict.AgreeButWrong wrong
                && wrong.value().intValue() == 10
                && wrong.acknowledged().intValue() == 11);
  }

  @Test
  void correctCartConverges() throws IOException {
    var cluster = start(TestRules.cart(), 3);

    cluster.operate("n1", new Operation.Add(Item.MILK)).join();
    cluster.operate("n1", new Operation.Remove(Item.MILK)).join();
    cluster.operate("n2", new Operation.Add(Item.EGGS)).join();

    eventually()
        .until(() ->
            Verdict.of(cluster.journal().latest())
                .equals(new Verdict.CartConverged(3, Set.of(Item.EGGS))));
  }

  @Test
  void numbersAndTimesContinueAcrossForks() throws IOException {
    var seen = new CopyOnWriteArrayList<Update>();
    var cluster =
        start(
            TestRules.counter(
                0L,
                (state, update) -> seen.add(update) ? state + 1 : state,
                Math::max,
                BigInteger::valueOf),
            1);
    cluster.operate("n1", Operation.of(10), 3_600_000).join();

    var first = fork(cluster, cluster.settings());
    first.operate("n1", Operation.of(10)).join();
    var second = fork(first, cluster.settings());
    second.operate("n1", Operation.of(10)).join();

    assertThat(seen).extracting(Update::number).containsExactly(1L, 2L, 3L);
    assertThat(seen).extracting(Update::timeMillis).isSorted().doesNotHaveDuplicates();
    awaitValue(second, 3);
    awaitValue(cluster, 1);
  }

  @Test
  void forkNeedsTheCodeThatMadeTheStates() throws IOException {
    var cluster = start(TestRules.counter(), 1);
    cluster.operate("n1", Operation.of(1)).join();
    var builtIn = ClusterSettings.of(1);

    for (var other :
        List.of(
            builtIn, builtIn.withRule(TestRules.counter()), builtIn.withRule(TestRules.cart()))) {
      assertThatIllegalArgumentException()
          .isThrownBy(() -> fork(cluster, other))
          .withMessageContaining("mine.py");
    }
  }

  @Test
  void endlessLoopBlocksNeitherCommandsNorOtherNodes() throws Exception {
    var isStuck = new Semaphore(0);
    var interrupts = new AtomicInteger();
    var cluster =
        start(
            TestRules.counter(
                0L,
                (state, update) -> {
                  if (update.operation().equals(Operation.of(-1))) {
                    isStuck.release();
                    try {
                      new CountDownLatch(1).await();
                    } catch (InterruptedException stopped) {
                      interrupts.incrementAndGet();
                    }
                  }
                  return state + 1;
                },
                Math::max,
                BigInteger::valueOf),
            3);

    var atCrash = cluster.operate("n1", Operation.of(-1));
    var atClose = cluster.operate("n2", Operation.of(-1));
    eventually().until(() -> isStuck.tryAcquire(2));
    time.expireWaits();
    assertThatThrownBy(cluster.time()::pause).isInstanceOf(ClusterTimeout.class);
    time.resume();
    cluster.time().resume();
    cluster.operate("n3", Operation.of(1)).join();
    cluster.crash("n1");
    eventually().until(atCrash::isDone);
    cluster.restart("n1");
    eventually().until(() -> Clusters.value(cluster, "n1") == 1);
    cluster.close();
    eventually().until(atClose::isDone);

    assertThat(interrupts).hasValue(2);
    assertThat(List.of(atCrash.join(), atClose.join())).allMatch(Outcome.Refused.class::isInstance);
    assertThat(events(cluster, JournalEvent.OperationsApplied.class)).hasSize(1);
    assertThat(events(cluster, JournalEvent.RuleFailed.class)).isEmpty();
  }

  @Test
  void deadRunnerIsReportedOncePerNodeAndTheNodesKeepRunning() throws IOException {
    var isDead = new AtomicBoolean();
    var exit = TestRules.fault(RuleFault.Kind.EXIT);
    var cluster =
        start(
            TestRules.counter(
                0L,
                (state, _) -> state,
                Math::max,
                state -> {
                  if (isDead.get()) {
                    throw exit;
                  }
                  return BigInteger.valueOf(state);
                }),
            2);

    isDead.set(true);
    cluster.addNode();
    eventually()
        .until(() -> {
          cluster.nodes().forEach(cluster::runRound);
          return cluster.nodes().stream()
              .allMatch(node ->
                  events(cluster, JournalEvent.FrameDelivered.class)
                          .filter(frame ->
                              frame.link().to().equals(node)
                                  && frame.reason().equals(exit.detail()))
                          .count()
                      >= 3);
        });

    assertThat(events(cluster, JournalEvent.RuleFailed.class))
        .extracting(JournalEvent.RuleFailed::node)
        .containsExactlyInAnyOrder("n1", "n2", "n3");
    assertThat(Clusters.running(cluster)).hasSize(3);
    assertThat(cluster.operate("n1", Operation.of(1)).join())
        .isEqualTo(new Outcome.Refused(Outcome.Cause.COUNTER, exit.detail()));
    assertThatIOException().isThrownBy(() -> Cluster.start(cluster.settings())).withCause(exit);
  }

  @Test
  void customCounterRefusesWhatOnlyBuiltInCountersCanDo() throws IOException {
    var cluster = start(TestRules.counter(), 1);
    var settings = cluster.settings();

    assertThat(Feature.values())
        .noneMatch(
            feature -> Rule.CUSTOM_COUNTER.supports(feature) || Rule.CUSTOM_CART.supports(feature));
    assertThatThrownBy(() -> cluster.read("n1")).hasMessage(Feature.QUORUMS.reason().text());
    assertThatThrownBy(() -> cluster.setAmnesia(true))
        .hasMessage(Feature.INJECTED_BUGS.reason().text());
    assertThatThrownBy(cluster::startExternalNode)
        .hasMessage(Feature.EXTERNAL_NODES.reason().text());
    assertThatThrownBy(() -> settings.withLog(true)).hasMessage(Feature.LOG.reason().text());
    assertThatIllegalArgumentException().isThrownBy(() -> cluster.addNodes(12));
    assertThat(settings.withRule(Rule.PN).custom()).isNull();
    assertThat(settings.withTopology(Topology.MESH).custom()).isSameAs(settings.custom());
  }

  @ParameterizedTest
  @EnumSource(names = {"CUSTOM_COUNTER", "CUSTOM_CART"})
  void noTextNamesACustomRule(Rule rule) {
    assertThat(List.of(rule.keyword(), rule.name())).allMatch(name -> Rule.parse(name).isEmpty());
  }

  private Cluster start(CustomRule rule, int nodes) throws IOException {
    clusters.add(time.start(ClusterSettings.of(nodes).withRule(rule)));
    return clusters.getLast();
  }

  private Cluster fork(Cluster source, ClusterSettings base) throws IOException {
    clusters.add(Clusters.resume(source.journal(), base));
    return clusters.getLast();
  }
}
