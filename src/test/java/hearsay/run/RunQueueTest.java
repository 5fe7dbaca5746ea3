package hearsay.run;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import hearsay.base.text.Phrase;
import hearsay.base.text.Texts;
import java.time.Duration;
import java.util.ArrayDeque;
import java.util.ArrayList;
import java.util.Collections;
import java.util.Deque;
import java.util.List;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.TimeoutException;
import java.util.stream.IntStream;
import org.junit.jupiter.api.Test;

/// The test chooses when each job runs, and what time it is.
class RunQueueTest {
  private static final Texts TEXTS = Texts.of(RunQueue.class);
  private static final Duration LIMIT = Duration.ofSeconds(5);

  private final Deque<Runnable> tasks = new ArrayDeque<>();
  private final List<String> log = new ArrayList<>();
  private final List<Phrase> said = new ArrayList<>();
  private long nowNanos;
  private final RunQueue queue = new RunQueue(tasks::add, () -> nowNanos, said::add);

  private Job<Boolean> job(Job.Kind kind, String name) {
    return new Job<>(
        kind,
        name,
        () -> LIMIT,
        () -> CompletableFuture.completedFuture(log.add(name)),
        Callback.of(_ -> log.add(name + " done"), log::add));
  }

  private void step(String name) {
    queue.submitStep(() -> queue.start(job(Job.Kind.STEP, name)));
  }

  private void press(String name) {
    queue.submit(() -> log.add(name));
  }

  private void runTasks() {
    while (!tasks.isEmpty()) {
      tasks.removeLast().run();
    }
  }

  private void pass(Duration time) {
    nowNanos += time.toNanos();
    queue.poll();
  }

  @Test
  void stepsFollowEachOtherWithoutAPollButDoNotOvertakeAPress() {
    step("a");
    step("b");
    press("back");
    step("c");

    runTasks();
    assertThat(log).containsExactly("a", "b");
    queue.poll();
    runTasks();

    assertThat(log).containsExactly("a", "b", "a done", "b done", "back", "c");
  }

  @Test
  void thePartsOfAPressComeBeforeLaterPresses() {
    step("a");
    queue.submit(() -> {
      step("b");
      press("first part");
      press("second part");
    });
    press("later");

    while (queue.isBusy()) {
      runTasks();
      queue.poll();
    }

    assertThat(log).endsWith("b done", "first part", "second part", "later");
  }

  @Test
  void aStuckJobIsLeftBehindAtItsLimitAndMayStillFinish() {
    step("stuck");
    press("later");

    pass(LIMIT.minusNanos(1));
    assertThat(log).isEmpty();
    assertThat(queue.progress()).isEqualTo("stuck");
    pass(Duration.ofNanos(1));
    assertThat(said).containsExactly(TEXTS.phrase("queue.overtook"));
    runTasks();
    queue.poll();

    assertThat(log).containsExactly("later", "stuck", "stuck done");
    assertThat(queue.hasStuckJob()).isFalse();
  }

  @Test
  void eachOfSeveralSlowJobsHasItsOwnLimit() {
    List.of("a", "b", "c").forEach(this::step);
    press("later");

    while (!tasks.isEmpty()) {
      pass(LIMIT.minusSeconds(1));
      tasks.remove().run();
    }
    queue.poll();

    assertThat(log).endsWith("c done", "later");
    assertThat(said).isEmpty();
  }

  @Test
  void aStartThatIsLeftBehindFailsBeforeTheNextPress() {
    var start = job(Job.Kind.ALONE, "start");
    start.failIfLeftBehind(new TimeoutException("too late"));
    queue.submit(() -> queue.start(start));
    press("later");

    pass(LIMIT);
    runTasks();
    queue.poll();

    assertThat(log).containsExactly("too late", "later", "start");
  }

  @Test
  void aPressThatThrowsDoesNotStopLaterOnes() {
    assertThatThrownBy(() -> queue.submit(() -> log.remove(0)))
        .isInstanceOf(IndexOutOfBoundsException.class);

    step("a");
    runTasks();
    queue.poll();

    assertThat(log).containsExactly("a", "a done");
  }

  @Test
  void aPressBeyondTheLimitIsRefusedWithAMessage() {
    step("a");
    IntStream.range(0, RunQueue.MAX_PRESSES).forEach(_ -> press("more"));

    runTasks();
    queue.poll();

    assertThat(Collections.frequency(log, "more")).isEqualTo(RunQueue.MAX_PRESSES - 1);
    assertThat(said).containsExactly(TEXTS.phrase("queue.full"));
  }
}
