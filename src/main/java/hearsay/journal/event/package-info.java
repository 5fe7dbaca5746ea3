/// What can be written in the journal: events, and what they speak of: links and the shapes they
/// have together, how nodes gossip, frames and the users' operations. Immutable values that know
/// neither the journal nor the cluster that follows from it. Start with [JournalEvent].
@NullMarked
package hearsay.journal.event;

import org.jspecify.annotations.NullMarked;
