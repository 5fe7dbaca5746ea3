package hearsay.engine.runtime;

import static org.assertj.core.api.Assertions.assertThat;
import static org.awaitility.Awaitility.await;

import hearsay.base.text.Detail;
import hearsay.engine.crdt.ActorId;
import hearsay.engine.crdt.PnCounter;
import hearsay.engine.crdt.Rule;
import hearsay.engine.crdt.Tally;
import hearsay.engine.net.transport.FrameId;
import hearsay.engine.net.transport.LossReason;
import hearsay.engine.node.Event;
import hearsay.engine.node.NodeObservation;
import hearsay.engine.node.NodeSettings;
import hearsay.engine.protocol.Message;
import hearsay.engine.protocol.PeerAddress;
import java.math.BigInteger;
import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.CopyOnWriteArrayList;
import java.util.concurrent.CountDownLatch;
import java.util.concurrent.TimeUnit;
import java.util.concurrent.atomic.AtomicInteger;
import java.util.stream.IntStream;
import org.jspecify.annotations.Nullable;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;

class NodeRunnerTest {
  private static final ActorId ACTOR = new ActorId("n1", 1);
  private static final ActorId OTHER = new ActorId("n2", 2);
  private static final Duration GENEROUS = Duration.ofSeconds(60);

  private final RecordingTransport transport = new RecordingTransport();
  private final SteppedClock clock = new SteppedClock();
  private final Watch watch = new Watch();
  private @Nullable NodeRunner started;

  private final class Watch implements NodeObserver {
    final List<NodeObservation> facts = new CopyOnWriteArrayList<>();
    final List<LossReason> dropped = new CopyOnWriteArrayList<>();
    final AtomicInteger failures = new AtomicInteger();
    final CountDownLatch mayGoOn = new CountDownLatch(1);
    volatile boolean isHolding;
    Runnable then = () -> {};

    @Override
    public void stepped(@Nullable FrameId cause, List<NodeObservation> stepFacts, long nowNanos) {
      facts.addAll(stepFacts);
      if (stepFacts.stream().anyMatch(NodeObservation.OperationsApplied.class::isInstance)) {
        transport.log.add("published");
      }
      if (isHolding) {
        awaitQuietly(mayGoOn);
      }
      then.run();
    }

    @Override
    public void frameDropped(FrameId id, PeerAddress from, LossReason reason) {
      dropped.add(reason);
    }

    @Override
    public void failed(Throwable cause) {
      failures.incrementAndGet();
    }

    @Override
    public void stopped() {
      transport.log.add("stopped");
    }
  }

  private static void awaitQuietly(CountDownLatch latch) {
    try {
      latch.await();
    } catch (InterruptedException interrupted) {
      Thread.currentThread().interrupt();
    }
  }

  private NodeRunner start(Rule rule) {
    var settings = NodeSettings.of(ACTOR, RecordingTransport.ADDRESS, rule);
    started =
        NodeRunner.start(
            settings, List.of(RecordingTransport.PEER), transport, clock, watch, 1, null);
    return started;
  }

  @AfterEach
  void stop() {
    watch.mayGoOn.countDown();
    if (started != null) {
      started.crash();
    }
  }

  private static BigInteger value(long value) {
    return BigInteger.valueOf(value);
  }

  @Test
  void anOperationIsAcknowledgedWithTheStateItLeft() {
    var runner = start(Rule.PN);

    var outcome = runner.operate(5, 2).join();

    assertThat(outcome).isEqualTo(new Outcome.Acknowledged(runner.state()));
    assertThat(runner.state().asCounter().value()).isEqualTo(value(3));
  }

  @Test
  void factsArePublishedBeforeFramesLeaveAndUsersAreAnsweredLast() {
    var runner = start(Rule.PN);
    transport.log.clear();

    runner.operate(1, 0).thenRun(() -> transport.log.add("answered")).join();

    assertThat(transport.log).containsSubsequence("published", "sent DELTA", "answered");
  }

  @Test
  @Tag("long")
  void operationsOfManyCallersAreAllAppliedByTheCore() throws InterruptedException {
    var runner = start(Rule.PN);
    var callers = new ArrayList<Thread>();
    for (var caller = 0; caller < 4; caller++) {
      callers.add(
          Thread.ofPlatform()
              .start(() -> {
                for (var i = 0; i < 10_000; i++) {
                  runner.operate(1, 0).join();
                }
              }));
    }
    for (var caller : callers) {
      caller.join();
    }

    assertThat(runner.state().asCounter().value()).isEqualTo(value(40_000));
    assertThat(appliedIncrements()).isEqualTo(40_000);
  }

