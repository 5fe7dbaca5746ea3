package hearsay.teach.lesson.record;

import hearsay.journal.event.Command;

/// A recorded user action and its equivalent command. The action covers the journal positions from
/// `begin` to `end` (exclusive) and starts at the epoch time `wallMillis`.
record RecordedAction(long begin, long end, long wallMillis, Command command) {}
