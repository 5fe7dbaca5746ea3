package hearsay.runtime;

import static org.assertj.core.api.Assertions.assertThat;

import java.util.stream.IntStream;
import org.junit.jupiter.api.Test;

class HasteTest {
  private static final long STEP_NANOS = 2_000;
  private static final long WAIT_NANOS = 50_000;

  private final Haste haste = new Haste();
  private long nowNanos;

  /// Whether a call that comes so long after the last one is left to another thread.
  private boolean call(long afterNanos) {
    nowNanos += afterNanos;
    boolean isHasty = haste.isHasty(nowNanos);
    nowNanos += STEP_NANOS;
    haste.returned(nowNanos);
    return isHasty;
  }

  private long hastyOf(int calls, long gapNanos) {
    return IntStream.range(0, calls).filter(_ -> call(gapNanos)).count();
  }

  @Test
  void whoDoesAnythingElseBetweenTwoCallsIsNeverInHaste() {
    assertThat(hastyOf(100_000, Haste.GAP_NANOS + 1)).isZero();
  }

  @Test
  void eachBurstIsLeftToAnotherThreadButForItsFirstCalls() {
    for (int burst = 0; burst < 3; burst++) {
      assertThat(call(WAIT_NANOS)).isFalse();
      assertThat(hastyOf(99_999, 0)).isEqualTo(100_000 - Haste.FIRST_PATIENCE);
    }
  }

  @Test
  void whoWaitsForEachAnswerSeldomWaitsForAnotherThread() {
    int waits = 0;
    boolean wasLeft = false;
    for (int i = 0; i < 100_000; i++) {
      wasLeft = call(wasLeft ? WAIT_NANOS : 0);
      waits += wasLeft ? 1 : 0;
    }

    assertThat(waits).isBetween(1, 25);
  }

  @Test
  void aLongBurstIsBelievedAgainAfterCallsThatWaited() {
    while (!call(0)) {
      // until the first is left to another thread, and waited for
    }
    call(WAIT_NANOS);
    assertThat(hastyOf(999, 0)).isEqualTo(1_000 - 2 * Haste.FIRST_PATIENCE);

    call(WAIT_NANOS);
    assertThat(hastyOf(999, 0)).isEqualTo(1_000 - Haste.FIRST_PATIENCE);
  }
}
