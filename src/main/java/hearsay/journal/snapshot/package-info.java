/// The cluster at one position of the journal, made by folding entries: the one fold that all views
/// and checks share. Pure: the same entries give the same snapshot, whoever folds them. What a
/// snapshot means is not said here. Start with [ClusterSnapshot], then `ClusterFold`, which has one
/// method per kind of event. [ForeignPeers] has what follows from the frames of other processes.
@NullMarked
package hearsay.journal.snapshot;

import org.jspecify.annotations.NullMarked;
