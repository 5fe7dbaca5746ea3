package hearsay.verify.rule.program;

import static org.assertj.core.api.Assertions.assertThat;

import hearsay.base.text.Wording;
import hearsay.cluster.Cluster;
import hearsay.cluster.settings.ClusterSettings;
import hearsay.engine.crdt.CustomCounterState;
import hearsay.engine.crdt.Operation;
import hearsay.journal.event.Step;
import java.io.IOException;
import java.nio.file.Path;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

class LiveRuleTest {
  private static final String WRITERS =
      """
      def empty(): return []
      def apply(state, op): return state + [op.node]
      def merge(a, b): return sorted({*a, *b})
      def value(state): return len(state)
      """;

  @Test
  void everyNewClusterNamesItsReplicasAsAStoryDoes(@TempDir Path folder) throws IOException {
    try (var program = Programs.start(Programs.write(folder, WRITERS))) {
      var settings = ClusterSettings.of(1).withRule(program.live());
      for (int run = 1; run <= 2; run++) {
        try (var cluster = Cluster.start(settings)) {
          cluster.operate("n1", Operation.of(1)).join();

          assertThat(((CustomCounterState) cluster.state("n1")).text()).isEqualTo("['n1']");
          settings = cluster.settings();
        }
      }
    }
  }

  @Test
  @Tag("long")
  void onlyTheProgramThatMadeTheStatesContinuesThem(@TempDir Path folder) throws IOException {
    var file = Programs.write(folder, WRITERS);
    try (var program = Programs.start(file);
        var other = Programs.start(file);
        var cluster =
            Cluster.start(ClusterSettings.of(2).withRule(program.live()).withManual(true))) {
      cluster.operate("n1", Operation.of(1)).join();
      var moment = cluster.journal().latest();
      cluster.operate("n2", Operation.of(1)).join();

      assertThat(Cluster.obstacle(moment, cluster.settings().withRule(other.live())))
          .contains(Wording.CLUSTER.text("resume.custom", moment.ruleName()));
      assertThat(Cluster.obstacle(moment, cluster.settings())).isEmpty();
      try (var resumed = Cluster.resume(cluster.journal(), moment.position(), cluster.settings())) {
        resumed.manual().play(new Step.Deliver("m1", "n2"));

        assertThat(((CustomCounterState) resumed.state("n2")).text()).isEqualTo("['n1']");
      }
    }
  }
}
