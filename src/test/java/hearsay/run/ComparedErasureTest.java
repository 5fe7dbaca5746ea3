package hearsay.run;

import static org.assertj.core.api.Assertions.assertThat;

import hearsay.cluster.Cluster;
import hearsay.cluster.Clusters;
import hearsay.cluster.MemoryHost;
import hearsay.cluster.settings.ClusterSettings;
import hearsay.journal.event.Step;
import hearsay.journal.steps.StepLog;
import hearsay.journal.steps.TakenStep;
import java.io.IOException;
import java.util.List;
import org.junit.jupiter.api.Test;

class ComparedErasureTest {
  @Test
  void sidesWithAndWithoutLogsTakeTheStepAndEndAlike() throws IOException {
    var settings = ClusterSettings.of(2).withManual(true);
    try (var plain = Cluster.start(settings.withHost(new MemoryHost()));
        var logged = Cluster.start(settings.withHost(new MemoryHost()).withLog(true))) {
      var sides = new StepTargets(List.of(plain, logged));
      var steps = List.of(new Step.Crash("n2"), new Step.Erase("n2"), new Step.Restart("n2"));

      assertThat(sides.take(new Step.Operate("n2", 4))).isEmpty();
      for (var step : steps) {
        assertThat(sides.take(step)).isEmpty();
      }

      for (var side : List.of(plain, logged)) {
        assertThat(StepLog.of(side.journal())).map(TakenStep::step).containsSequence(steps);
        assertThat(Clusters.value(side, "n2")).isZero();
      }
    }
  }
}
