package hearsay.ui.model;

import static hearsay.base.text.Wording.LAB;
import static org.assertj.core.api.Assertions.assertThat;

import hearsay.cluster.MemoryHost;
import hearsay.cluster.settings.ClusterSettings;
import java.io.IOException;
import org.junit.jupiter.api.Test;

/// Checks when the message bar says that the nodes are real TCP servers.
class TcpServersTest {
  private static final String PLAIN = LAB.text("status.replicated");

  @Test
  void theFirstScreenCountsItsServersUntilTheFirstUpdate() throws IOException {
    try (var lab = new PulsedLab(ClusterSettings.of(4))) {
      var servers = LAB.text("status.servers", 4);
      lab.until(() -> line(lab).equals(servers));

      lab.model().operations().operate("n1", 1);
      lab.until(() -> lab.value("n1") == 1);

      assertThat(line(lab)).isNotEqualTo(servers);
    }
  }

  @Test
  void thePastHasNoServers() throws IOException {
    try (var lab = new PulsedLab(ClusterSettings.of(4))) {
      lab.model().operations().operate("n1", 1);
      lab.until(() -> lab.value("n1") == 1);

      lab.model().steps().back();
      lab.until(() -> lab.value("n1") == 0);

      assertThat(line(lab)).isEqualTo(PLAIN);
    }
  }

  @Test
  void nodesWithoutSocketsAreNotCalledServers() throws IOException {
    try (var lab = new PulsedLab(ClusterSettings.of(4).withHost(new MemoryHost()))) {
      lab.until(() -> lab.now().running().size() == 4 && !line(lab).isEmpty());

      assertThat(line(lab)).isEqualTo(PLAIN);
    }
  }

  private static String line(PulsedLab lab) {
    return lab.model().status().textProperty().get().text();
  }
}
