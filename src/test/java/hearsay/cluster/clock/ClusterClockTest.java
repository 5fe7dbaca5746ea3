package hearsay.cluster.clock;

import static hearsay.cluster.Clusters.SECOND;
import static hearsay.cluster.Clusters.eventually;
import static org.assertj.core.api.Assertions.assertThat;

import hearsay.base.concurrent.Scheduler;
import java.util.List;
import java.util.concurrent.CopyOnWriteArrayList;
import java.util.concurrent.CountDownLatch;
import java.util.concurrent.LinkedBlockingQueue;
import java.util.concurrent.Semaphore;
import java.util.concurrent.atomic.AtomicBoolean;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;

class ClusterClockTest {
  private static final long FAR = 3_600 * SECOND;

  private final ClusterClock clock = new ClusterClock(new Pace(0), Scheduler.SYSTEM, Runnable::run);
  private final List<String> ran = new CopyOnWriteArrayList<>();

  @AfterEach
  void close() {
    clock.close();
  }

  private void at(long atNanos, String name) {
    clock.at(atNanos, () -> ran.add(name));
  }

  @Test
  void tasksRunWhenTheirTimeHasCome() {
    at(0, "overdue");
    var due = clock.nowNanos() + 5_000_000;
    clock.at(due, () -> ran.add(clock.nowNanos() >= due ? "in time" : "early"));

    eventually().until(() -> ran.size() == 2);

    assertThat(ran).containsExactly("overdue", "in time");
  }

  @Test
  void timeWaitsForWhatIsNotHandledYet() {
    var backlog = new LinkedBlockingQueue<Runnable>();
    try (var busy = new ClusterClock(new Pace(0), Scheduler.SYSTEM, backlog::add)) {
      busy.at(0, () -> ran.add("overdue"));
      busy.at(busy.nowNanos() + 2 * BackpressureClock.MAX_AHEAD_NANOS, () -> ran.add("due"));
      eventually().until(() -> busy.nowNanos() == busy.nowNanos());
      assertThat(ran).containsExactly("overdue");

      backlog.remove().run();

      eventually().until(() -> ran.contains("due"));
    }
  }

  /// Else a thousand nodes pass on each frame alone, and ever more of them wait.
  @Test
  void timeWaitsForDeliveriesThatAreLate() {
    var mayEnd = new Semaphore(0);
    try (var busy = new ClusterClock(new Pace(0), Scheduler.SYSTEM, Runnable::run)) {
      busy.freeze();
      busy.at(0, () -> ran.add("first"));
      busy.at(0, mayEnd::acquireUninterruptibly);
      busy.at(busy.nowNanos() + 2 * BackpressureClock.MAX_AHEAD_NANOS, () -> ran.add("due"));
      busy.unfreeze();

      eventually().until(() -> ran.contains("first") && busy.nowNanos() == busy.nowNanos());
      mayEnd.release();

      eventually().until(() -> ran.contains("due"));
    } finally {
      mayEnd.release();
    }
  }

  @Test
  void aPausedClockStandsStillAndRunsNothing() {
    clock.pause();
    var now = clock.nowNanos();
    at(now - 1, "held");

    assertThat(clock.isPaused()).isTrue();
    assertThat(clock.nowNanos()).isEqualTo(now);
    assertThat(ran).isEmpty();
    clock.resume(() -> {});
    eventually().until(() -> ran.contains("held"));
  }

  @Test
  void aPauseWaitsForTheTaskUnderWay() throws InterruptedException {
    var began = new CountDownLatch(1);
    var mayEnd = new CountDownLatch(1);
    clock.at(
        0,
        () -> {
          began.countDown();
          awaitQuietly(mayEnd);
          ran.add("task");
        });
    began.await();
    var pause =
        Thread.startVirtualThread(() -> {
          clock.pause();
          ran.add(clock.awaitTask(Long.MAX_VALUE) ? "paused" : "timeout");
        });
    eventually().until(clock::isStopped);
    assertThat(clock.awaitTask(0)).isFalse();

    mayEnd.countDown();
    pause.join();

    assertThat(ran).containsExactly("task", "paused");
  }

  private static void awaitQuietly(CountDownLatch latch) {
    try {
      latch.await();
    } catch (InterruptedException interrupted) {
      Thread.currentThread().interrupt();
    }
  }

  @Test
  void aRunEndsRightAfterTheTaskThatWasWaitedFor() {
    clock.pause();
    for (var i = 0; i < 100; i++) {
      at(0, "task " + i);
    }

    clock.resumeUntil(() -> ran.contains("task 41"), () -> ran.add("paused"));
    assertThat(clock.isPaused()).as("frames are held while a run looks for its end").isTrue();
    eventually().until(() -> ran.contains("paused"));

    assertThat(ran).hasSize(43).endsWith("task 41", "paused");
    assertThat(clock.isStopped()).isTrue();
  }

  @Test
  void aPauseEndsARun() {
    var isOver = new AtomicBoolean();
    clock.resumeUntil(isOver::get, () -> ran.add("paused by the run"));

    clock.pause();
    isOver.set(true);
    clock.resume(() -> {});
    at(0, "later");

    eventually().until(() -> ran.contains("later"));
    assertThat(ran).doesNotContain("paused by the run");
    assertThat(clock.isPaused()).isFalse();
  }

  @Test
  void freezesNestAndAreNoPause() {
    clock.freeze();
    clock.freeze();
    at(0, "held");
    clock.unfreeze();

    assertThat(clock.isPaused()).isTrue();
    assertThat(clock.isStopped()).isFalse();
    assertThat(ran).isEmpty();
    clock.unfreeze();
    eventually().until(() -> ran.contains("held"));
  }

  @Test
  @Tag("long")
  void aChangeOfPaceMovesTasksUnderWay() {
    clock.setPace(new Pace(5 * SECOND));
    at(clock.nowNanos() + SECOND, "would take two minutes");

    clock.setPace(new Pace(0));

    eventually().until(() -> !ran.isEmpty());
  }

  @Test
  void aRunWhoseEndCanNotBeToldPauses() {
    clock.pause();
    at(0, "task");

    clock.resumeUntil(
        () -> {
          throw new IllegalStateException("a question of this test fails");
        },
        () -> ran.add("paused"));

    eventually().until(() -> ran.contains("paused"));
    assertThat(clock.isStopped()).isTrue();
  }

  @Test
  void aRunEndsWhenItIsOverThoughNoTaskIsDue() {
    var isOver = new AtomicBoolean();
    clock.pause();
    at(FAR, "far");
    clock.resumeUntil(isOver::get, () -> ran.add("paused"));

    isOver.set(true);
    clock.recheckStopCondition();

    eventually().until(() -> ran.contains("paused"));
    assertThat(ran).containsExactly("paused");
  }

  @Test
  void whoeverPausesOrResumesLearnsWhetherThatChangedAnything() {
    assertThat(clock.pause()).isTrue();
    assertThat(clock.pause()).isFalse();

    clock.resume(() -> ran.add("resumed"));
    clock.resume(() -> ran.add("resumed again"));

    assertThat(ran).containsExactly("resumed");
  }

  @Test
  void runningOutOfMemoryDoesNotStopTheClock() {
    clock.at(
        0,
        () -> {
          throw new OutOfMemoryError("thrown by this test");
        });
    at(0, "next");

    eventually().until(() -> ran.contains("next"));
  }

  @Test
  void aFailingTaskDoesNotStopTheClock() {
    clock.at(
        0,
        () -> {
          throw new IllegalStateException("a task of this test fails");
        });
    at(0, "next");

    eventually().until(() -> ran.contains("next"));
  }
}
