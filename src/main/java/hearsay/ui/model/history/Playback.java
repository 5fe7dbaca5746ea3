package hearsay.ui.model.history;

import hearsay.journal.Journal;
import hearsay.journal.event.JournalEntry;
import hearsay.journal.event.JournalEvent;
import hearsay.journal.event.Step;
import hearsay.journal.fold.ClusterFold;
import hearsay.journal.series.StepSize;
import hearsay.journal.snapshot.ClusterSnapshot;
import java.util.HashSet;
import java.util.List;

/// A playback cursor that interpolates cluster time and wall-clock time between journal entries.
/// Application thread only.
public final class Playback {
  /// A special speed at which each change to a node or link is played for the same length of time.
  public static final double ONE_BY_ONE = 0;

  /// The maximum playback time spent on a period during which the cluster was paused.
  private static final double MAX_PAUSE_NANOS = 2e9;

  /// The maximum number of journal entries played per frame. A burst of entries therefore slows
  /// playback down instead of freezing the window.
  private static final int MAX_ENTRIES_PER_PULSE = 2_000;

  /// Playback time per change at the speed [#ONE_BY_ONE].
  private static final double CHANGE_NANOS = 1.2e9;

  private double untilChangeNanos = CHANGE_NANOS;

  /// The journal position at which the latest update is delivered for the last time. Playback
  /// treats that delivery as a state change, because some demonstrations need to show a message
  /// that has no effect on its receiver.
  private long lastDelivery = -1;

  private ClusterSnapshot snapshot = ClusterSnapshot.EMPTY;
  private double clusterNanos;
  private double wallNanos;

  private double holdNanos;

  /// The wall-clock time to show after the next seek only; 0 if none is set.
  private double seekNanos;

  long clusterNanos() {
    return (long) clusterNanos;
  }

  /// The wall-clock time of the playback cursor, in nanoseconds since the epoch.
  public long wallNanos() {
    return (long) wallNanos;
  }

  ClusterSnapshot snapshot() {
    return snapshot;
  }

  void seek(Journal journal, long position) {
    snapshot = journal.snapshotAt(position);
    clusterNanos = snapshot.atNanos();
    untilChangeNanos = CHANGE_NANOS;
    // Position 0 has no preceding entry, so the first entry supplies the time.
    var beside = journal.read(Math.max(position - 1, 0), MAX_ENTRIES_PER_PULSE);
    lastDelivery = lastDelivery(beside);
    wallNanos = beside.isEmpty() ? 0 : beside.getFirst().wallMillis() * 1e6;
    if (position < journal.end()) {
      interpolate(journal, seekNanos);
    }
    seekNanos = 0;
  }

  /// Sets the wall-clock time to show after the next seek. This time determines how far along their
  /// links in-flight messages are drawn.
  public void setSeekTime(long wallMillis) {
    seekNanos = wallMillis * 1e6;
  }

  /// Sets the wall-clock time to show while playback is stopped. The time shown is clamped to the
  /// interval between the previous and the next journal entry.
  public void setHoldTime(long nanos) {
    holdNanos = nanos;
  }

  /// Moves the playback time toward the time set by [#setHoldTime], without passing an event.
  void hold(Journal journal) {
    interpolate(journal, holdNanos);
  }

  private void interpolate(Journal journal, double wantedNanos) {
    if (wantedNanos == 0 || snapshot.position() <= journal.begin()) {
      return;
    }
    var around = journal.read(snapshot.position() - 1, 2);
    var since = around.getFirst().wallMillis() * 1e6;
    var hasNext = around.size() > 1;
    var until = hasNext ? around.getLast().wallMillis() * 1e6 : Double.MAX_VALUE;
    wallNanos = Math.max(since, Math.min(wantedNanos, until));
    var passed = snapshot.isPaused() ? 0 : (wallNanos - since) * snapshot.clockRate();
    clusterNanos = Math.min(snapshot.atNanos() + passed, (double) around.getLast().atNanos());
  }

  /// Advances playback and returns the journal entries played. `speed` is a multiple of real time,
  /// or [#ONE_BY_ONE].
  List<JournalEntry> advance(Journal journal, double elapsedNanos, double speed) {
    var ahead = ahead(journal);
    return speed == ONE_BY_ONE && !ahead.isEmpty()
        ? towardChange(ahead, elapsedNanos)
        : byClock(ahead, elapsedNanos * speed, Long.MAX_VALUE);
  }

