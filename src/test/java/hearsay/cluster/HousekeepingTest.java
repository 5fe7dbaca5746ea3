package hearsay.cluster;

import static org.assertj.core.api.Assertions.assertThat;

import java.util.concurrent.CountDownLatch;
import java.util.concurrent.TimeUnit;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;

@Tag("long")
class HousekeepingTest {
  @Test
  void aChoreThatFailsIsDoneAgain() throws InterruptedException {
    var done = new CountDownLatch(2);
    var housekeeping =
        new Housekeeping(
            () -> {
              done.countDown();
              throw new IllegalStateException("thrown by this test");
            });

    housekeeping.start();

    assertThat(done.await(60, TimeUnit.SECONDS)).isTrue();
    housekeeping.close();
  }
}
