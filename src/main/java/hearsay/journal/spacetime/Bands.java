package hearsay.journal.spacetime;

import hearsay.base.text.Detail;
import hearsay.journal.event.JournalEntry;
import hearsay.journal.event.JournalEvent;
import hearsay.journal.event.Step;
import hearsay.journal.sides.Group;
import hearsay.journal.snapshot.ClusterSnapshot;
import java.util.ArrayList;
import java.util.List;
import java.util.NavigableMap;
import java.util.OptionalLong;
import java.util.TreeMap;
import java.util.function.LongFunction;

/// The pauses and network partitions in a journal, drawn as bands across all nodes.
///
/// A single partition produces one journal entry for each cut link. To draw it as one band, this
/// class groups link changes that occur in quick succession into a batch. The grouping does not
/// depend on when the journal is read.
public final class Bands {
  /// The maximum wall-clock time between consecutive link changes of the same batch.
  private static final long CHANGE_MILLIS = 100;

  /// The maximum cluster time between consecutive link changes of the same batch. A wall-clock
  /// limit alone is not enough, because simulations run faster than real time.
  private static final long CHANGE_NANOS = 20_000_000L;

  /// The maximum number of bands kept; the oldest bands are dropped first.
  private static final int MAX_BANDS = 2_000;

  private static final Detail CUT = Detail.of("cut");

  private final LongFunction<ClusterSnapshot> snapshotAt;
  private final List<Interval> bands = new ArrayList<>();

  /// The positions of losses on a cut link, and those of the cuts. A link loses its messages just
  /// before the journal records that it is cut, so the latest losses may not have their cut yet.
  private final NavigableMap<Long, Long> cuts = new TreeMap<>();

  private final List<Long> losses = new ArrayList<>();

  /// The journal position at which the current batch of link changes began, or -1 between batches.
  private long changeFrom = -1;

  /// Whether the current batch only starts and stops nodes.
  private boolean isOnlyNodes;

  /// The sides after the previous batch. Those of the open band also name nodes that have crashed.
  private PartitionSummary latestSides;

  private long changeFromNanos;
  private long changeEnd;
  private long changeMillis;
  private long changeNanos;

  Bands(ClusterSnapshot base, LongFunction<ClusterSnapshot> snapshotAt) {
    this.snapshotAt = snapshotAt;
    if (base.isPaused()) {
      begin(Interval.Kind.PAUSE, base.position(), base.atNanos(), PartitionSummary.NONE);
    }
    latestSides = PartitionSummary.of(groups(base), base);
    if (!latestSides.equals(PartitionSummary.NONE)) {
      begin(Interval.Kind.PARTITION, base.position(), base.atNanos(), latestSides);
    }
  }

  /// Returns the groups of connected nodes, or an empty list if the cluster has no links yet.
  private static List<Group> groups(ClusterSnapshot snapshot) {
    return snapshot.links().isEmpty() ? List.of() : snapshot.groups();
  }

  public List<Interval> bands() {
    return bands;
  }

