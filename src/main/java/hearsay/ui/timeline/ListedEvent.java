package hearsay.ui.timeline;

import hearsay.journal.analysis.EventText;
import hearsay.journal.event.JournalEntry;
import hearsay.journal.event.JournalEvent;
import hearsay.journal.event.NodeNames;
import hearsay.journal.snapshot.ClusterSnapshot;
import java.util.function.Supplier;

/// An event in the event list. `names` lazily supplies a snapshot, which is used to look up the
/// display names of external nodes.
record ListedEvent(JournalEntry entry, Supplier<ClusterSnapshot> names) {
  JournalEvent event() {
    return entry.event();
  }

  String line() {
    return EventText.line(entry, names);
  }

  /// Whether `name` refers to `node`. For an external node, `name` may be its display name or its
  /// address.
  boolean hasName(String node, String name) {
    return name.equalsIgnoreCase(node)
        || (NodeNames.isAddress(node)
            && name.equalsIgnoreCase(names.get().displayName(node, entry.position())));
  }
}
