package hearsay.ui.inspector;

import hearsay.engine.crdt.ActorId;
import hearsay.engine.fault.LinkFaults;
import hearsay.journal.Journal;
import hearsay.journal.JournalCursor;
import hearsay.journal.event.JournalEntry;
import hearsay.journal.event.JournalEvent;
import hearsay.journal.event.Link;
import hearsay.journal.snapshot.ClusterSnapshot;
import java.util.ArrayList;
import java.util.HashMap;
import java.util.HashSet;
import java.util.List;
import java.util.Map;
import java.util.OptionalLong;
import java.util.Set;

/// An index of when replica IDs were created and links were cut. The index is built incrementally
/// from the journal, because snapshots contain neither creation times nor cut times.
final class StartTimeIndex implements JournalCursor.Reader {
  /// The maximum number of journal entries read per UI frame.
  private static final int MAX_READ = 20_000;

  /// The maximum number of cut and heal times kept per link; older cuts are shown without a time.
  private static final int MAX_MOMENTS = 64;

  private record Moment(long position, long wallMillis) {}

  private final Map<ActorId, List<Moment>> actors = new HashMap<>();
  private final Map<Link, List<Moment>> links = new HashMap<>();
  private final Set<Link> severed = new HashSet<>();
  private final JournalCursor cursor = new JournalCursor(MAX_READ, this);

  void update(Journal journal) {
    cursor.advance(journal);
  }

  @Override
  public void begin(ClusterSnapshot base, long wallMillis) {
    actors.clear();
    base.nodes().values().forEach(node -> actors.put(node.actor(), List.of()));
    links.clear();
    severed.clear();
    severed.addAll(base.cutLinks());
  }

  /// Returns a replica ID's creation time in epoch milliseconds, if recorded before `position`.
  OptionalLong actorSince(ActorId actor, long position) {
    return last(actors.getOrDefault(actor, List.of()), position);
  }

  /// Returns when the link was last cut, in epoch milliseconds, if known. The link must still be
  /// cut at `position`.
  OptionalLong severedSince(Link link, long position) {
    return last(links.getOrDefault(link, List.of()), position);
  }

  @Override
  public void accept(JournalEntry entry) {
    switch (entry.event()) {
      case JournalEvent.NodeStarted started -> actorStarted(started.actor(), entry);
      case JournalEvent.ActorRenewed renewed -> actorStarted(renewed.after(), entry);
      case JournalEvent.LinkFaultsChanged changed ->
          changed(changed.link(), changed.faults(), entry);
      case JournalEvent.ClusterEvent _,
          JournalEvent.NodeEvent _,
          JournalEvent.OperationEvent _,
          JournalEvent.FrameEvent _,
          JournalEvent.LinkEvent _,
          JournalEvent.GossipEvent _,
          JournalEvent.DiscoveryEvent _ -> {
        // Not indexed.
      }
    }
  }

  /// Records only the first use of a replica ID. A node that recovers from its log reuses its ID.
  private void actorStarted(ActorId actor, JournalEntry entry) {
    if (!actors.containsKey(actor)) {
      add(actors, actor, entry);
    }
  }

  private void changed(Link link, LinkFaults faults, JournalEntry entry) {
    var isChange = faults.isSevered() ? severed.add(link) : severed.remove(link);
    if (isChange) {
      add(links, link, entry);
    }
  }

  private static <K> void add(Map<K, List<Moment>> moments, K key, JournalEntry entry) {
    var known = moments.computeIfAbsent(key, any -> new ArrayList<>(1));
    known.add(new Moment(entry.position(), entry.wallMillis()));
    if (known.size() > MAX_MOMENTS) {
      known.removeFirst();
    }
  }

  private static OptionalLong last(List<Moment> moments, long position) {
    return moments.reversed().stream()
        .filter(it -> it.position() < position)
        .mapToLong(Moment::wallMillis)
        .findFirst();
  }
}
