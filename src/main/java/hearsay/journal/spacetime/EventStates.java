package hearsay.journal.spacetime;

import hearsay.journal.event.JournalEntry;
import hearsay.journal.snapshot.ClusterSnapshot;
import hearsay.journal.snapshot.Knowledge;
import hearsay.journal.snapshot.UpdateCounts;
import java.util.LinkedHashMap;
import java.util.Map;
import java.util.Optional;
import java.util.function.LongFunction;

/// Finds what a node holds after an event, and what a message carries. Snapshots are computed only
/// on request, and the latest ones are cached. Not thread-safe.
public final class EventStates {
  /// More than the number of events and arrows that fit in a window with their labels.
  private static final int MAX_CACHED = 1_024;

  /// A journal entry, and the place of an event among the deliveries that the entry causes.
  private record Key(long position, int index) {}

  private final LongFunction<ClusterSnapshot> snapshotAt;
  private final Map<Key, ClusterSnapshot> cache =
      new LinkedHashMap<>(16, 0.75f, true) {
        @Override
        protected boolean removeEldestEntry(Map.Entry<Key, ClusterSnapshot> eldest) {
          return size() > MAX_CACHED;
        }
      };

  EventStates(LongFunction<ClusterSnapshot> snapshotAt) {
    this.snapshotAt = snapshotAt;
  }

  /// Returns the node's state after the event, or empty if the journal does not tell it.
  public Optional<EventState> after(DiagramEvent event) {
    var step = event.mark() == null ? null : event.mark().step();
    var part = step == null ? null : step.part();
    var cluster =
        step == null || part == null
            ? after(event.last())
            : cache.computeIfAbsent(new Key(part.position(), step.index()), _ -> snapshotAt(part));
    return cluster
        .node(event.node())
        .filter(node -> cluster.position() == event.last() + 1)
        .filter(node -> node.hasKnownValue() && !node.isExternal())
        .map(node -> new EventState(cluster, node));
  }

  /// Returns the vector that a message carries, or empty if it has none.
  public Optional<UpdateCounts> version(Arrow arrow) {
    var cluster = after(arrow.sentPosition());
    return Optional.ofNullable(cluster.flights().get(arrow.key().original()))
        .flatMap(flight -> new Knowledge(cluster).version(flight.link().from(), flight.message()));
  }

  private ClusterSnapshot after(long position) {
    return cache.computeIfAbsent(new Key(position, -1), _ -> snapshotAt.apply(position + 1));
  }

  private ClusterSnapshot snapshotAt(JournalEntry part) {
    var before = snapshotAt.apply(part.position());
    return before.position() == part.position() ? before.with(part) : ClusterSnapshot.EMPTY;
  }
}