  /// Advances playback in real time, but plays no entry from the position `limit` on.
  List<JournalEntry> advanceUpTo(long limit, Journal journal, double elapsedNanos) {
    return byClock(ahead(journal), elapsedNanos, limit);
  }

  /// Returns the next entries, or none if they have just been compacted.
  private List<JournalEntry> ahead(Journal journal) {
    var ahead = journal.read(snapshot.position(), MAX_ENTRIES_PER_PULSE);
    return ahead.isEmpty() || ahead.getFirst().position() == snapshot.position()
        ? ahead
        : List.of();
  }

  private List<JournalEntry> towardChange(List<JournalEntry> ahead, double elapsedNanos) {
    var next = 0;
    while (next < ahead.size() - 1
        && ahead.get(next).position() != lastDelivery
        && !isChange(ahead.get(next), ahead.get(next + 1))) {
      next++;
    }
    var part = Math.min(1, elapsedNanos / untilChangeNanos);
    clusterNanos += part * (ahead.get(next).atNanos() - clusterNanos);
    wallNanos += part * (ahead.get(next).wallMillis() * 1e6 - wallNanos);
    untilChangeNanos = part < 1 ? untilChangeNanos - elapsedNanos : CHANGE_NANOS;
    var fresh =
        part < 1
            ? ahead.stream().limit(next).takeWhile(this::isDue).toList()
            : ahead.subList(0, next + 1);
    if (!fresh.isEmpty()) {
      snapshot = ClusterFold.apply(snapshot, fresh);
    }
    if (part == 1) {
      lastDelivery = lastDelivery(ahead.subList(next, ahead.size()));
    }
    return fresh;
  }

  /// Returns the journal position at which the update in the first element of `entries` is
  /// delivered for the last time; -1 if that element is not an update or is never delivered.
  private long lastDelivery(List<JournalEntry> entries) {
    if (entries.isEmpty()
        || !(entries.getFirst().event() instanceof JournalEvent.OperationsApplied)) {
      return -1;
    }
    var frames = new HashSet<>(snapshot.flights().keySet());
    long last = -1;
    for (var entry : entries) {
      if (entry.event() instanceof JournalEvent.FrameSent sent && last < 0) {
        frames.add(sent.frame());
      } else if (entry.event() instanceof JournalEvent.FrameDelivered arrived
          && frames.contains(arrived.frame())) {
        last = entry.position();
      }
    }
    return last;
  }

  private boolean isDue(JournalEntry entry) {
    return entry.atNanos() <= clusterNanos && entry.wallMillis() * 1e6 <= wallNanos;
  }

  /// Whether an entry changes a node or a link. Links cut or healed together count as one change,
  /// and so does the `split` that orders their sides.
  private static boolean isChange(JournalEntry entry, JournalEntry next) {
    return StepSize.STATE.stopsAt(entry.event()) || (changesSides(entry) && !changesSides(next));
  }

  private static boolean changesSides(JournalEntry entry) {
    return entry.event() instanceof JournalEvent.LinkFaultsChanged
        || entry.event() instanceof JournalEvent.Stepped(Step.Split _, _);
  }

  private List<JournalEntry> byClock(List<JournalEntry> ahead, double elapsedNanos, long limit) {
    wallNanos += elapsedNanos;
    if (snapshot.position() < limit) {
      skipPause(ahead);
    }
    var fresh =
        ahead.stream()
            .takeWhile(entry -> entry.position() < limit && entry.wallMillis() * 1e6 <= wallNanos)
            .toList();
    var passed = snapshot.isPaused() ? 0 : elapsedNanos * snapshot.clockRate();
    if (!fresh.isEmpty()) {
      snapshot = ClusterFold.apply(snapshot, fresh);
    }
    // Clamp to the neighbouring events, so that a message is never drawn past its arrival.
    var next = fresh.size() < ahead.size() ? ahead.get(fresh.size()).atNanos() : snapshot.atNanos();
    var least = (double) snapshot.atNanos();
    clusterNanos = Math.max(least, Math.min(clusterNanos + passed, (double) next));
    return fresh;
  }

  private void skipPause(List<JournalEntry> ahead) {
    if (snapshot.isPaused() && !ahead.isEmpty()) {
      wallNanos = Math.max(wallNanos, ahead.getFirst().wallMillis() * 1e6 - MAX_PAUSE_NANOS);
    }
  }

  boolean isAtEnd(Journal journal) {
    return snapshot.position() >= journal.end();
  }
}
