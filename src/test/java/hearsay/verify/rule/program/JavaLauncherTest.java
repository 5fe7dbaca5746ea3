package hearsay.verify.rule.program;

import static org.assertj.core.api.Assertions.assertThat;

import hearsay.base.platform.Base64Intrinsics;
import org.junit.jupiter.api.Test;

class JavaLauncherTest {
  @Test
  void theChildStartsWithTheBase64IntrinsicsOff() {
    assertThat(JavaLauncher.command()).element(1).isEqualTo(Base64Intrinsics.OFF);
  }
}
