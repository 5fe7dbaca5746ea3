package hearsay.ui.model;

import static hearsay.base.text.Wording.LAB;
import static org.assertj.core.api.Assertions.assertThat;

import hearsay.cluster.settings.ClusterSettings;
import hearsay.engine.node.InjectedBug;
import java.io.IOException;
import org.junit.jupiter.api.Test;

/// What would be lost is named before it is.
class WarningsTest {

  @Test
  void aWrongRuleThatEndsTheLogSaysSo() throws IOException {
    try (var lab = new PulsedLab(ClusterSettings.of(1).withLog(true))) {
      lab.model().operations().operate("n1", 1);
      lab.until(() -> !lab.now().operations().acknowledged().isEmpty());
      lab.model().choice().askFor(InjectedBug.CLOCK);
      lab.pulse();
      assertThat(lab.caption().text())
          .containsSubsequence(LAB.text("difference.no_log"), LAB.text("difference.log"));
      lab.model().choice().askFor(InjectedBug.EARLY_ACK);
      lab.pulse();
      assertThat(lab.caption().text())
          .containsSubsequence(LAB.text("difference.log"), LAB.text("difference.no_log"));
    }
  }
}
