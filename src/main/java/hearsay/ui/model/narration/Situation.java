package hearsay.ui.model.narration;

import hearsay.journal.analysis.LatestUpdates;
import hearsay.journal.analysis.RecentEvents;
import hearsay.journal.analysis.Spread;
import hearsay.journal.snapshot.ClusterSnapshot;
import java.util.List;
import java.util.Optional;

/// Everything that the [Status] is derived from: the journal up to the time shown, and the lesson.
///
/// @param arrival the delivery whose turn it is to be read
/// @param wallMillis the time shown, since the epoch
/// @param askedAt the journal position at which the latest lesson question opened, or 0
record Situation(
    ClusterSnapshot now,
    RecentEvents recent,
    List<Spread> updates,
    Optional<LatestUpdates.ExternalUpdates> external,
    Optional<Claim> arrival,
    long wallMillis,
    long askedAt,
    Audience audience) {}
