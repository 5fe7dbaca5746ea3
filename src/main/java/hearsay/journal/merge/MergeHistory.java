package hearsay.journal.merge;

import hearsay.base.text.Language;
import hearsay.engine.crdt.StateHash;
import hearsay.engine.node.peer.Reception;
import hearsay.journal.Journal;
import hearsay.journal.JournalPages;
import hearsay.journal.event.JournalEntry;
import hearsay.journal.event.JournalEvent;
import hearsay.journal.event.Link;
import hearsay.journal.event.OperationSet;
import hearsay.journal.recent.RecentEvents;
import hearsay.journal.snapshot.ClusterSnapshot;
import hearsay.journal.snapshot.Group;
import java.util.List;
import java.util.Locale;
import java.util.NavigableMap;
import java.util.Optional;
import java.util.TreeMap;
import org.jspecify.annotations.Nullable;

/// Finds the merge to show at any moment of one journal. It reads each entry once, and the result
/// does not depend on the moments asked for earlier. Not thread-safe.
///
/// A merge begins with a heal between two sides. An update, a cut or a change of the nodes ends it
/// at once. Once its nodes agree, any step ends it that is not a heal among those nodes.
public final class MergeHistory {
  /// The snapshot before the heal of the current merge, by the first position at which it applies.
  private final NavigableMap<Long, Optional<ClusterSnapshot>> origins = new TreeMap<>();

  private final Journal journal;

  /// The position of the next entry to read.
  private long position;

  /// The furthest snapshot known, from which the next one is folded.
  private ClusterSnapshot near = ClusterSnapshot.EMPTY;

  /// The snapshot before the current step's first change of a link, or null if it has made none.
  private @Nullable ClusterSnapshot beforeStep;

  private boolean hasStepHealed;
  private boolean hasStepCrossedSides;

  /// The position of the latest delivery that changed a state.
  private long changedAt;

  private @Nullable Inputs inputs;
  private Optional<MergeTable> table = Optional.empty();

  /// All that a table depends on. Idle traffic changes none of it.
  private record Inputs(
      long origin,
      List<Group> groups,
      List<StateHash> states,
      OperationSet lost,
      Locale language) {}

  public MergeHistory(Journal journal) {
    this.journal = journal;
  }

  /// Returns `known` if it reads this journal, and otherwise a new history.
  public static MergeHistory of(Journal journal, @Nullable MergeHistory known) {
    return known != null && known.journal.equals(journal) ? known : new MergeHistory(journal);
  }

  /// Returns the table for a snapshot of the journal, or empty if there is no merge to show.
  public Optional<MergeTable> at(ClusterSnapshot now) {
    if (now.position() > position) {
      JournalPages.forward(journal, position, now.position()).forEach(this::read);
      near = now;
      var oldest = origins.floorKey(journal.begin());
      origins.headMap(oldest == null ? 0 : oldest).clear();
    }
    return originAt(now.position()).flatMap(before -> table(before, now));
  }

  private Optional<ClusterSnapshot> originAt(long moment) {
    var origin = origins.floorEntry(moment);
    return origin == null ? Optional.empty() : origin.getValue();
  }

  private Optional<MergeTable> table(ClusterSnapshot before, ClusterSnapshot now) {
    var next =
        new Inputs(
            before.position(),
            now.groups(),
            now.nodes().values().stream().map(node -> node.state().hash()).toList(),
            now.operations().lineages().lost(),
            Language.current());
    if (!next.equals(inputs)) {
      inputs = next;
      table = Merge.between(before, now).map(MergeTable::of);
    }
    return table;
  }

  private void read(JournalEntry entry) {
    var isAfterGap = entry.position() > position;
    position = entry.position() + 1;
    if (isAfterGap || interrupts(entry.event())) {
      endMerge();
      endStep();
      return;
    }
    switch (entry.event()) {
      case JournalEvent.LinkFaultsChanged(var link, _) -> opened(link, entry.position());
      case JournalEvent.FrameDelivered it when it.reception() == Reception.CHANGED ->
          changedAt = entry.position();
      case JournalEvent.Stepped(_, long begin) -> stepped(begin);
      case JournalEvent _ -> {}
    }
  }

  private static boolean interrupts(JournalEvent event) {
    return switch (event) {
      case JournalEvent.LinkFaultsChanged(_, var faults) -> faults.isSevered();
      case JournalEvent.OperationsApplied _,
          JournalEvent.ClusterStarted _,
          JournalEvent.NodeRemoved _,
          JournalEvent.ActorRenewed _ ->
          true;
      case JournalEvent _ -> RecentEvents.changesNetwork(event);
    };
  }

  /// A step heals its links one event at a time, so all are judged by the moment before the first.
  private void opened(Link link, long at) {
    if (hasStepCrossedSides) {
      return;
    }
    var before = beforeStep == null ? snapshotAt(at) : beforeStep;
    beforeStep = before;
    if (before.link(link).filter(it -> !it.isPassable()).isEmpty()) {
      return;
    }
    hasStepHealed = true;
    hasStepCrossedSides =
        before.groups().stream()
                .filter(side -> leaves(link, side) || leaves(link.reversed(), side))
                .count()
            == 2;
    if (hasStepCrossedSides && !isUnderWay(before)) {
      origins.put(position, Optional.of(before));
    }
  }

  private static boolean leaves(Link link, Group side) {
    return side.members().contains(link.from()) && !side.members().contains(link.to());
  }

  /// A step follows its effects, so it keeps the merge that one of them has completed.
  private void stepped(long begin) {
    var origin = originAt(position).filter(before -> before.position() < begin);
    if (origin.isPresent()
        && !hasStepHealed
        && changedAt < begin
        && !isUnderWay(snapshotAt(position))) {
      endMerge();
    }
    endStep();
  }

  private boolean isUnderWay(ClusterSnapshot now) {
    return originAt(position)
        .flatMap(before -> Merge.between(before, now))
        .filter(merge -> !merge.isComplete())
        .isPresent();
  }

  private void endMerge() {
    if (originAt(position).isPresent()) {
      origins.put(position, Optional.empty());
    }
  }

  private void endStep() {
    beforeStep = null;
    hasStepHealed = false;
    hasStepCrossedSides = false;
  }

  private ClusterSnapshot snapshotAt(long moment) {
    near = journal.snapshotAt(moment, near);
    return near;
  }
}
