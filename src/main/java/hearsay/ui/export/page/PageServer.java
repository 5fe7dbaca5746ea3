package hearsay.ui.export.page;

import hearsay.journal.Journal;
import hearsay.journal.event.JournalEntry;
import hearsay.journal.event.JournalEvent;
import hearsay.journal.snapshot.ClusterSnapshot;
import hearsay.journal.snapshot.DiscoverySnapshot;
import hearsay.ui.graph.discovery.ServerList;
import hearsay.ui.graph.inside.Panel;
import java.util.HashMap;
import java.util.Map;
import java.util.Optional;
import org.jspecify.annotations.Nullable;

/// The discovery server's list on a page.
///
/// A recording shows the ages at its latest entry. A story is played faster than its nodes send
/// heartbeats, so running nodes are listed without an age. A crashed node's entry ages while the
/// press plays, has expired at the next press, and is gone after that.
final class PageServer {
  private final Journal journal;
  private final boolean isStory;

  /// When, and in which press, a listed node crashed.
  private record Crash(long millis, int press) {}

  private final Map<String, Crash> crashes = new HashMap<>();
  private int press;
  private @Nullable DiscoverySnapshot listed;
  private @Nullable ServerList list;

  PageServer(Journal journal, boolean isStory) {
    this.journal = journal;
    this.isStory = isStory;
  }

  void beginPress() {
    press++;
  }

  void add(JournalEvent event, ClusterSnapshot before, long millis) {
    var discovery = before.environment().discovery();
    if (event instanceof JournalEvent.DiscoveryStarted) {
      crashes.clear();
    } else if (event instanceof JournalEvent.NodeCrashed(var node)
        && discovery != null
        && discovery.registeredNodes().contains(node)) {
      crashes.put(node, new Crash(millis, press));
    }
  }

  /// Returns the list, if the cluster has a server.
  Optional<Panel> at(ClusterSnapshot now, long millis) {
    var discovery = now.environment().discovery();
    if (discovery == null) {
      return Optional.empty();
    }
    if (isStory) {
      crashes.keySet().removeAll(discovery.registeredNodes());
      long lifetime = DiscoverySnapshot.lifetime(now.replicaCount()).toMillis();
      var heard = new HashMap<String, Long>();
      crashes.forEach((node, it) ->
          heard.put(
              node,
              it.press == press
                  ? -Math.min(millis - it.millis, lifetime - 1)
                  : -lifetime * (press - it.press)));
      return Optional.of(new ServerList(now, discovery, heard).at(0));
    }
    if (list == null || !discovery.equals(listed)) {
      list = new ServerList(journal, now, discovery);
      listed = discovery;
    }
    return Optional.of(
        list.at(journal.find(now.position() - 1).map(JournalEntry::wallMillis).orElse(0L)));
  }
}
