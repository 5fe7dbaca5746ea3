package hearsay.cluster;

import static org.assertj.core.api.Assertions.assertThat;

import java.time.Duration;
import java.util.concurrent.CountDownLatch;
import org.junit.jupiter.api.Test;

class HousekeepingTest {
  @Test
  void aChoreThatFailsIsDoneAgain() {
    var scheduler = new MemoryHost().scheduler();
    var done = new CountDownLatch(2);
    var housekeeping =
        new Housekeeping(
            scheduler,
            () -> {
              done.countDown();
              throw new IllegalStateException("thrown by this test");
            });

    housekeeping.wake();

    assertThat(scheduler.await(() -> done.getCount() == 0, Duration.ofMinutes(1))).isTrue();
    housekeeping.close();
  }
}
