package hearsay.verify.conformance;

import static hearsay.base.text.Wording.CONFORMANCE;
import static org.assertj.core.api.Assertions.assertThat;

import hearsay.engine.crdt.Rule;
import hearsay.engine.net.discovery.DiscoveryServer;
import hearsay.engine.net.http.HttpSettings;
import hearsay.engine.protocol.PeerAddress;
import java.net.InetAddress;
import java.net.InetSocketAddress;
import java.net.ServerSocket;
import java.time.Duration;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

@Tag("long")
class TimeoutHintTest {
  @ParameterizedTest
  @CsvSource({
    "PN, applies-update",
    "PN, larger-total",
    "PN, full-state",
    "PN, random-bytes",
    "PN, registers",
    "PN, contacts-listed-peer",
    "PN, fetches-from-listed-peer",
    "VERSIONED, applies-update"
  })
  void waitThatRunsOutSuggestsALongerTimeout(Rule rule, String id) throws Exception {
    var loopback = InetAddress.getLoopbackAddress();
    try (var node = new ServerSocket(0, 50, loopback);
        var discovery =
            DiscoveryServer.start(
                new InetSocketAddress(loopback, 0), Duration.ofSeconds(5), HttpSettings.DEFAULT)) {
      var address = new PeerAddress(loopback.getHostAddress(), node.getLocalPort());
      var target =
          new NodeUnderTest(address, rule, discovery.url(), null, null, Duration.ofMillis(200));

      var results = ConformanceSuite.run(target, id::equals).results();

      // On a busy machine, the suite may give up on the silent node before it starts the case.
      assertThat(results.getFirst().message())
          .containsAnyOf(CONFORMANCE.text("timeout"), CONFORMANCE.text("silent", address));
    }
  }
}
