package hearsay.ui.inspector;

import hearsay.base.text.Texts;
import hearsay.engine.crdt.ReplicaState;
import hearsay.journal.event.JournalEntry;
import hearsay.journal.event.JournalEvent;
import hearsay.journal.snapshot.ClusterSnapshot;
import java.util.Optional;
import org.jspecify.annotations.Nullable;

/// A change of a node's state. `from` is the node whose message caused the change, or null if the
/// change was local.
record LatestChange(ReplicaState before, ReplicaState after, @Nullable String from) {
  private static final Texts TEXTS = Texts.of(LatestChange.class);

  String cause(ClusterSnapshot names) {
    return from == null
        ? TEXTS.get("cause.click")
        : TEXTS.get("cause.frame", names.displayName(from));
  }

  /// Returns the change that the journal entry made to the node's state, if any.
  static Optional<LatestChange> of(String node, JournalEntry entry) {
    return switch (entry.event()) {
      case JournalEvent.OperationsApplied applied when applied.node().equals(node) ->
          Optional.of(new LatestChange(applied.before(), applied.after(), null));
      case JournalEvent.FrameDelivered frame
          when frame.link().to().equals(node) && !frame.after().equals(frame.before()) ->
          Optional.of(new LatestChange(frame.before(), frame.after(), frame.link().from()));
      case JournalEvent.ClusterEvent _,
          JournalEvent.NodeEvent _,
          JournalEvent.OperationEvent _,
          JournalEvent.FrameEvent _,
          JournalEvent.LinkEvent _,
          JournalEvent.GossipEvent _,
          JournalEvent.DiscoveryEvent _ ->
          Optional.empty();
    };
  }
}
