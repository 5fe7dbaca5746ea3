package hearsay.lab;

import hearsay.journal.Journal;
import hearsay.journal.event.JournalEntry;
import hearsay.journal.event.JournalEvent;
import hearsay.journal.snapshot.ClusterSnapshot;
import java.util.List;

/// A moment of the past that can move on as it did then, or faster or slower. Owns the two times
/// that lie between entries. Application thread only.
public final class Playback {
  /// Of a long pause this much is shown before what ended it.
  private static final double SILENCE_NANOS = 2e9;

  /// What one pulse plays at most, so that a dense stretch delays the picture, not the window.
  private static final int MAX_ENTRIES_PER_PULSE = 2_000;

  /// Nodes that start within it start together.
  private static final long START_MILLIS = 1_000;

  private ClusterSnapshot snapshot = ClusterSnapshot.EMPTY;
  private double clusterNanos;
  private double wallNanos;

  /// Cluster time of the moment.
  long clusterNanos() {
    return (long) clusterNanos;
  }

  /// Real time of the moment, since the epoch.
  long wallNanos() {
    return (long) wallNanos;
  }

  ClusterSnapshot snapshot() {
    return snapshot;
  }

  /// The first moment at which the nodes of the beginning are all there, and linked; before the
  /// first click in any case.
  public static long start(Journal journal) {
    var first = journal.read(journal.begin(), MAX_ENTRIES_PER_PULSE);
    return first.stream()
        .takeWhile(entry -> entry.wallMillis() - first.getFirst().wallMillis() < START_MILLIS)
        .takeWhile(entry -> !(entry.event() instanceof JournalEvent.OperationClicked))
        .filter(entry -> isOfStart(entry.event()))
        .mapToLong(entry -> entry.position() + 1)
        .max()
        .orElse(journal.begin());
  }

  private static boolean isOfStart(JournalEvent event) {
    return event instanceof JournalEvent.NodeStarted || event instanceof JournalEvent.LinkEvent;
  }

  /// Stands still at a position, which is kept.
  void standAt(Journal journal, long position) {
    snapshot = journal.snapshotAt(position);
    clusterNanos = snapshot.atNanos();
    // At the very beginning there is no entry before; the first one tells the time as well.
    var beside = journal.read(Math.max(position - 1, 0), 1);
    wallNanos = beside.isEmpty() ? 0 : beside.getFirst().wallMillis() * 1e6;
  }

  /// Moves on by so much real time.
  ///
  /// @return what happened meanwhile
  List<JournalEntry> move(Journal journal, double elapsedNanos) {
    wallNanos += elapsedNanos;
    var ahead = journal.read(snapshot.position(), MAX_ENTRIES_PER_PULSE);
    if (!ahead.isEmpty() && ahead.getFirst().position() != snapshot.position()) {
      return List.of(); // what comes next was forgotten in this very moment
    }
    skipSilence(ahead);
    var fresh = ahead.stream().takeWhile(entry -> entry.wallMillis() * 1e6 <= wallNanos).toList();
    var passed = snapshot.isPaused() ? 0 : elapsedNanos * snapshot.clockRate();
    if (!fresh.isEmpty()) {
      snapshot = snapshot.with(fresh);
    }
    // Neither before what has happened nor after what has not: a dot never runs past its arrival.
    var next = fresh.size() < ahead.size() ? ahead.get(fresh.size()).atNanos() : snapshot.atNanos();
    var least = (double) snapshot.atNanos();
    clusterNanos = Math.max(least, Math.min(clusterNanos + passed, (double) next));
    return fresh;
  }

  private void skipSilence(List<JournalEntry> ahead) {
    if (snapshot.isPaused() && !ahead.isEmpty()) {
      wallNanos = Math.max(wallNanos, ahead.getFirst().wallMillis() * 1e6 - SILENCE_NANOS);
    }
  }

  boolean isAtEnd(Journal journal) {
    return snapshot.position() >= journal.end();
  }
}
