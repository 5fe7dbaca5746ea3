package hearsay.verify.conformance;

import static org.assertj.core.api.Assertions.assertThat;

import org.junit.jupiter.api.Test;

class DeadlineTest {
  private static final long STEP_NANOS = Deadline.STEP_MILLIS * 1_000_000L;

  private long now;
  private final Deadline deadline = new Deadline(100 * STEP_NANOS, () -> now);

  @Test
  void endsAfterTheTimeoutOnAnIdleMachine() {
    assertThat(stepsLeft(() -> {})).isEqualTo(100);
  }

  @Test
  void stallCountsAsTwoSteps() {
    now += 500 * STEP_NANOS;

    assertThat(deadline.isOver()).isFalse();
    assertThat(stepsLeft(() -> {})).isEqualTo(98);
  }

  @Test
  void renewalsExtendItUpToALimit() {
    assertThat(stepsLeft(deadline::renew)).isEqualTo(100 * Deadline.MAX_TIMEOUTS);
  }

  private int stepsLeft(Runnable beforeEach) {
    int steps = 0;
    do {
      beforeEach.run();
      now += STEP_NANOS;
      steps++;
    } while (!deadline.isOver());
    return steps;
  }
}
