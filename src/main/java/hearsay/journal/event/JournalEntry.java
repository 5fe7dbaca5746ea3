package hearsay.journal.event;

/// An event with its journal position and timestamps.
///
/// @param position the entry's zero-based index in the journal
/// @param atNanos the cluster time, which does not advance during a pause
/// @param wallMillis the wall-clock time since the epoch
public record JournalEntry(long position, long atNanos, long wallMillis, JournalEvent event) {}
