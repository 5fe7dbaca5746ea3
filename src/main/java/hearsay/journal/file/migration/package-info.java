/// Reads what recordings of versions 1 to 4 and old JSON Lines exports store differently: reasons
/// as English sentences, and the old forms of a base snapshot. Later versions only add to the
/// format.
///
/// Two classes that current runs need also serve old recordings: `InferredSteps` for versions 1 to
/// 10, which have no steps, and `CorrectTime` for timestamps in cluster time.
package hearsay.journal.file.migration;
