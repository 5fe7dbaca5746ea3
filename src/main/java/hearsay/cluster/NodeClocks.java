package hearsay.cluster;

import hearsay.journal.Journal;
import hearsay.journal.event.JournalEvent;
import hearsay.journal.snapshot.ClusterSnapshot;
import java.util.HashMap;
import java.util.Map;

/// The clocks that give updates their timestamps. A node's clock shows the correct time plus an
/// offset, which survives a restart. The correct time runs with the timeline: at real speed, and
/// also during a pause. Timers and message delays use cluster time instead. Thread-safe.
final class NodeClocks {
  private final Journal journal;
  private final Map<String, Long> offsetsMillis = new HashMap<>();

  /// The correct time of the latest update.
  private long lastMillis;

  NodeClocks(Journal journal) {
    this.journal = journal;
  }

  /// Continues the clocks of a run. Otherwise, old writes could beat the new ones.
  synchronized void continueFrom(ClusterSnapshot moment) {
    moment.nodes().forEach((name, node) -> offsetsMillis.put(name, node.clockOffsetMillis()));
    reach(moment.clockMillis());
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

  /// Returns the correct time for the next update, which is later than that of the last update.
  synchronized long nextMillis() {
    return Math.max(lastMillis + 1, journal.clockMillis());
  }

  /// Records an update's correct time, and advances the clocks so that it is not in the future.
  synchronized void reach(long timeMillis) {
    lastMillis = Math.max(lastMillis, timeMillis);
    long jumpMillis = timeMillis - journal.clockMillis();
    if (jumpMillis > 0) {
      journal.clocksJumped(jumpMillis);
    }
  }
}
