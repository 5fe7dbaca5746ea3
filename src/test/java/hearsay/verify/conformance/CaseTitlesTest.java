package hearsay.verify.conformance;

import static org.assertj.core.api.Assertions.assertThat;

import hearsay.engine.crdt.Rule;
import hearsay.engine.protocol.PeerAddress;
import java.net.InetAddress;
import java.net.ServerSocket;
import java.time.Duration;
import java.util.List;
import org.junit.jupiter.api.Test;

class CaseTitlesTest {
  @Test
  void everyCaseHasAUniqueTitle() {
    for (var rule : Rule.COUNTERS) {
      var names = ConformanceSuite.cases(rule).stream().map(Case::id).toList();

      assertThat(names.stream().map(CaseTitles::of))
          .doesNotHaveDuplicates()
          .doesNotContainAnyElementsOf(names);
    }
  }

  @Test
  void selectsByIdOrTitle() throws Exception {
    var title = CaseTitles.of("heartbeats");
    try (var node = new ServerSocket(0, 50, InetAddress.getLoopbackAddress())) {
      var address = new PeerAddress("127.0.0.1", node.getLocalPort());
      var subject = new NodeUnderTest(address, Rule.PN, null, null, null, Duration.ofSeconds(15));
      for (var wanted : List.of("heartbeats", title)) {
        var report = ConformanceSuite.run(subject, wanted::equals);

        assertThat(report.results()).hasSize(1);
        assertThat(report.lines(true).getFirst()).endsWith(title);
        assertThat(report.json().at("/cases/0/id").asString()).isEqualTo("heartbeats");
        assertThat(report.json().at("/cases/0/title").asString()).isEqualTo(title);
      }
    }
  }
}
