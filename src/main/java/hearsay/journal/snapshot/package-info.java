/// The cluster's state at a journal position, and queries about it. Start with [ClusterSnapshot].
package hearsay.journal.snapshot;
