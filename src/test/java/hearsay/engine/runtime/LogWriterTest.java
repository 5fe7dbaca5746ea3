package hearsay.engine.runtime;

import static org.assertj.core.api.Assertions.assertThat;
import static org.awaitility.Awaitility.await;

import hearsay.engine.crdt.ActorId;
import hearsay.engine.crdt.CounterState;
import hearsay.engine.crdt.PnCounter;
import hearsay.engine.crdt.Tally;
import hearsay.engine.node.Event;
import hearsay.engine.wal.Log;
import java.time.Duration;
import java.util.List;
import java.util.concurrent.CopyOnWriteArrayList;
import java.util.concurrent.atomic.AtomicInteger;
import org.junit.jupiter.api.Test;

/// The writer as the node's loop sees it.
class LogWriterTest {
  private static final ActorId SELF = new ActorId("n1", 1);
  private static final Duration GENEROUS = Duration.ofSeconds(60);
  private static final PnCounter NEWS = PnCounter.of(new ActorId("n2", 2), new Tally(4, 0));

  private final StubLog log = new StubLog();
  private final SteppedClock clock = new SteppedClock();
  private final List<Event> answers = new CopyOnWriteArrayList<>();
  private final List<CounterState> logged = new CopyOnWriteArrayList<>();
  private final AtomicInteger due = new AtomicInteger();
  private final LogWriter writer =
      new LogWriter(
          log,
          SELF,
          PnCounter.empty(),
          clock,
          LogWriter.REMOTE_DELAY_NANOS,
          new LogWriter.Owner() {
            @Override
            public void commitFinished(Event answer) {
              answers.add(answer);
            }

            @Override
            public void logged(ActorId actor, CounterState changed) {
              logged.add(changed);
            }

            @Override
            public void failed(Throwable cause) {
              throw new AssertionError(cause);
            }

            @Override
            public void flushDue() {
              due.incrementAndGet();
            }
          },
          Thread::startVirtualThread);

  @Test
  void whatWasHeardIsDueAfterAWhileAndOnlyOnce() {
    writer.scheduleFlush(SELF, NEWS);
    writer.scheduleFlush(SELF, NEWS);

    clock.advance(LogWriter.REMOTE_DELAY_NANOS - 1);
    var before = due.get();
    clock.advance(1);

    assertThat(before).isZero();
    assertThat(due).hasValue(1);
  }

  @Test
  void aNodeThatLearnsNothingIsLeftAlone() {
    writer.scheduleFlush(SELF, PnCounter.empty());

    assertThat(clock.waiting()).isZero();
  }

  @Test
  void aFailureToWriteWhatWasHeardIsNotAnsweredButTriedAgain() {
    log.answer = new Log.Appended.NotWritten("no space left");

    writer.flush(SELF, NEWS);
    await().atMost(GENEROUS).until(() -> log.begun.get() == 1);
    await()
        .atMost(GENEROUS)
        .untilAsserted(() -> {
          writer.scheduleFlush(SELF, NEWS);
          assertThat(clock.waiting()).isEqualTo(1);
        });
    log.answer = new Log.Appended.Durable();
    writer.flush(SELF, NEWS);

    await().atMost(GENEROUS).until(() -> log.records.size() == 1);
    await().atMost(GENEROUS).until(() -> !logged.isEmpty());
    assertThat(logged).as("what failed is not told").containsExactly(NEWS);
    assertThat(answers).isEmpty();
  }

  @Test
  void aPromiseTakesTheNewsAlongThatStillWaits() {
    log.isHanging = true;
    writer.flush(SELF, NEWS);
    await().atMost(GENEROUS).until(() -> log.begun.get() == 1);
    var more = PnCounter.of(new ActorId("n3", 3), new Tally(1, 0));
    var promise = PnCounter.of(SELF, new Tally(1, 0));

    writer.flush(SELF, NEWS.merge(more));
    writer.commit(SELF, promise, NEWS.merge(more));
    log.release();

    await().atMost(GENEROUS).until(() -> !answers.isEmpty());
    assertThat(answers).containsExactly(new Event.Persisted());
    assertThat(log.records)
        .containsExactly(
            new StubLog.Record(SELF, NEWS), new StubLog.Record(SELF, promise.merge(more)));
    assertThat(logged).containsExactly(NEWS, promise.merge(more));
  }

  @Test
  void nothingIsWrittenAfterTheEnd() {
    writer.abandon();

    writer.commit(SELF, PnCounter.of(SELF, new Tally(1, 0)), PnCounter.empty());
    writer.close(SELF, PnCounter.empty());

    assertThat(log.isAbandoned).isTrue();
    assertThat(log.snapshot).isNull();
    assertThat(log.records).isEmpty();
  }
}
