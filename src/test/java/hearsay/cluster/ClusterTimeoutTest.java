package hearsay.cluster;

import static hearsay.base.text.Wording.CLUSTER;
import static hearsay.cluster.Clusters.events;
import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;
import static org.awaitility.Awaitility.await;

import hearsay.engine.crdt.Operation;
import hearsay.engine.net.transport.FrameId;
import hearsay.engine.net.transport.Interceptor;
import hearsay.engine.protocol.Frame;
import hearsay.engine.protocol.Message;
import hearsay.engine.protocol.PeerAddress;
import hearsay.journal.event.JournalEntry;
import hearsay.journal.event.JournalEvent;
import java.io.IOException;
import java.time.Duration;
import java.util.List;
import java.util.Map;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.CopyOnWriteArrayList;
import org.assertj.core.api.ThrowableAssert.ThrowingCallable;
import org.junit.jupiter.api.Test;

/// Commands wait for busy nodes, and say so when they give up.
class ClusterTimeoutTest {
  private static final long LIMIT = NodeWaits.LIMIT.toSeconds();
  private static final long RULE_LIMIT = NodeWaits.CUSTOM_RULE_LIMIT.toSeconds();

  @Test
  void pauseIsJournalledAfterASlowNodeHasFinished() throws IOException {
    try (var stuck = new StuckCluster(1)) {
      var cluster = stuck.cluster();
      stuck.block("n1");

      var pause = CompletableFuture.runAsync(cluster.time()::pause, Thread::startVirtualThread);
      await().during(Duration.ofMillis(300)).until(cluster.clock()::isStopped);
      stuck.release();
      pause.join();

      assertThat(Clusters.entries(cluster))
          .map(JournalEntry::event)
          .<Class<?>>map(Object::getClass)
          .containsSubsequence(JournalEvent.OperationsApplied.class, JournalEvent.Paused.class);
    }
  }

  @Test
  void pauseNamesAStuckNodeAndStillPauses() throws IOException {
    try (var stuck = new StuckCluster(1)) {
      stuck.block("n1");
      stuck.expireWaits();

      assertTimesOut(stuck.cluster().time()::pause, "timeout.pause", RULE_LIMIT, "n1");

      assertThat(stuck.cluster().journal().latest().isPaused()).isTrue();
    }
  }

  @Test
  void stepEndsAndReportsAStuckNodeOnce() throws IOException {
    try (var stuck = new StuckCluster(2)) {
      var cluster = stuck.cluster();
      cluster.time().pause();
      cluster.operate("n1", 1).join();
      stuck.block("n2");
      stuck.expireWaits();
      var timeouts = new CopyOnWriteArrayList<ClusterTimeout>();

      assertThat(cluster.time().step(timeouts::add)).isTrue();

      await().until(() -> cluster.journal().latest().isPaused());
      assertThat(timeouts)
          .singleElement()
          .extracting(Throwable::getMessage)
          .asString()
          .contains("n2");
    }
  }

  @Test
  void concurrentUpdatesAreNotMadeWhileANodeIsStuck() throws IOException {
    try (var stuck = new StuckCluster(1)) {
      var cluster = stuck.cluster();
      stuck.block("n1");
      stuck.expireWaits();

      assertTimesOut(
          () -> cluster.operateConcurrently(Map.of("n1", Operation.of(1))).join(),
          "timeout.batch.refused",
          RULE_LIMIT,
          "n1");

      assertThat(events(cluster, JournalEvent.OperationClicked.class)).hasSize(1);
      assertThat(cluster.clock().isPaused()).isFalse();
    }
  }

  @Test
  void concurrentUpdatesFailIfTheClockResumesBeforeAnAnswer() throws IOException {
    try (var stuck = new StuckCluster(1)) {
      var cluster = stuck.cluster();
      cluster.time().pause();
      awaitIdle(cluster);
      stuck.expireWaits();

      var outcomes = cluster.operateConcurrently(Map.of("n1", StuckCluster.BLOCKING));

      assertThatThrownBy(outcomes::join)
          .hasRootCauseInstanceOf(ClusterTimeout.class)
          .hasRootCauseMessage(CLUSTER.text("timeout.batch.late", RULE_LIMIT, "n1"));
      cluster.time().resume();
      assertThat(cluster.clock().isPaused()).isFalse();
    }
  }