  @Test
  void everyOperationOfABurstIsAcknowledged() {
    var runner = start(Rule.PN);

    var answers = IntStream.range(0, 1_000).mapToObj(_ -> runner.operate(1, 0)).toList();

    assertThat(answers).allMatch(answer -> answer.join() instanceof Outcome.Acknowledged);
    assertThat(runner.state().asCounter().value()).isEqualTo(value(answers.size()));
  }

  private long appliedIncrements() {
    return watch.facts.stream()
        .mapToLong(
            fact -> fact instanceof NodeObservation.OperationsApplied done ? done.increments() : 0)
        .sum();
  }

  @Test
  void anOperationThatWouldPassTheBoundIsRefusedAlone() {
    var runner = start(Rule.PN);
    runner.operate(Tally.MAX - 2, 0).join();
    watch.isHolding = true;
    var holder = Thread.ofVirtual().start(() -> runner.operate(1, 0));
    await().atMost(GENEROUS).until(() -> !runner.isIdle());

    var tooMuch = runner.operate(2, 0);
    var fits = runner.operate(1, 0);
    watch.isHolding = false;
    watch.mayGoOn.countDown();

    assertThat(tooMuch.join()).isInstanceOf(Outcome.Refused.class);
    assertThat(fits.join()).isInstanceOf(Outcome.Acknowledged.class);
    assertThat(runner.operate(1, 0).join()).isInstanceOf(Outcome.Refused.class);
    assertThat(runner.state().asCounter().value()).isEqualTo(BigInteger.valueOf(Tally.MAX));
    assertThat(holder.isVirtual()).isTrue();
  }

  @Test
  void anAbsurdAmountIsRefusedAndTheNodeRunsOn() {
    var runner = start(Rule.PN);

    assertThat(runner.operate(Long.MAX_VALUE, Long.MAX_VALUE).join())
        .isInstanceOf(Outcome.Refused.class);

    runner.operate(1, 0).join();
    assertThat(runner.state().asCounter().value()).isEqualTo(value(1));
  }

  @Test
  void underPart0OperationsAreSteppedOneByOne() {
    var runner = start(Rule.VERSIONED);

    var outcome = runner.operate(3, 1).join();

    assertThat(outcome).isEqualTo(new Outcome.Acknowledged(runner.state()));
    assertThat(runner.state().version()).isEqualTo(value(4));
    assertThat(watch.facts)
        .filteredOn(NodeObservation.OperationsApplied.class::isInstance)
        .hasSize(4);
  }

  @Test
  void underPart0ADecrementAtZeroIsRefused() {
    var runner = start(Rule.VERSIONED);

    assertThat(runner.operate(0, 1).join()).isInstanceOf(Outcome.Refused.class);
    assertThat(watch.facts).anyMatch(NodeObservation.OperationsRefused.class::isInstance);
  }

  @Test
  void framesOverTheBoundAreDroppedAndReportedAndNoOperationIs() {
    var runner = start(Rule.PN);
    watch.isHolding = true;
    Thread.startVirtualThread(() -> runner.operate(1, 0));
    await().atMost(GENEROUS).until(() -> !runner.isIdle());

    int room = Mailbox.MAX_FRAMES / 2; // for one connection
    for (var i = 0; i < room + 7; i++) {
      transport.bring(delta(i + 1));
    }
    var operation = runner.operate(1, 0);
    watch.isHolding = false;
    watch.mayGoOn.countDown();

    assertThat(operation.join()).isInstanceOf(Outcome.Acknowledged.class);
    await().atMost(GENEROUS).until(runner::isIdle);
    assertThat(watch.dropped).hasSize(7).containsOnly(LossReason.MAILBOX_FULL);
    assertThat(runner.state().asCounter().value()).isEqualTo(value(room + 2));
  }

  @Test
  void whoAsksDoesNotWaitForAllFramesThatCameMeanwhile() throws Exception {
    var runner = start(Rule.PN);
    var hasReturned = new CountDownLatch(1);
    var steps = new AtomicInteger();
    watch.then =
        () -> {
          switch (steps.incrementAndGet()) {
            case 1 -> List.of(delta(1), delta(2)).forEach(transport::bring);
            case 2 -> SerialLoopTest.outstay();
            default -> awaitQuietly(hasReturned);
          }
        };

    var asked = CompletableFuture.supplyAsync(() -> runner.operate(1, 0));

    asked.get(20, TimeUnit.SECONDS);
    hasReturned.countDown();
  }

