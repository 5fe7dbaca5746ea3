package hearsay.ui.inspector;

import hearsay.journal.Journal;
import hearsay.journal.event.FrameKey;
import hearsay.journal.snapshot.ClusterSnapshot;
import hearsay.journal.snapshot.InFlightMessage;
import java.util.Optional;

/// A lookup of the sent message that a delivery or loss event refers to.
final class SentFrames {
  private SentFrames() {}

  /// Finds the message `key` among the messages in flight just before a journal position.
  ///
  /// @param recent an earlier snapshot, checked first to avoid computing a new snapshot
  static Optional<InFlightMessage> of(
      ClusterSnapshot recent, Journal journal, FrameKey key, long position) {
    return Optional.ofNullable(recent.flights().get(key))
        .or(() -> Optional.ofNullable(journal.snapshotAt(position).flights().get(key)));
  }
}
