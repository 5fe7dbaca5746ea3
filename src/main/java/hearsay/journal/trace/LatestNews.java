package hearsay.journal.trace;

import hearsay.journal.Journal;
import hearsay.journal.event.JournalEntry;
import hearsay.journal.event.JournalEvent;
import hearsay.journal.snapshot.ClusterSnapshot;
import java.util.ArrayList;
import java.util.List;

/// Follows the latest operation, and with it those that it was fired with or that it crossed on
/// their way: neither node had heard of the other's. One thread.
public final class LatestNews {
  /// How far back the latest operation is looked for: some milliseconds.
  private static final int MAX_BACK = 20_000;

  /// Operations before the latest from which on is read again, for it may have crossed them.
  private static final int MAX_CROSSED = 8;

  private final List<SpreadFold> followed = new ArrayList<>();

  /// What is to be told of the moment just before this position.
  public static LatestNews before(Journal journal, long position) {
    var news = new LatestNews();
    var from =
        JournalPages.backward(journal, position)
            .limit(MAX_BACK)
            .filter(entry -> entry.event() instanceof JournalEvent.OperationClicked)
            .limit(MAX_CROSSED)
            .mapToLong(JournalEntry::position)
            .min();
    if (from.isPresent()) {
      JournalPages.forward(journal, from.getAsLong(), position)
          .forEach(
              entry ->
                  news.take(
                      entry,
                      entry.event() instanceof JournalEvent.OperationsApplied
                          ? journal.snapshotAt(entry.position() + 1)
                          : ClusterSnapshot.EMPTY));
    }
    return news;
  }

  /// @param now the cluster after the entry; looked at only if that is an operation
  public void take(JournalEntry entry, ClusterSnapshot now) {
    followed.removeIf(spread -> spread.isEndedBy(entry.event()));
    followed.forEach(spread -> spread.take(entry));
    switch (entry.event()) {
      case JournalEvent.ClusterStarted _ -> followed.clear();
      case JournalEvent.OperationsApplied applied when applied.note() == null -> {
        var latest = new SpreadFold(entry, applied, now);
        if (!followed.stream().allMatch(other -> other.isCrossedBy(latest, now))) {
          followed.clear();
        }
        followed.add(latest);
      }
      case JournalEvent.ClusterEvent _,
          JournalEvent.NodeEvent _,
          JournalEvent.OperationEvent _,
          JournalEvent.FrameEvent _,
          JournalEvent.LinkEvent _,
          JournalEvent.GossipEvent _,
          JournalEvent.DiscoveryEvent _ -> {}
    }
  }

  /// The latest operation, after those that it crossed; empty if there was none.
  public List<Spread> found() {
    return followed.stream().map(SpreadFold::found).toList();
  }
}