  void accept(JournalEntry entry) {
    if (changeFrom >= 0 && isSeparateChange(entry)) {
      completeChange();
    }
    followLosses(entry);
    switch (entry.event()) {
      case JournalEvent.Paused _ ->
          begin(Interval.Kind.PAUSE, entry.position(), entry.atNanos(), PartitionSummary.NONE);
      case JournalEvent.Resumed _ -> end(Interval.Kind.PAUSE, entry.position(), entry.atNanos());
      case JournalEvent.LinkFaultsChanged _,
          JournalEvent.TopologyChanged _,
          JournalEvent.NodeRemoved _ ->
          changed(entry, false);
      case JournalEvent.NodeStarted _, JournalEvent.NodeCrashed _, JournalEvent.NodeFailed _ ->
          changed(entry, true);
      case JournalEvent.Stepped(Step.Split _, _) -> {
        // The step orders the sides that its cuts have made, and may name those that exist.
        changed(entry, false);
        completeChange();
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

  private void followLosses(JournalEntry entry) {
    if (entry.event() instanceof JournalEvent.FrameLost lost && lost.reason().equals(CUT)) {
      losses.add(entry.position());
    } else if (entry.event() instanceof JournalEvent.LinkFaultsChanged(_, var faults)) {
      if (faults.isSevered()) {
        losses.forEach(loss -> cuts.put(loss, changeFrom < 0 ? entry.position() : changeFrom));
      }
      losses.clear();
    } else if (entry.event() instanceof JournalEvent.Stepped || NodeMark.isMark(entry.event())) {
      losses.clear();
    }
  }

  /// Returns the position of the cut that caused the loss at a position, if a cut did.
  public OptionalLong cutThatLost(long position) {
    var cut = cuts.get(position);
    return cut == null ? OptionalLong.empty() : OptionalLong.of(cut);
  }

  boolean beginsChange(JournalEntry entry) {
    return entry.event() instanceof JournalEvent.LinkFaultsChanged
        && (changeFrom < 0 || isSeparateChange(entry));
  }

  private boolean isSeparateChange(JournalEntry entry) {
    if (entry.event() instanceof JournalEvent.Stepped(var step, _)) {
      return !(step instanceof Step.Split);
    }
    return entry.wallMillis() - changeMillis > CHANGE_MILLIS
        || entry.atNanos() - changeNanos > CHANGE_NANOS;
  }

  private void changed(JournalEntry entry, boolean isNodeChange) {
    isOnlyNodes = isNodeChange && (changeFrom < 0 || isOnlyNodes);
    if (changeFrom < 0) {
      changeFrom = entry.position();
      changeFromNanos = entry.atNanos();
    }
    changeEnd = entry.position() + 1;
    changeMillis = entry.wallMillis();
    changeNanos = entry.atNanos();
  }

  /// Ends the current batch of link changes if no link has changed recently. Call this method after
  /// reading all available journal entries.
  void caughtUp(long nowMillis) {
    if (changeFrom >= 0 && nowMillis - changeMillis > CHANGE_MILLIS) {
      completeChange();
    }
  }

  private void completeChange() {
    var snapshot = snapshotAt.apply(changeEnd);
    var groups = groups(snapshot);
    var sides = PartitionSummary.of(groups, snapshot);
    var open = indexOfOpen(Interval.Kind.PARTITION);
    var goesOn =
        open >= 0
            && (isOnlyNodes
                ? bands.get(open).sides().includes(groups)
                : sides.equals(latestSides) && !sides.equals(PartitionSummary.NONE));
    latestSides = sides;
    if (!goesOn) {
      end(Interval.Kind.PARTITION, changeFrom, changeFromNanos);
      if (!sides.equals(PartitionSummary.NONE)) {
        begin(Interval.Kind.PARTITION, changeFrom, changeFromNanos, sides);
      }
    }
    changeFrom = -1;
  }

  private int indexOfOpen(Interval.Kind kind) {
    for (var i = bands.size() - 1; i >= 0; i--) {
      if (bands.get(i).kind() == kind && bands.get(i).isOpen()) {
        return i;
      }
    }
    return -1;
  }

  private void begin(Interval.Kind kind, long position, long nanos, PartitionSummary sides) {
    if (indexOfOpen(kind) >= 0) {
      return;
    }
    if (bands.size() >= MAX_BANDS) {
      bands.removeFirst();
    }
    bands.add(Interval.open(kind, position, nanos, sides));
  }

  private void end(Interval.Kind kind, long position, long nanos) {
    var at = indexOfOpen(kind);
    if (at >= 0) {
      bands.set(at, bands.get(at).until(position, nanos));
    }
  }

  void forgetBefore(long position) {
    bands.removeIf(band -> band.toPosition() < position);
    cuts.headMap(position).clear();
  }
}
