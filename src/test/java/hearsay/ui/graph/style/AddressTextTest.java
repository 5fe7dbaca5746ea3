package hearsay.ui.graph.style;

import static org.assertj.core.api.Assertions.assertThat;

import org.junit.jupiter.api.Test;

class AddressTextTest {
  @Test
  void onThisMachineThePortIsNameEnough() {
    assertThat(AddressText.withoutLoopback("heard from 127.0.0.1:7001"))
        .isEqualTo("heard from :7001");
    assertThat(AddressText.withoutLoopback("heard from lab5:7001"))
        .isEqualTo("heard from lab5:7001");
  }
}
