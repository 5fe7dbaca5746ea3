/// The cluster's event log, which is the input of every view and check. This layer never changes
/// the cluster, opens a socket or starts a thread.
///
/// [Journal] stores the events of [hearsay.journal.event]. [hearsay.journal.snapshot] derives the
/// cluster's state from the events, and [hearsay.journal.verdict] checks that state for
/// convergence.
package hearsay.journal;
