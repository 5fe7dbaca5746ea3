package hearsay.ui.inspector;

import hearsay.journal.Journal;
import hearsay.journal.event.JournalEntry;
import hearsay.journal.event.JournalEvent;
import hearsay.journal.snapshot.ClusterSnapshot;
import hearsay.ui.model.pulse.ShownMoment;
import hearsay.ui.model.selection.Selection;
import org.jspecify.annotations.Nullable;

/// A node's latest state change and latest received message. Each is null if it was not found.
record NodeHistory(String node, @Nullable LatestChange change, @Nullable Received received) {
  /// The maximum number of journal entries to search. The limit keeps a search under a millisecond.
  private static final int MAX_BACK = 20_000;

  private static final int CHUNK_ENTRIES = 1_000;

  /// A received message and the `Selection` that shows the message in the inspector.
  record Received(JournalEvent.FrameDelivered delivery, Selection.Frame selection) {}

  /// Finds the node's last state change and received message before journal position `end`.
  static NodeHistory of(Journal journal, String node, long end) {
    var history = new NodeHistory(node, null, null);
    var first = Math.max(journal.begin(), end - MAX_BACK);
    for (long to = end; to > first && !history.isComplete(); to -= CHUNK_ENTRIES) {
      var from = Math.max(first, to - CHUNK_ENTRIES);
      for (var entry : journal.read(from, (int) Math.max(0, to - from)).reversed()) {
        history = history.before(entry, journal, ClusterSnapshot.EMPTY);
      }
    }
    return history;
  }

  /// Returns this history updated with the journal entries added since the previous UI frame.
  NodeHistory after(ShownMoment showing, Journal journal) {
    var newest = new NodeHistory(node, null, null);
    for (var entry : showing.fresh().reversed()) {
      newest = newest.before(entry, journal, showing.before());
      if (newest.isComplete()) {
        return newest;
      }
    }
    return new NodeHistory(
        node,
        newest.change == null ? change : newest.change,
        newest.received == null ? received : newest.received);
  }

  private boolean isComplete() {
    return change != null && received != null;
  }

  /// Returns this history with a missing `change` or `received` filled in from an older journal
  /// entry. `recent` is passed to [SentFrames#of].
  private NodeHistory before(JournalEntry entry, Journal journal, ClusterSnapshot recent) {
    if (isComplete()) {
      return this;
    }
    var older = change == null ? LatestChange.of(node, entry).orElse(null) : change;
    var frame = received == null ? received(entry, journal, recent) : received;
    return new NodeHistory(node, older, frame);
  }

  private @Nullable Received received(JournalEntry entry, Journal journal, ClusterSnapshot recent) {
    if (!(entry.event() instanceof JournalEvent.FrameDelivered delivery)
        || !delivery.link().to().equals(node)) {
      return null;
    }
    return SentFrames.of(recent, journal, delivery.frame(), entry.position())
        .map(flight ->
            new Received(
                delivery,
                new Selection.Frame(delivery.frame(), delivery.link(), flight.position())))
        .orElse(null);
  }
}
