package hearsay.cluster.clock;

import static hearsay.cluster.clock.AwakeTime.BEAT_NANOS;
import static hearsay.cluster.clock.AwakeTime.MAX_AHEAD_NANOS;
import static org.assertj.core.api.Assertions.assertThat;

import java.util.concurrent.atomic.AtomicLong;
import org.junit.jupiter.api.Test;

class AwakeTimeTest {
  private final AtomicLong real = new AtomicLong(-7);
  private final AwakeTime time = new AwakeTime(real::get);

  @Test
  void followsRealTimeWhileTheProcessRuns() {
    for (int beats = 1; beats <= 10; beats++) {
      real.addAndGet(BEAT_NANOS);
      assertThat(time.nowNanos()).isEqualTo(beats * BEAT_NANOS);
      time.beat();
    }
  }

  @Test
  void aStallOfAnyLengthUsesUpOnlyAFractionOfARequestsTimeout() {
    real.addAndGet(1_000 * BEAT_NANOS);
    long afterStall = time.nowNanos();
    time.beat();
    real.addAndGet(5);

    assertThat(afterStall).isEqualTo(MAX_AHEAD_NANOS);
    assertThat(afterStall).isLessThan(new Pace(0).requestTimeoutNanos() / 4);
    assertThat(time.nowNanos()).isEqualTo(afterStall + 5);
  }
}
