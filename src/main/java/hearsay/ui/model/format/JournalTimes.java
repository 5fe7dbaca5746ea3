package hearsay.ui.model.format;

import hearsay.base.text.Texts;
import hearsay.journal.Journal;
import java.util.Optional;

/// Conversions between journal positions, cluster time and wall-clock time. A formatted time such
/// as "0:42" is the real time since the cluster started, regardless of the cluster's clock rate.
public record JournalTimes(Journal journal) {
  private static final Texts TEXTS = Texts.of(JournalTimes.class);

  /// Returns the position just after the last entry recorded at or before a wall-clock time.
  public long positionAt(long wallMillis) {
    return journal.positionAtWall(wallMillis);
  }

  /// Returns a message for the user if the journal has discarded its entries for the given time.
  public Optional<String> compactedMessage(long wallMillis) {
    return journal.read(0, 1).stream()
        .filter(oldest -> oldest.position() > 0 && wallMillis < oldest.wallMillis())
        .map(oldest ->
            TEXTS.get(
                "time.forgotten", text(oldest.wallMillis() + 999))) // round up to a retained second
        .findAny();
  }

  /// Formats an epoch time as the time since the cluster started.
  public String text(long wallMillis) {
    return TimeFormat.since(Math.max(0, wallMillis - journal.originMillis()), 1_000);
  }

  /// Formats the time of a journal entry, as in "0:12.4"; empty if the entry has been discarded.
  public String preciseText(long position) {
    return journal
        .find(position)
        .map(entry ->
            TimeFormat.since(Math.max(0, entry.wallMillis() - journal.originMillis()), 100))
        .orElse("");
  }

  /// Formats a cluster time as the real time since the cluster started.
  public String textOf(long clusterNanos) {
    return text(wallMillisOf(clusterNanos));
  }

  /// Converts cluster time to epoch milliseconds. A cluster time at which the cluster was paused
  /// maps to the start of the pause. Times before the retained history map to the oldest journal
  /// entry, and future times are extrapolated at the current clock rate.
  public long wallMillisOf(long clusterNanos) {
    var after = journal.read(journal.positionAt(clusterNanos - 1), 1);
    if (!after.isEmpty()) {
      return after.getFirst().wallMillis();
    }
    var last = journal.read(journal.end() - 1, 1);
    if (last.isEmpty()) {
      return journal.originMillis();
    }
    var ahead = clusterNanos - last.getFirst().atNanos();
    return last.getFirst().wallMillis() + (long) (ahead / journal.latest().clockRate() / 1e6);
  }

  /// Formats the elapsed time at a journal position, which is clamped to the retained history.
  public String textAt(long position) {
    var last = Math.max(journal.begin(), journal.end() - 1);
    var entries = journal.read(Math.clamp(position - 1, journal.begin(), last), 1);
    return entries.isEmpty() ? "0:00" : text(entries.getFirst().wallMillis());
  }
}
