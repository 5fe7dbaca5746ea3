package hearsay.cluster.member;

import static hearsay.cluster.Clusters.value;
import static java.util.Objects.requireNonNull;
import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatIllegalArgumentException;

import hearsay.cluster.Cluster;
import hearsay.cluster.Clusters;
import hearsay.cluster.MemoryHost;
import hearsay.cluster.StepRunner;
import hearsay.cluster.settings.ClusterSettings;
import hearsay.cluster.settings.CommandRefusal;
import hearsay.engine.crdt.ActorId;
import hearsay.engine.crdt.Rule;
import hearsay.engine.crdt.Tally;
import hearsay.journal.event.JournalEvent;
import hearsay.journal.snapshot.NodeSnapshot;
import hearsay.journal.verdict.Verdict;
import hearsay.story.CommandParser;
import java.io.IOException;
import java.util.List;
import java.util.Map;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.EnumSource;
import org.junit.jupiter.params.provider.ValueSource;

class ErasedDiskTest {
  private final ClusterSettings logged =
      ClusterSettings.of(3).withHost(new MemoryHost()).withLog(true).withManual(true);

  private static void take(Cluster cluster, String steps) throws IOException {
    for (var step : steps.split("; ", -1)) {
      var commands =
          step.matches("n\\d.*")
              ? CommandParser.parseSteps(step)
              : List.of(CommandParser.parse(step));
      for (var command : commands) {
        assertThat(StepRunner.perform(cluster, command)).as(step).isEmpty();
      }
    }
  }

  private static NodeSnapshot node(Cluster cluster, String name) {
    return cluster.journal().latest().node(name).orElseThrow();
  }

  private static ActorId actor(Cluster cluster) {
    return node(cluster, "n2").actor();
  }

  @ParameterizedTest
  @EnumSource(names = {"PN", "VERSIONED"})
  void theNodeRestartsEmptyUnderANewIdAndWritesANewLog(Rule rule) throws IOException {
    try (var cluster = Cluster.start(logged.withRule(rule))) {
      var directory = requireNonNull(cluster.recovery().logs()).directory("n2");
      var first = actor(cluster);
      take(cluster, "n2+4 n2>n1; crash n2");
      assertThat(directory).isNotEmptyDirectory();

      take(cluster, "erase n2");
      assertThat(directory).doesNotExist();

      take(cluster, "restart n2");
      var second = actor(cluster);
      assertThat(second).isNotEqualTo(first);
      assertThat(value(cluster, "n2")).isZero();
      assertThat(Clusters.events(cluster, JournalEvent.LogRecovered.class)).isEmpty();

      take(cluster, "n2+1; crash n2");
      assertThat(cluster.journal().latest().recoverable()).hasSize(1);
      take(cluster, "restart n2");
      assertThat(actor(cluster)).isEqualTo(second);
      assertThat(value(cluster, "n2")).isEqualTo(1);
    }
  }

  @ParameterizedTest
  @EnumSource(names = {"PN", "VERSIONED"})
  void updatesThatOnlyTheDiskHadAreLost(Rule rule) throws IOException {
    try (var cluster = Cluster.start(logged.withRule(rule))) {
      take(cluster, "n2+4 n2>n1 n2>n3 n2+2; crash n2");
      assertThat(Verdict.of(cluster.journal().latest()))
          .isInstanceOf(Verdict.HeldOnlyByCrashed.class);
      assertThat(node(cluster, "n2").lost()).isEqualTo(Tally.ZERO);

      take(cluster, "erase n2");

      assertThat(node(cluster, "n2").lost()).isEqualTo(new Tally(2, 0));
      if (rule == Rule.PN) {
        assertThat(Verdict.of(cluster.journal().latest()))
            .isEqualTo(new Verdict.LostWithCrash(Map.of("n2", new Tally(2, 0))));
      }
    }
  }

  @ParameterizedTest
  @ValueSource(booleans = {false, true})
  void onlyAmnesiaConfusesNewCountsWithOldOnes(boolean isAmnesiac) throws IOException {
    try (var cluster = Cluster.start(logged)) {
      cluster.setAmnesia(isAmnesiac);
      var first = actor(cluster);
      take(cluster, "n2+4 n2>n1; crash n2; erase n2; restart n2; n2+1");

      try (var resumed = Clusters.resume(cluster.journal(), logged)) {
        for (var run : List.of(cluster, resumed)) {
          take(run, "n1>n2; crash n2; restart n2");

          assertThat(value(run, "n2")).isEqualTo(isAmnesiac ? 4 : 5);
          assertThat(actor(run).equals(first)).isEqualTo(isAmnesiac);
        }
      }
    }
  }

  @Test
  void aRunContinuesWithTheDiskThatItHadAtThatMoment() throws IOException {
    try (var cluster = Cluster.start(logged)) {
      take(cluster, "n2+4; crash n2");
      long before = cluster.journal().end();
      take(cluster, "erase n2");

      try (var kept = Cluster.resume(cluster.journal(), before, logged);
          var erased = Clusters.resume(cluster.journal(), logged)) {
        take(kept, "restart n2");
        take(erased, "erase n2; restart n2; n2+1; crash n2; restart n2");

        assertThat(value(kept, "n2")).isEqualTo(4);
        assertThat(value(erased, "n2")).isEqualTo(1);
        assertThat(actor(erased)).isNotEqualTo(actor(kept));
        assertThat(Clusters.events(erased, JournalEvent.DiskErased.class)).hasSize(1);
      }
    }
  }

  @Test
  void aRunningNodeKeepsItsDisk() throws IOException {
    try (var cluster = Cluster.start(logged)) {
      take(cluster, "n2+4");

      assertThatIllegalArgumentException()
          .isThrownBy(() -> take(cluster, "erase n2"))
          .withMessage(CommandRefusal.because("refused.erase", "n2").getMessage());

      take(cluster, "n2:restart");
      assertThat(value(cluster, "n2")).isEqualTo(4);
    }
  }

  @Test
  void aNodeWithoutALogHasNothingToErase() throws IOException {
    try (var cluster = Cluster.start(logged.withLog(false))) {
      take(cluster, "crash n2; erase n2");

      assertThat(Clusters.events(cluster, JournalEvent.DiskErased.class)).isEmpty();
      assertThat(node(cluster, "n2").isErased()).isFalse();
    }
  }
}
