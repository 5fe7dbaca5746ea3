package hearsay.cluster;

import hearsay.cluster.clock.ClusterClock;
import hearsay.cluster.member.ForkPoint;
import hearsay.journal.Journal;
import hearsay.journal.event.JournalEvent;
import java.util.HashMap;
import java.util.Map;
import java.util.concurrent.TimeUnit;

/// The clocks that give updates their timestamps. A node's clock shows the correct time plus an
/// offset, which survives a restart. Timers and message delays do not use these clocks.
/// Thread-safe.
final class NodeClocks {
  private final ClusterClock clock;
  private final Journal journal;
  private final Map<String, Long> offsetsMillis = new HashMap<>();

  /// The correct time at which cluster time was 0.
  private long epochMillis;

  /// The cluster time of the latest update.
  private long lastMillis;

  NodeClocks(ClusterClock clock, Journal journal) {
    this.clock = clock;
    this.journal = journal;
  }

  /// Continues the clocks of a snapshot. Otherwise, old writes would beat the new ones.
  synchronized void continueFrom(ForkPoint fork) {
    epochMillis = fork.snapshot().clockMillis();
    fork.nodes().forEach(node -> setOffset(node.name(), node.clockOffsetMillis()));
  }

  synchronized void setOffset(String node, long offsetMillis) {
    if (offsetMillis(node) != offsetMillis) {
      offsetsMillis.put(node, offsetMillis);
      journal.append(new JournalEvent.ClockChanged(node, offsetMillis));
    }
  }

  synchronized long offsetMillis(String node) {
    return offsetsMillis.getOrDefault(node, 0L);
  }

  /// Returns the correct time for the next update. It is later than the last update's time, even if
  /// cluster time is paused or slow.
  synchronized long nextMillis() {
    return epochMillis + Math.max(lastMillis + 1, TimeUnit.NANOSECONDS.toMillis(clock.nowNanos()));
  }

  /// Records an update's correct time, and advances cluster time so that it is not in the future.
  synchronized void reach(long timeMillis) {
    lastMillis = Math.max(lastMillis, timeMillis - epochMillis);
    clock.advanceTo(TimeUnit.MILLISECONDS.toNanos(lastMillis));
  }
}
