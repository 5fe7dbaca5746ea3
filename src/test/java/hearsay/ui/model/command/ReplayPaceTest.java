package hearsay.ui.model.command;

import static org.assertj.core.api.Assertions.assertThat;

import hearsay.cluster.settings.ClusterSettings;
import hearsay.engine.crdt.Rule;
import hearsay.journal.event.Topology;
import hearsay.ui.model.PulsedLab;
import hearsay.ui.model.format.PaceScale;
import java.io.IOException;
import org.junit.jupiter.api.Test;

class ReplayPaceTest {
  private static final long HOP_NANOS = 20_000_000;

  @Test
  void theDelaySlowsAReplayAndTheLiveClusterAlike() throws IOException {
    try (var lab = replaying()) {
      var model = lab.model();
      model.pace().positionProperty().set(PaceScale.position(4 * HOP_NANOS));
      lab.pulse();
      assertThat(model.timeline().speedProperty().get()).isEqualTo(0.25);
      assertThat(model.pace().textProperty().get()).isEqualTo(PaceScale.text(4 * HOP_NANOS));
      assertThat(model.cluster().journal().latest().hopNanos()).isEqualTo(4 * HOP_NANOS);

      model.timeline().speedProperty().set(2);
      lab.pulse();
      assertThat(model.timeline().speedProperty().get()).isEqualTo(2);
    }
  }

  @Test
  void aPausedStepResumesAsAStep() throws IOException {
    try (var lab = replaying()) {
      var timeline = lab.model().timeline();
      timeline.togglePlaying();
      lab.pulse();
      assertThat(timeline.playingProperty().get()).isFalse();

      timeline.togglePlaying();
      assertThat(timeline.isPlayingStep()).isTrue();
    }
  }

  private static PulsedLab replaying() throws IOException {
    var lab = new PulsedLab(new ClusterSettings(2, Rule.PN, Topology.MESH, HOP_NANOS, 1));
    lab.model().operations().operate("n1", 1);
    lab.until(() -> lab.value("n2") == 1);
    lab.model().timeline().playStep(0);
    lab.pulse();
    return lab;
  }
}
