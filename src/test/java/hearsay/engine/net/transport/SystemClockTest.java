package hearsay.engine.net.transport;

import static org.assertj.core.api.Assertions.assertThat;

import java.util.List;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.CopyOnWriteArrayList;
import org.junit.jupiter.api.Test;

class SystemClockTest {
  private final SystemClock clock = SystemClock.shared();
  private final List<Integer> ran = new CopyOnWriteArrayList<>();

  /// Keeps the clock busy until all tasks of a test are given, however slow the machine is.
  private CompletableFuture<Void> busyFrom(long nowNanos) {
    var given = new CompletableFuture<Void>();
    clock.at(nowNanos, given::join);
    return given;
  }

  @Test
  void runsTasksInTheOrderOfTheirTimes() {
    var now = clock.nowNanos();
    var given = busyFrom(now);
    clock.at(now + 3_000_000, () -> ran.add(3));
    clock.at(now + 1_000_000, () -> ran.add(1));
    clock.at(now + 2_000_000, () -> ran.add(2));
    given.complete(null);

    TransportContract.eventually(() -> assertThat(ran).containsExactly(1, 2, 3));
  }

  @Test
  void runsTasksOfOneMomentInTheOrderTheyWereGiven() {
    var moment = clock.nowNanos() + 5_000_000;
    for (var i = 0; i < 100; i++) {
      var number = i;
      clock.at(moment, () -> ran.add(number));
    }

    TransportContract.eventually(() -> assertThat(ran).hasSize(100).isSorted());
  }

  @Test
  void neverRunsATaskEarly() {
    var due = clock.nowNanos() + 20_000_000;
    var early = new CopyOnWriteArrayList<Boolean>();

    clock.at(due, () -> early.add(clock.nowNanos() - due < 0));

    TransportContract.eventually(() -> assertThat(early).containsExactly(false));
  }

  @Test
  void runsNoCancelledTask() {
    var now = clock.nowNanos();
    var given = busyFrom(now);
    var cancelled = clock.at(now + 1, () -> ran.add(1));

    cancelled.cancel();
    cancelled.cancel();
    clock.at(now + 2, () -> ran.add(2));
    given.complete(null);

    TransportContract.eventually(() -> assertThat(ran).containsExactly(2));
  }
}
