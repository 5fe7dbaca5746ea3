package hearsay.ui.model;

import static org.assertj.core.api.Assertions.assertThat;

import hearsay.cluster.MemoryHost;
import hearsay.cluster.settings.ClusterSettings;
import hearsay.journal.event.Step;
import hearsay.journal.steps.StepLog;
import hearsay.journal.steps.TakenStep;
import org.junit.jupiter.api.Test;

class ServerClickTest {
  @Test
  void clicksOnTheDiscoveryServerAreSteps() throws Exception {
    var settings = ClusterSettings.of(2).withHost(new MemoryHost()).withSomeDiscovery();
    try (var lab = new PulsedLab(settings)) {
      var shown = lab.model().snapshotProperty();
      lab.until(() -> shown.get().environment().discovery() != null);

      lab.model().discovery().toggleDiscovery();
      lab.until(() -> shown.get().isDiscoveryDown());
      lab.model().discovery().toggleDiscovery();
      lab.until(() -> !shown.get().isDiscoveryDown() && !lab.model().isBusy());

      assertThat(StepLog.of(lab.model().timeline().journal()))
          .map(TakenStep::step)
          .containsExactly(new Step.CrashDiscovery(), new Step.RestartDiscovery());
    }
  }
}
