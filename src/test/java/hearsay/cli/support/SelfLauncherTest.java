package hearsay.cli.support;

import static org.assertj.core.api.Assertions.assertThat;

import hearsay.base.platform.Base64Intrinsics;
import org.junit.jupiter.api.Test;

class SelfLauncherTest {
  @Test
  void theChildStartsWithTheBase64IntrinsicsOff() {
    assertThat(SelfLauncher.command()).element(1).isEqualTo(Base64Intrinsics.OFF);
  }
}
