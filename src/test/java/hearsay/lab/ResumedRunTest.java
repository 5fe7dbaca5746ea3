package hearsay.lab;

import static org.assertj.core.api.Assertions.assertThat;

import hearsay.cluster.ClusterSettings;
import hearsay.cluster.Gossip;
import java.io.IOException;
import org.junit.jupiter.api.Test;

/// What stays when the same nodes go on with other gossip.
class ResumedRunTest {
  @Test
  void whoWasChosenAndWhatWasArmedStayUntilAllStartOver() throws IOException {
    try (var lab = new PulsedLab(ClusterSettings.of(2))) {
      var model = lab.model();
      lab.pulse();
      model.insight().selectedNodeProperty().set("n2");
      model.operations().armAll(1);

      resume(lab, 300);

      assertThat(model.insight().selectedNodeProperty().get()).isEqualTo("n2");
      assertThat(model.operations().armed()).hasSize(2);
      model.choice().startOver();
      lab.until(() -> model.operations().armed().isEmpty());
      assertThat(model.insight().selectedNodeProperty().get()).isEmpty();
    }
  }

  @Test
  void anEarlierRunThatWasLookedAtCanBeBroughtBackAgain() throws IOException {
    try (var lab = new PulsedLab(ClusterSettings.of(1))) {
      var sessions = lab.model().sessions();
      lab.model().operations().operate("n1", 1);
      lab.until(() -> lab.value("n1") == 1);
      resume(lab, 300);
      resume(lab, 400);
      var earlier = sessions.putAway().others().getFirst();

      sessions.bringBack(earlier);
      lab.until(() -> lab.model().timeline().isRecording());
      sessions.close();

      assertThat(sessions.putAway().others())
          .map(PutAway.Item::words)
          .containsExactly(earlier.words());
    }
  }

  private static void resume(PulsedLab lab, int intervalMillis) {
    var wanted = new Gossip(3, intervalMillis, 2);
    lab.model().choice().gossip(wanted);
    lab.until(() -> lab.model().choice().gossipProperty().get().equals(wanted));
    lab.pulse();
  }
}