  private static Message delta(long increments) {
    return new Message.Delta(PnCounter.of(OTHER, new Tally(increments, 0)));
  }

  @Test
  void aFrameTeachesTheNodeAndIsReportedWithItsId() {
    var runner = start(Rule.PN);

    transport.bring(delta(4));

    assertThat(runner.state().asCounter().value()).isEqualTo(value(4));
    assertThat(watch.facts).filteredOn(NodeObservation.FrameHandled.class::isInstance).hasSize(1);
  }

  @Test
  void roundsComeWithTheClock() {
    start(Rule.PN);
    transport.log.clear();

    clock.advance(TimeUnit.SECONDS.toNanos(3));

    assertThat(transport.log).contains("sent DIGEST");
    assertThat(clock.waiting()).as("one timer is armed").isEqualTo(1);
  }

  @Test
  void roundsComeWhileFramesNeverCease() {
    var runner = start(Rule.PN);
    var left = new AtomicInteger(200);
    watch.then =
        () -> {
          if (left.getAndDecrement() > 0) {
            clock.set(TimeUnit.MILLISECONDS.toNanos(10L * (200 - left.get())));
            transport.bring(delta(1));
          }
        };

    transport.bring(delta(1));
    await().atMost(GENEROUS).until(() -> left.get() < 0 && runner.isIdle());

    assertThat(transport.log.stream().filter("sent DIGEST"::equals))
        .as("rounds in two seconds in which the mailbox is never empty")
        .hasSizeGreaterThan(2);
  }

  @Test
  @Tag("long")
  void whoReadsDoesNotWaitForALongStep() throws Exception {
    var runner = start(Rule.PN);
    var before = runner.peers();
    watch.isHolding = true;
    Thread.startVirtualThread(() -> runner.operate(1, 0));
    await().atMost(GENEROUS).until(() -> !runner.isIdle());

    var read = CompletableFuture.supplyAsync(runner::peers);

    assertThat(read.get(60, TimeUnit.SECONDS)).isEqualTo(before);
  }

  @Test
  void peersAreAnsweredFromTheLoop() {
    var runner = start(Rule.PN);

    assertThat(runner.peers()).hasSize(1);
    assertThat(runner.peers().getFirst().address()).isEqualTo(RecordingTransport.PEER);
  }

  @Test
  void aBrokenContractStopsTheNodeWhereEveryoneSeesIt() {
    var runner = start(Rule.PN);
    transport.isBroken = true;

    var unanswered = runner.operate(1, 0);

    assertThat(unanswered).failsWithin(GENEROUS);
    assertThat(watch.failures).hasValue(1);
    assertThat(runner.isRunning()).isFalse();
    assertThat(transport.log).containsSubsequence("stopped", "aborted");
    assertThat(runner.operate(1, 0).join())
        .isInstanceOfSatisfying(
            Outcome.Refused.class,
            refused ->
                assertThat(refused.reason())
                    .matches(it -> it.hasKey("node.has_failed"))
                    .asString()
                    .contains("n1"));
  }

  @Test
  void aCrashedNodeRefusesOperationsDropsFramesAndSendsNothing() {
    var runner = start(Rule.PN);
    runner.operate(1, 0).join();
    runner.crash();
    transport.log.clear();

    var outcome = runner.operate(1, 0).join();
    transport.bring(delta(1));
    runner.offer(new Event.RoundRequested());
    runner.crash();
    runner.close();

    assertThat(outcome)
        .isEqualTo(new Outcome.Refused(Outcome.Cause.STOP, Detail.of("node.has_crashed", "n1")));
    assertThat(watch.dropped).containsExactly(LossReason.NODE_DOWN);
    assertThat(transport.log).isEmpty();
    assertThat(runner.state().asCounter().value()).isEqualTo(value(1));
    assertThat(clock.waiting()).isZero();
  }

  @Test
  void aCrashAnswersThoseWhoWait() throws Exception {
    var runner = start(Rule.PN);
    watch.isHolding = true;
    Thread.startVirtualThread(() -> runner.operate(1, 0));
    await().atMost(GENEROUS).until(() -> !runner.isIdle());
    var waiting = runner.operate(1, 0);

    var crash = Thread.startVirtualThread(runner::crash);
    await().atMost(GENEROUS).until(() -> !runner.isRunning());
    watch.mayGoOn.countDown();
    crash.join();

    assertThat(waiting.get(60, TimeUnit.SECONDS)).isInstanceOf(Outcome.Refused.class);
    assertThat(transport.log).contains("stopped", "aborted");
  }
}
