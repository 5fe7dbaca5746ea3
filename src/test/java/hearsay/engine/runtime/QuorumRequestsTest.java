package hearsay.engine.runtime;

import static hearsay.engine.node.quorum.ConsistencyLevel.ALL;
import static hearsay.engine.runtime.RecordingTransport.ADDRESS;
import static hearsay.engine.runtime.RecordingTransport.PEER;
import static java.util.concurrent.TimeUnit.SECONDS;
import static org.assertj.core.api.Assertions.assertThat;
import static org.awaitility.Awaitility.await;

import hearsay.engine.crdt.ActorId;
import hearsay.engine.crdt.PnCounter;
import hearsay.engine.crdt.Rule;
import hearsay.engine.crdt.Tally;
import hearsay.engine.node.Event;
import hearsay.engine.node.NodeSettings;
import hearsay.engine.node.RecoveredState;
import hearsay.engine.node.quorum.Coordinator;
import hearsay.engine.protocol.Message;
import hearsay.engine.protocol.MessageKind;
import hearsay.engine.wal.Log;
import java.util.List;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.CopyOnWriteArrayList;
import java.util.stream.Stream;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;

/// Tests one of two replicas. The other replica never answers.
class QuorumRequestsTest {
  private static final long TIMEOUT_NANOS = 1_000_000_000L;

  private final RecordingTransport transport = new RecordingTransport();
  private final SteppedClock clock = new SteppedClock();
  private final StubLog log = new StubLog();
  private final NodeSettings settings =
      NodeSettings.of(new ActorId("a", 1), ADDRESS, Rule.PN)
          .with(new RecoveredState(PnCounter.empty(), RecoveredState.Kind.LOG));
  private final NodeRunner node =
      NodeRunner.start(settings, List.of(), transport, clock, NodeObserver.NONE, 1, log);

  @BeforeEach
  void setReplicas() {
    node.setReplicas(List.of(ADDRESS, PEER));
  }

  @AfterEach
  void close() {
    log.release();
    node.close();
  }

  @Test
  void reportsProgressAndTimesOutOnTheNodesClock() {
    var answers = new CopyOnWriteArrayList<Integer>();
    var listener =
        new ClientCall.Listener() {
          @Override
          public void progressed(int count, int round) {
            answers.add(count);
          }
        };
    var write = node.call(ClientCall.Write.of(1), ALL, TIMEOUT_NANOS, listener);
    await().until(() -> !answers.isEmpty() && node.isIdle());
    assertThat(write).isNotDone();
    assertThat(answers).containsOnly(1);

    clock.advance(TIMEOUT_NANOS);

    assertThat(outcome(write)).isInstanceOf(QuorumOutcome.Unconfirmed.class);
    assertThat(node.pendingQuorums()).isZero();
  }

  @Test
  @Tag("long")
  void refusesAWriteBeyondTheLimitWithoutApplyingIt() {
    var reads =
        Stream.generate(() -> node.read(ALL, TIMEOUT_NANOS))
            .limit(Coordinator.MAX_PENDING)
            .toList();

    assertRefused(node.write(1, 0, ALL, TIMEOUT_NANOS), Outcome.Cause.QUEUE_FULL);
    assertThat(reads).noneMatch(CompletableFuture::isDone);
  }

  @Test
  void refusesAWriteThatTheLocalDiskRejects() {
    log.answer = new Log.Appended.NotWritten("full");

    assertRefused(node.write(1, 0, ALL, TIMEOUT_NANOS), Outcome.Cause.DISK);
  }

  @Test
  void aCrashEndsWaitingRequestsAndRefusesLaterOnes() {
    var read = node.read(ALL, TIMEOUT_NANOS);
    await().until(node::isIdle);

    node.crash();

    assertThat(outcome(read)).isInstanceOf(QuorumOutcome.Unconfirmed.class);
    assertRefused(node.write(1, 0, ALL, TIMEOUT_NANOS), Outcome.Cause.STOP);
  }

  @Test
  void aCrashReturnsOnlyAfterAnotherThreadHasEndedTheRequests() {
    var crashing = Thread.currentThread();
    var isEnding = new CompletableFuture<Boolean>();
    var socket = new CompletableFuture<Runnable>();
    // As when a closed socket reports to the node: that thread then runs the node's loop.
    var observer =
        new NodeObserver() {
          @Override
          public void stopped() {
            Thread.ofVirtual().start(socket.join());
            isEnding.join();
          }
        };
    var listener =
        new ClientCall.Listener() {
          @Override
          public void ended(QuorumOutcome outcome) {
            isEnding.complete(true);
            await().until(() -> crashing.getState() == Thread.State.TIMED_WAITING);
          }
        };
    var other =
        NodeRunner.start(
            NodeSettings.of(new ActorId("b", 1), ADDRESS, Rule.PN),
            List.of(),
            new RecordingTransport(),
            clock,
            observer,
            1,
            null);
    socket.complete(() -> other.offer(new Event.ConnectionLost(PEER)));
    other.setReplicas(List.of(ADDRESS, PEER));
    var read = other.call(new ClientCall.Read(), ALL, TIMEOUT_NANOS, listener);

    other.crash();

    assertThat(read).isDone();
  }

  @Test
  void aReplicaConfirmsOnlyAfterItsLogHasTheWrite() {
    var entries = PnCounter.of(new ActorId("b", 1), new Tally(5, 0));
    var confirmation = "sent " + MessageKind.WRITE_ACK;
    log.isHanging = true;

    transport.bring(new Message.Write(1, entries));
    await().until(() -> log.begun.get() == 1 && node.isIdle());
    assertThat(transport.log).doesNotContain(confirmation);
    log.release();

    await().until(() -> transport.log.contains(confirmation));
    assertThat(log.records.getFirst().changed()).isEqualTo(entries);
  }

  private void assertRefused(CompletableFuture<QuorumOutcome> write, Outcome.Cause expected) {
    assertThat(outcome(write))
        .matches(outcome ->
            outcome instanceof QuorumOutcome.Failed(Outcome.Refused(var cause, _))
                && cause == expected);
    assertThat(node.state().asCounter().value()).isZero();
  }

  private static QuorumOutcome outcome(CompletableFuture<QuorumOutcome> request) {
    return request.orTimeout(20, SECONDS).join();
  }
}
