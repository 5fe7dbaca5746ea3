package hearsay.ui.export.page;

import hearsay.journal.event.JournalEntry;
import hearsay.journal.snapshot.ClusterSnapshot;
import java.util.List;
import tools.jackson.databind.node.ArrayNode;
import tools.jackson.databind.node.JsonNodeFactory;

/// The playback clock of an exported page. Playback follows real time, except that a
/// [hearsay.journal.series.QuickRun] is played in slow motion with its idle periods shortened, and
/// that it can [#hold] the run.
final class PageClock {
  /// The length of one animation tick in cluster time. Ticks are short because one second of
  /// cluster time can take a minute of real time.
  private static final long TICK_NANOS = 100_000;

  private static final long MILLI = 1_000_000;

  /// The slow-motion factor. It makes a message on the loopback interface take almost a second.
  private static final long SLOWDOWN = 4_000;

  private static final long IDLE_SPEEDUP = 10;

  /// The minimum playback time between two state changes in slow motion. Gaps between journal
  /// entries are also shortened to at most this time.
  private static final long CHANGE_MILLIS = 800;

  /// How long slow motion continues after a node's state changes.
  private static final long SLOW_MILLIS = 1_500;

  private static final long TOLERANCE_TICKS = 5;

  private final long originMillis;
  private final List<Long> changes;
  private final ArrayNode real = JsonNodeFactory.instance.arrayNode();
  private final ArrayNode clock = JsonNodeFactory.instance.arrayNode();
  private long millis;
  private long slowedMillis;
  private long nanos = Long.MAX_VALUE;
  private long realMillis;
  private long pausedMillis;
  private long heldMillis;
  private long position = -1;

  /// @param originMillis the start of the recording, in milliseconds since the epoch
  /// @param beginMillis the start of the export, relative to `originMillis`
  /// @param changes the journal positions of state changes; empty unless this is a quick run
  PageClock(long originMillis, long beginMillis, List<Long> changes) {
    this.originMillis = originMillis;
    this.changes = changes;
    millis = beginMillis;
    realMillis = beginMillis;
    slowedMillis = beginMillis - SLOW_MILLIS;
    real.add(millis).add(realMillis);
  }

  boolean isSlowed() {
    return !changes.isEmpty();
  }

  /// The playback time of the current journal entry.
  long millis() {
    return millis;
  }

  /// The playback time of a wall-clock time between the current journal entry and the next.
  long atOrAfter(long wallMillis) {
    return isSlowed() ? millis : Math.max(millis, wallMillis - originMillis + heldMillis);
  }

  /// The playback time of the next journal entry.
  long millisOf(JournalEntry next, ClusterSnapshot before) {
    if (!isSlowed() || next.position() == position) {
      return atOrAfter(next.wallMillis());
    }
    var realGap = Math.max(0, next.wallMillis() - originMillis - realMillis);
    // Cluster time is more precise, but stops during a pause.
    var gap = before.isPaused() ? realGap * MILLI : Math.max(0, next.atNanos() - before.atNanos());
    var isSlow =
        before.position() > 0 && (millis < slowedMillis + SLOW_MILLIS || isRepairing(before));
    var rest = Math.ceilDiv(realGap, IDLE_SPEEDUP);
    var later = millis + (isSlow ? Math.max(Math.min(1, rest), slowed(gap)) : rest);
    return isChange(next) ? Math.max(later, slowedMillis + CHANGE_MILLIS) : later;
  }

  /// Whether a node is about to receive an update that it missed, as happens after a link heals.
  private boolean isRepairing(ClusterSnapshot now) {
    return now.position() < changes.getLast()
        && now.flights().values().stream()
            .anyMatch(flight ->
                !flight.waits()
                    && flight.dueNanos() - now.atNanos() < MILLI
                    && now.wouldChangeReceiver(flight));
  }

  private static long slowed(long nanos) {
    return Math.min(CHANGE_MILLIS, nanos / (MILLI / SLOWDOWN));
  }

  private boolean isChange(JournalEntry entry) {
    return changes.contains(entry.position() + 1);
  }

  /// Advances the clock to a journal entry, at the playback time returned by [#millisOf].
  void advanceTo(JournalEntry entry, long atMillis, ClusterSnapshot before) {
    realMillis = Math.max(realMillis, entry.wallMillis() - originMillis);
    pausedMillis +=
        before.isPaused() && entry.atNanos() == before.atNanos() ? atMillis - millis : 0;
    if (isSlowed() && atMillis > millis) {
      real.add(atMillis).add(realMillis);
    }
    millis = atMillis;
    nanos = entry.atNanos();
    position = entry.position();
    slowedMillis = isChange(entry) ? atMillis : slowedMillis;
  }

  /// Lets playback time pass while the run stands still, to animate an instantaneous step.
  void hold(long duration) {
    real.add(millis).add(realMillis).add(millis + duration).add(realMillis);
    millis += duration;
    heldMillis += duration;
    pausedMillis += duration;
  }

  /// Converts cluster time to animation ticks. In slow motion, a time in the past is replaced by
  /// the current time.
  long ticks(long clusterNanos) {
    var ahead = clusterNanos > nanos ? slowed(clusterNanos - nanos) : 0;
    return (isSlowed() ? (millis - pausedMillis + ahead) * MILLI : clusterNanos) / TICK_NANOS;
  }

  /// Adds a sample of the cluster time. The previous sample is dropped if it can be interpolated.
  void sample(long clusterNanos) {
    long ticks = ticks(clusterNanos);
    int last = clock.size() - 2;
    if (last >= 2) {
      long sinceMillis = millis - clock.get(last - 2).asLong();
      double pace = (double) (ticks - clock.get(last - 1).asLong()) / Math.max(1, sinceMillis);
      double even =
          clock.get(last - 1).asLong()
              + pace * (clock.get(last).asLong() - clock.get(last - 2).asLong());
      if (Math.abs(even - clock.get(last + 1).asLong()) <= TOLERANCE_TICKS) {
        clock.remove(last);
        clock.remove(last);
      }
    }
    clock.add(millis).add(ticks);
  }

  /// Pairs of playback time and ticks.
  ArrayNode samples() {
    return clock;
  }

  /// Pairs of playback time and real time, up to the current journal entry.
  ArrayNode real() {
    return real.deepCopy().add(millis).add(realMillis);
  }
}
