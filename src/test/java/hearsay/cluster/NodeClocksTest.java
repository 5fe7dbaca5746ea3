package hearsay.cluster;

import static hearsay.engine.crdt.Item.EGGS;
import static hearsay.engine.crdt.Item.MILK;
import static org.assertj.core.api.Assertions.assertThat;

import hearsay.base.concurrent.Scheduler;
import hearsay.cluster.settings.ClusterSettings;
import hearsay.engine.crdt.Operation.Add;
import hearsay.engine.crdt.Rule;
import hearsay.journal.Journal;
import hearsay.journal.event.Topology;
import java.io.IOException;
import java.util.List;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;

class NodeClocksTest {
  private static final long HOUR_MILLIS = 3_600_000;

  @ParameterizedTest
  @ValueSource(longs = {0, 1_200_000_000L, 5_000_000_000L})
  void timestampIsTheTimeOnTheTimelineAtAnySpeed(long hopNanos) throws IOException {
    try (var cluster = Cluster.start(settings(hopNanos))) {
      cluster.time().pause();
      cluster.setClockOffset("n1", 10_000);
      long before = elapsedMillis(cluster.journal());

      cluster.operate("n1", new Add(MILK)).join();

      assertThat(times(cluster).getFirst() - 10_000)
          .isBetween(before, elapsedMillis(cluster.journal()) + 1);
    }
  }

  @Test
  void resumedClocksGoOnFromTheirMomentAndNotFromALaterJump() throws IOException {
    try (var cluster = Cluster.start(settings(0))) {
      cluster.operate("n1", new Add(MILK), HOUR_MILLIS).join();
      long position = cluster.journal().end();
      cluster.operate("n1", new Add(MILK), 3 * HOUR_MILLIS).join();

      try (var resumed = Cluster.resume(cluster.journal(), position, settings(0))) {
        resumed.operate("n1", new Add(EGGS)).join();

        assertThat(times(resumed).getLast()).isStrictlyBetween(HOUR_MILLIS, 2 * HOUR_MILLIS);
        assertThat(resumed.journal().clockMillis())
            .isGreaterThanOrEqualTo(times(resumed).getLast());
      }
    }
  }

  @Test
  void recordingShowsTheKindOfClockThatStampedItsUpdates() throws IOException {
    assertThat(clockOfRecordingAfterADay(HOUR_MILLIS)).isEqualTo(24 * HOUR_MILLIS);
    assertThat(clockOfRecordingAfterADay(0)).as("cluster time").isLessThan(HOUR_MILLIS);
  }

  private static long clockOfRecordingAfterADay(long timestampMillis) throws IOException {
    try (var cluster = Cluster.start(settings(0))) {
      cluster.operate("n1", new Add(MILK), timestampMillis).join();
      var recording = cluster.journal().recordedUntil(cluster.journal().end());
      return recording.clockMillis(recording.latest(), recording.originMillis() + 24 * HOUR_MILLIS);
    }
  }

  private static ClusterSettings settings(long hopNanos) {
    return new ClusterSettings(1, Rule.LWW, Topology.MESH, hopNanos, 1);
  }

  private static long elapsedMillis(Journal journal) {
    return Scheduler.SYSTEM.wallMillis() - journal.originMillis();
  }

  private static List<Long> times(Cluster cluster) {
    return cluster.journal().latest().cartLedger().entries().stream()
        .map(entry -> entry.update().timeMillis())
        .toList();
  }
}
