/// The deterministic fold that applies journal entries to a snapshot of the cluster.
package hearsay.journal.fold;