  @Test
  void switchToManualModeReportsBusyNodesAndStillSwitches() throws IOException {
    try (var stuck = new StuckCluster(1)) {
      var manual = stuck.cluster().manual();
      stuck.block("n1");
      stuck.expireWaits();

      assertTimesOut(() -> manual.setOn(true), "timeout.manual", RULE_LIMIT);

      assertThat(manual.isOn()).isTrue();
    }
  }

  @Test
  void movesNameAStuckNodeAndWorkAgainOnceItIsFree() throws IOException {
    try (var stuck = new StuckCluster(2)) {
      var cluster = stuck.cluster();
      cluster.manual().setOn(true);
      stuck.expireWaits();

      assertTimesOut(
          () -> cluster.operate("n1", StuckCluster.BLOCKING).join(), "timeout.move", LIMIT, "n1");
      assertTimesOut(() -> cluster.manual().send("n1"), "timeout.move", LIMIT, "n1");

      stuck.release();
      awaitIdle(cluster);
      var name = cluster.manual().send("n1");
      assertThat(cluster.journal().latest().waiting()).anyMatch(it -> name.equals(it.name()));
    }
  }

  @Test
  void moveReportsAMessageThatDoesNotCrossItsSocket() throws IOException {
    var time = new ExpiringTime();
    try (var cluster = time.start(Clusters.settings(2).withManual(true))) {
      cluster.time().pause();
      cluster.manual().send("n1"); // opens the connection
      awaitIdle(cluster);
      cluster.member("n2").transport().intercept(new BlackHole());
      time.expireWaits();

      assertTimesOut(() -> cluster.manual().send("n1"), "timeout.message", LIMIT, "n2");
    }
  }

  @Test
  void crashOfItsReceiverEndsTheWaitForAMessage() throws IOException {
    try (var cluster = Cluster.start(Clusters.settings(2).withManual(true))) {
      cluster.member("n2").transport().intercept(new BlackHole());
      var send =
          CompletableFuture.supplyAsync(
              () -> cluster.manual().send("n1"), Thread::startVirtualThread);
      await().until(() -> events(cluster, JournalEvent.FrameSent.class).findAny().isPresent());

      cluster.crash("n2");

      assertThat(send.join()).isEqualTo("m1");
    }
  }

  @Test
  void stuckNodeDoesNotKeepItsClusterFromRetiring() throws IOException {
    try (var stuck = new StuckCluster(1)) {
      var cluster = stuck.cluster();
      stuck.block("n1");
      stuck.expireWaits();

      cluster.retire(true);

      assertThat(cluster.clock().isPaused()).isTrue();
      cluster.reactivate();
      assertThat(cluster.clock().isPaused()).isFalse();
    }
  }

  @Test
  void deadlineEndsAPollWhoseConditionNeverHolds() {
    var time = new ExpiringTime();
    var deadline = new Deadline(NodeWaits.LIMIT, time);
    var answers = List.of(false, false, true).iterator();
    assertThat(deadline.await(answers::next)).isTrue();

    time.expireWaits();

    assertThat(deadline.await(() -> false)).isFalse();
    assertThat(deadline.await(() -> true)).isTrue();
  }

  private static void awaitIdle(Cluster cluster) {
    await()
        .until(() -> cluster.nodes().stream().allMatch(it -> cluster.member(it).runner().isIdle()));
  }

  private static void assertTimesOut(ThrowingCallable command, String key, Object... arguments) {
    assertThatThrownBy(command)
        .isInstanceOf(ClusterTimeout.class)
        .hasMessage(CLUSTER.text(key, arguments));
  }

  /// Keeps every arriving message from the cluster, as if it were still in its socket.
  private static final class BlackHole implements Interceptor {
    @Override
    public boolean onSend(PeerAddress from, PeerAddress to, Message message) {
      return true;
    }

    @Override
    public boolean onArrival(PeerAddress to, FrameId id, Frame frame) {
      return true;
    }
  }
}
