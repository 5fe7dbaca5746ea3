package hearsay;

import static org.assertj.core.api.Assertions.assertThatThrownBy;
import static org.awaitility.Awaitility.await;

import java.time.Duration;
import org.junit.jupiter.api.Test;

class AwaitilityDefaultsTest {
  /// Awaitility has no getter, but names its timeout when it rejects a longer poll delay.
  @Test
  void defaultTimeoutIsInForceWithoutAnyRegistration() {
    assertThatThrownBy(() -> await().pollDelay(Duration.ofDays(1)).until(() -> true))
        .isInstanceOf(IllegalArgumentException.class)
        .hasMessageContaining("Timeout (1 minute)");
  }
}
