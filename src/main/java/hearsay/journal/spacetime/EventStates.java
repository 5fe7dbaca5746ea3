package hearsay.journal.spacetime;

import hearsay.journal.event.JournalEntry;
import hearsay.journal.fold.ClusterFold;
import hearsay.journal.snapshot.ClusterSnapshot;
import hearsay.journal.snapshot.InFlightMessage;
import hearsay.journal.snapshot.Knowledge;
import hearsay.journal.snapshot.PnOperations;
import hearsay.journal.snapshot.UpdateCounts;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.function.LongFunction;

/// Finds what a node holds after an event, and what a message carries. Snapshots are computed only
/// on request, and the latest ones are cached. Not thread-safe.
public final class EventStates {
  /// More than the number of events and arrows that fit in a window with their labels.
  private static final int MAX_CACHED = 1_024;

  private final LongFunction<ClusterSnapshot> snapshotAt;
  private final Map<Long, ClusterSnapshot> cache =
      new LinkedHashMap<>(16, 0.75f, true) {
        @Override
        protected boolean removeEldestEntry(Map.Entry<Long, ClusterSnapshot> eldest) {
          return size() > MAX_CACHED;
        }
      };

  EventStates(LongFunction<ClusterSnapshot> snapshotAt) {
    this.snapshotAt = snapshotAt;
  }

  /// Returns the node's state after the event and all that it releases from the buffer, or empty if
  /// the journal does not tell it.
  public Optional<EventState> after(DiagramEvent event) {
    return state(event, after(event.last()));
  }

  /// Returns the state after the event alone, when more may be about to leave the buffer. No label
  /// shows it.
  public Optional<EventState> beforeNextDelivery(DiagramEvent event) {
    var step = event.mark() == null ? null : event.mark().step();
    var part = step == null ? null : step.part();
    return part == null ? after(event) : state(event, snapshotAt(part));
  }

  private static Optional<EventState> state(DiagramEvent event, ClusterSnapshot cluster) {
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

  /// Returns the entries of a PN-counter that a message carries, if it has any and they fit a
  /// vector.
  Optional<String> entries(Arrow arrow, List<String> nodes) {
    var cluster = after(arrow.sentPosition());
    return Optional.ofNullable(cluster.flights().get(arrow.key().original()))
        .map(InFlightMessage::message)
        .filter(message -> PnOperations.carried(message).size() > 0)
        .flatMap(message -> EntryVector.of(cluster, nodes, replicas -> replicas.entries(message)));
  }

  private ClusterSnapshot after(long position) {
    return cache.computeIfAbsent(position, _ -> snapshotAt.apply(position + 1));
  }

  private ClusterSnapshot snapshotAt(JournalEntry part) {
    var before = snapshotAt.apply(part.position());
    return before.position() == part.position()
        ? ClusterFold.apply(before, part)
        : ClusterSnapshot.EMPTY;
  }
}
