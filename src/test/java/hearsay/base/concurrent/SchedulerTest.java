package hearsay.base.concurrent;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.atomic.AtomicInteger;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;

class SchedulerTest {
  private static final Duration LIMIT = Duration.ofMinutes(1);

  private final Scheduler virtual = new VirtualScheduler();
  private final List<String> ran = new ArrayList<>();

  @ParameterizedTest
  @ValueSource(booleans = {false, true})
  void workerThatIsWokenDuringItsTurnTakesAnother(boolean isVirtual) {
    var scheduler = isVirtual ? virtual : Scheduler.SYSTEM;
    var turns = new AtomicInteger();
    var self = new CompletableFuture<Scheduler.Worker>();
    var worker =
        scheduler.worker(
            "worker",
            () -> {
              if (turns.incrementAndGet() == 1) {
                self.join().wake();
              }
              return Scheduler.Worker.UNTIL_WOKEN;
            });
    self.complete(worker);

    worker.wake();

    assertThat(scheduler.await(() -> turns.get() >= 2, LIMIT)).isTrue();
    worker.stop();
  }

  @Test
  void virtualTasksRunByTimeAndThenInOrderOfSubmission() {
    virtual.at(virtual.nanoTime() + 1, () -> ran.add("later"));
    virtual.at(virtual.nanoTime(), () -> ran.add("cancelled")).cancel();
    virtual.execute(() -> ran.add("first"));
    virtual.execute(() -> ran.add("second"));
    assertThat(ran).isEmpty();

    virtual.sleep(LIMIT);

    assertThat(ran).containsExactly("first", "second", "later");
  }

  @Test
  void virtualTaskMayWaitLongerThanItsCaller() {
    long startNanos = virtual.nanoTime();
    virtual.execute(() -> {
      virtual.sleep(LIMIT);
      ran.add("sleeper");
    });
    virtual.execute(() -> ran.add("other"));

    assertThat(virtual.await(() -> false, Duration.ofSeconds(1))).isFalse();

    assertThat(ran).containsExactly("other", "sleeper");
    assertThat(virtual.nanoTime() - startNanos).isEqualTo(LIMIT.toNanos());
  }

  @Test
  void virtualSchedulerRefusesOtherThreads() {
    var attempt = CompletableFuture.runAsync(() -> virtual.execute(() -> {}), Scheduler.SYSTEM);

    assertThatThrownBy(attempt::join).hasCauseInstanceOf(IllegalStateException.class);
  }
}
