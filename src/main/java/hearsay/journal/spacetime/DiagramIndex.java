package hearsay.journal.spacetime;

import static hearsay.base.contract.Contract.require;

import hearsay.journal.description.StateChange;
import hearsay.journal.event.FrameKey;
import hearsay.journal.event.JournalEntry;
import hearsay.journal.event.JournalEvent;
import hearsay.journal.snapshot.ClusterSnapshot;
import hearsay.journal.snapshot.PnOperations;
import java.util.ArrayList;
import java.util.EnumMap;
import java.util.List;
import java.util.Map;
import java.util.NavigableMap;
import java.util.Objects;
import java.util.Optional;
import java.util.TreeMap;
import java.util.function.Consumer;
import java.util.function.LongFunction;
import java.util.function.LongToDoubleFunction;
import java.util.function.UnaryOperator;
import org.jspecify.annotations.Nullable;

/// An incremental index of the diagram's arrows, markers and bands, by journal position. The index
/// is split into blocks. Each block records where its last arrow ends, which lets a range query
/// skip the blocks whose arrows all end before the range. Not thread-safe.
public final class DiagramIndex {
  /// The shortest duration that is measured with the wall clock. The wall clock's millisecond
  /// resolution is too coarse for shorter durations.
  public static final double MIN_WALL_MILLIS = 20;

  /// The maximum latency of one message hop, in cluster time. To make messages appear to take
  /// longer, the application slows down the cluster clock.
  private static final long LONGEST_HOP_NANOS = 40_000_000L;

  /// The width of the default viewport, as a multiple of the latency of one message hop.
  private static final double DEFAULT_HOPS = 20;

  /// The default viewport span when there is no message delay.
  private static final double DEFAULT_SPAN_NANOS = 10e9;

  /// The distance, in steps, from the previous event to a send or loss that has no step of its own.
  public static final double PARTIAL_STEP = 0.45;

  private final List<IndexBlock> blocks = new ArrayList<>();

  /// Messages sent before the first indexed entry.
  private final List<Arrow> earlierArrows = new ArrayList<>();

  private final InFlightArrows open = new InFlightArrows();
  private final NodeLifetimes lifetimes;
  private final DepartureTracker departures;
  private final Bands bands;
  private final BufferWaits waits = new BufferWaits();
  private final LongFunction<ClusterSnapshot> snapshotAt;
  private final IdlePeriods updateIdlePeriods = new IdlePeriods();
  private final IdlePeriods allIdlePeriods = new IdlePeriods();

  /// The names of events, by the position of their first entry.
  private final NavigableMap<Long, String> names = new TreeMap<>();

  private final long baseNanos;
  private long hopNanos;
  private long end;
  private final RedundantReplies redundantReplies = new RedundantReplies();
  private final EventGrouping grouping;
  private final EventStates states;
  private final Map<FrameFilter, DiagramClocks> clocks = new EnumMap<>(FrameFilter.class);

  /// For each filter, the journal position of the latest entry that took up a step.
  private final Map<FrameFilter, Long> lastSteps = new EnumMap<>(FrameFilter.class);

  private boolean isManual;
  private boolean isInRound;
  private boolean hasRounds;
  private boolean hasHiddenDeliveries;
  private boolean isRedundant;

  private final IgnoredUpdates ignoredUpdates = new IgnoredUpdates();
  private boolean isIgnoredUpdate;

  private boolean hasQuorums;
  private boolean hasOperations;
  private boolean usesClocks;
  private boolean isPnCounter;
  private long updateSteps;
  private long allSteps;
  private long classifiedAt = -1;

  private UnaryOperator<String> titles = UnaryOperator.identity();

  public DiagramIndex(ClusterSnapshot base, LongFunction<ClusterSnapshot> snapshotAt) {
    lifetimes = new NodeLifetimes(base);
    departures = new DepartureTracker(lifetimes, snapshotAt);
    bands = new Bands(base, snapshotAt);
    grouping = new EventGrouping(base.nodes().isEmpty());
    states = new EventStates(snapshotAt);
    this.snapshotAt = snapshotAt;
    waits.inherit(base);
    readRule(base);
    isManual = base.isManual();
    isInRound = base.rounds().isOpen();
    hasRounds = isInRound;
    baseNanos = base.atNanos();
    hopNanos = base.hopNanos();
    end = base.position();
    for (var flight : base.flights().values()) {
      var arrow =
          new Arrow(
              flight.frame(),
              flight.link(),
              flight.message().kind(),
              flight.position(),
              flight.sentAtNanos(),
              flight.dueNanos(),
              flight.isExternal());
      arrow.setSource(flight.message());
      arrow.setInRound(isInRound);
      hold(arrow, flight.name());
      earlierArrows.add(arrow);
      open.add(arrow);
    }
  }

  private void readRule(ClusterSnapshot cluster) {
    hasOperations = cluster.broadcasts().isPresent();
    isPnCounter = EntryVector.suits(cluster);
    usesClocks = cluster.rule().usesClocks() && !cluster.rule().isCustom();
  }

  public long begin() {
    return blocks.isEmpty() ? end : blocks.getFirst().first();
  }

  /// Returns the journal position after the last indexed entry.
  public long end() {
    return end;
  }

  public boolean isEmpty() {
    return blocks.isEmpty();
  }

  public NodeLifetimes lifetimes() {
    return lifetimes;
  }

  /// Whether any quorum message has been indexed.
  public boolean hasQuorums() {
    return hasQuorums;
  }

  /// Whether any round of gossip has been indexed.
  public boolean hasRounds() {
    return hasRounds;
  }

  /// Whether the nodes broadcast operations instead of states.
  boolean hasOperations() {
    return hasOperations;
  }

  boolean isPnCounter() {
    return isPnCounter;
  }

  /// Whether the rule is known to decide by timestamps. A rule file may read them, but need not.
  boolean usesClocks() {
    return usesClocks;
  }

  /// Returns the vectors to show unless the user chooses: operations have their own.
  public EventLabels usualVectors() {
    return hasOperations ? EventLabels.VERSION : EventLabels.VECTOR;
  }

  public BufferWaits waits() {
    return waits;
  }

  /// Whether delivery is manual after the last indexed entry.
  public boolean isManual() {
    return isManual;
  }

  /// Whether the filter hides a message that arrived.
  public boolean hidesDeliveries(FrameFilter filter) {
    return filter == FrameFilter.UPDATES && hasHiddenDeliveries;
  }

  /// Returns the logical times of the events that a filter shows, or empty if there are more than
  /// [DiagramClocks#MAX_NODES] nodes. Nothing is counted before the first call.
  public Optional<DiagramClocks> clocks(FrameFilter filter) {
    if (lifetimes.size() > DiagramClocks.MAX_NODES) {
      clocks.clear();
      return Optional.empty();
    }
    var counted = clocks.computeIfAbsent(filter, _ -> new DiagramClocks(this, filter));
    counted.update();
    return Optional.of(counted);
  }

  public EventStates states() {
    return states;
  }

  String name(long position) {
    return names.getOrDefault(position, "");
  }

  /// Returns the vector clock that an imported trace gives the entry, or null.
  @Nullable Map<String, Long> tracedClock(long position) {
    var block = blockAt(position);
    var note = block == null ? null : block.note(position);
    return note == null ? null : note.clock();
  }

  public Bands bands() {
    return bands;
  }

  public IdlePeriods idlePeriods(FrameFilter filter) {
    return filter == FrameFilter.UPDATES ? updateIdlePeriods : allIdlePeriods;
  }

  private long hopNanos() {
    return Math.min(hopNanos, LONGEST_HOP_NANOS);
  }

  /// Returns the default viewport span, in cluster time. The span depends on the current message
  /// delay.
  public double defaultSpanNanos() {
    return hopNanos() > 0 ? DEFAULT_HOPS * hopNanos() : DEFAULT_SPAN_NANOS;
  }

  public void add(JournalEntry entry) {
    require(entry.position() == end, "entries must be consecutive");
    if (blocks.isEmpty() || blocks.getLast().isFull()) {
      blocks.add(new IndexBlock(end));
    }
    isRedundant = redundantReplies.accept(entry.event()) && !isManual(entry.event()) && !isInRound;
    isIgnoredUpdate = ignoredUpdates.accept(entry) && !isRedundant;
    var start = grouping.accept(entry, isManual);
    updateSteps += !isRedundant && recordActivity(entry, start, FrameFilter.UPDATES) ? 1 : 0;
    allSteps += recordActivity(entry, start, FrameFilter.ALL) ? 1 : 0;
    int followUps = Math.max(0, BufferWaits.marked(entry.event()).size() - 1);
    updateSteps += followUps;
    allSteps += followUps;
    blocks.getLast().add(entry, updateSteps, allSteps, followUps);
    end++;
    clocks.values().forEach(counted -> counted.changedAt(entry.position()));
    apply(entry, start);
    open.overdue(entry)
        .forEach(arrow -> ended(arrow, Arrow.Outcome.UNKNOWN, entry.position(), arrow.dueNanos()));
  }

  /// Updates the idle periods and returns whether the journal entry takes up a step on the
  /// event-order axis. An entry that cuts or heals a link takes up a step, so that it is not drawn
  /// on top of the previous event.
  private boolean recordActivity(
      JournalEntry entry, EventGrouping.Start start, FrameFilter filter) {
    var isShown =
        isIgnoredUpdate
            || filter.isShown(entry.event())
            || isManual(entry.event())
            || (isInRound && entry.event() instanceof JournalEvent.FrameDelivered);
    if (isShown || entry.event() instanceof JournalEvent.LinkFaultsChanged) {
      idlePeriods(filter).recordEvent(entry.atNanos(), entry.wallMillis(), defaultSpanNanos());
    }
    var isStep =
        (isShown && lastSteps.getOrDefault(filter, -1L) < start.position())
            || bands.beginsChange(entry);
    if (isStep) {
      lastSteps.put(filter, entry.position());
    }
    return isStep;
  }

  /// Whether the event sends, delivers or loses a message that the user decides on.
  private boolean isManual(JournalEvent event) {
    if (event instanceof JournalEvent.FrameSent sent) {
      return isManual && sent.frame().copy() == 0;
    }
    var key =
        event instanceof JournalEvent.FrameDelivered delivered
            ? delivered.frame()
            : event instanceof JournalEvent.FrameLost lost ? lost.frame() : null;
    var arrow = key == null ? null : open.inFlight(key);
    return arrow != null && arrow.isManual();
  }

  private void apply(JournalEntry entry, EventGrouping.Start start) {
    switch (entry.event()) {
      case JournalEvent.ClusterStarted event -> {
        hopNanos = event.hopNanos();
        readRule(snapshotAt.apply(entry.position() + 1));
      }
      case JournalEvent.EventNamed(long position, var name) -> {
        names.put(position, name);
        clocks.values().forEach(counted -> counted.changedAt(position));
      }
      case JournalEvent.PaceChanged event -> hopNanos = event.hopNanos();
      case JournalEvent.DeliveryChanged event -> isManual = event.isManual();
      case JournalEvent.GossipRoundBegan _ -> {
        isInRound = true;
        hasRounds = true;
      }
      case JournalEvent.GossipRoundEnded _ -> isInRound = false;
      case JournalEvent.FrameSent event -> sent(entry, event, start);
      case JournalEvent.FrameHeld event -> {
        var arrow = find(event.frame());
        if (arrow != null) {
          arrow.dueAt(event.dueNanos());
          hold(arrow, event.name());
        }
      }
      case JournalEvent.FrameDelivered event -> {
        var arrow = find(event.frame());
        if (arrow != null) {
          var outcome = isIgnoredUpdate ? Arrow.Outcome.REFUSED : arrow.outcomeOf(event);
          ended(arrow, outcome, entry.position(), entry.atNanos());
          hasHiddenDeliveries |= !FrameFilter.UPDATES.isShown(arrow);
          if (event.note() != null && event.note().clock() == null) {
            arrow.setArrivalText(event.note().text());
          }
        }
        waits.arrived(entry, event, arrow == null ? "" : arrow.name()).forEach(this::add);
      }
      case JournalEvent.FrameLost event -> ended(event.frame(), Arrow.Outcome.LOST, entry);
      case JournalEvent.ClusterEvent _,
          JournalEvent.NodeEvent _,
          JournalEvent.OperationEvent _,
          JournalEvent.FrameEvent _,
          JournalEvent.LinkEvent _,
          JournalEvent.GossipEvent _,
          JournalEvent.DiscoveryEvent _ -> {
        // Removing a node ends all messages in flight to or from it.
        if (entry.event() instanceof JournalEvent.NodeRemoved(var node)) {
          open.involving(node)
              .forEach(
                  arrow -> ended(arrow, Arrow.Outcome.UNKNOWN, entry.position(), entry.atNanos()));
        }
        lifetimes.accept(entry);
        departures.accept(entry).ifPresent(blocks.getLast()::add);
        NodeMark.of(entry).map(mark -> joined(mark, start)).ifPresent(this::add);
      }
    }
    bands.accept(entry);
  }

  /// Replaces the marker of an update's earlier parts, if it has any, by one for the whole.
  private NodeMark joined(NodeMark mark, EventGrouping.Start start) {
    if (!isManual
        || mark.kind() != NodeMark.Kind.OPERATION
        || start.position() == mark.position()) {
      return mark;
    }
    return blocks.reversed().stream()
        .map(IndexBlock::marks)
        .filter(marks -> !marks.isEmpty())
        .findFirst()
        .map(marks -> mark.with(PnOperations.plus(marks.removeLast().tally(), mark.tally())))
        .orElse(mark);
  }

  private void add(NodeMark mark) {
    blocks.getLast().add(mark);
    if (mark.kind() == NodeMark.Kind.LOCAL) {
      names.put(mark.position(), Objects.requireNonNull(mark.note()).text());
    }
    waits.accept(mark);
    if (hasOperations && mark.kind() == NodeMark.Kind.STARTED) {
      waits.inherit(snapshotAt.apply(mark.position() + 1));
    }
  }

  private void hold(Arrow arrow, @Nullable String name) {
    if (name != null) {
      arrow.setName(name);
      arrow.setManual();
      changed(arrow);
    }
  }

  /// Notes that the arrow may have appeared or disappeared.
  private void changed(Arrow arrow) {
    var start = arrow.start();
    long position =
        start.after() < 0 ? start.position() : Math.min(start.after(), start.position());
    clocks.values().forEach(counted -> counted.changedAt(position));
  }

  private void sent(JournalEntry entry, JournalEvent.FrameSent event, EventGrouping.Start start) {
    if (isManual && event.frame().copy() > 0 && find(event.frame()) != null) {
      return; // the network made the duplicate, so it starts where its original does
    }
    lifetimes.recordName(event.link().from(), event.message());
    var arrow =
        new Arrow(
            event.frame(),
            event.link(),
            event.message().kind(),
            entry.position(),
            entry.atNanos(),
            entry.atNanos() + hopNanos(),
            lifetimes.isExternal(event.link().to()) || event.isOutcomeUnknown());
    arrow.setCarriesUpdate(arrow.carriesUpdate() && !isRedundant);
    hasQuorums |= arrow.isQuorum();
    arrow.setSource(event.message());
    arrow.setInRound(isInRound);
    arrow.startAt(start);
    if (isManual) {
      arrow.setManual();
    }
    if (event.note() != null && event.note().clock() == null) {
      arrow.setName(event.note().text()); // with a clock, the text is that of the sending event
    }
    changed(arrow);
    blocks.getLast().add(arrow);
    open.add(arrow);
  }

  /// Returns the arrow of the in-flight message with this key, or null if there is none. The arrow
  /// of a duplicated message is created the first time it is looked up.
  private @Nullable Arrow find(FrameKey key) {
    var arrow = open.inFlight(key);
    if (arrow != null) {
      return arrow;
    }
    var original = open.original(key);
    if (original == null) {
      return null;
    }
    var copy = original.copy(key);
    var block = blockAt(copy.sentPosition());
    if (block == null) {
      earlierArrows.add(copy);
    } else {
      block.add(copy);
    }
    open.add(copy);
    return copy;
  }

  /// Uses the snapshot to decide which in-flight messages can still change their receiver's state.
  public void classifyInFlight(ClusterSnapshot snapshot) {
    if (snapshot.position() == classifiedAt) {
      return;
    }
    classifiedAt = snapshot.position();
    titles = node -> snapshot.names().name(lifetimes.title(node, snapshot));
    for (var flight : snapshot.flights().values()) {
      var arrow = open.inFlight(flight.frame());
      if (arrow != null) {
        var before = arrow.outcome();
        arrow.setUseful(StateChange.isPossible(flight, snapshot));
        if (arrow.outcome() != before) {
          changed(arrow);
        }
      }
    }
  }

  /// Returns the node's display name in the snapshot last passed to [#classifyInFlight].
  public String title(String node) {
    return titles.apply(node);
  }

  private void ended(FrameKey key, Arrow.Outcome fate, JournalEntry entry) {
    var arrow = find(key);
    if (arrow != null) {
      ended(arrow, fate, entry.position(), entry.atNanos());
    }
  }

  private void ended(Arrow arrow, Arrow.Outcome fate, long position, long nanos) {
    arrow.ended(fate, position, nanos);
    open.ended(arrow);
    changed(arrow);
    var block = blockAt(arrow.sentPosition());
    if (block != null) {
      block.ended(arrow);
    }
  }

  private @Nullable IndexBlock blockAt(long position) {
    return position < begin() || position >= end
        ? null
        : blocks.get((int) ((position - begin()) / IndexBlock.SIZE));
  }

  /// Discards the index blocks that are full and precede the given journal position.
  void forgetBefore(long position) {
    var old = 0;
    while (old < blocks.size() && blocks.get(old).end() <= position && blocks.get(old).isFull()) {
      old++;
    }
    if (old > 0) {
      List.copyOf(clocks.keySet()).forEach(this::clocks); // count the old events while they exist
      blocks.subList(0, old).clear();
      clocks.values().forEach(counted -> counted.forgetBefore(begin()));
      earlierArrows.clear();
      names.headMap(begin()).clear();
      lifetimes.forgetBefore(begin());
      bands.forgetBefore(begin());
      waits.forgetBefore(begin());
      updateIdlePeriods.forgetBefore(nanos(begin()));
      allIdlePeriods.forgetBefore(nanos(begin()));
    }
  }

  /// Visits every message that was in flight at any journal position from `from` through `to`.
  public void arrows(long from, long to, Consumer<Arrow> visitor) {
    visitOverlapping(earlierArrows, from, to, visitor);
    for (var block : blocks) {
      if (block.first() > to) {
        return;
      }
      if (block.lastEnd() >= from) {
        visitOverlapping(block.arrows(), from, to, visitor);
      }
    }
  }

  private static void visitOverlapping(
      List<Arrow> arrows, long from, long to, Consumer<Arrow> visitor) {
    for (var arrow : arrows) {
      if (arrow.sentPosition() <= to && arrow.endPosition() >= from) {
        visitor.accept(arrow);
      }
    }
  }

  /// Visits the markers at the journal positions `from` through `to`, inclusive, in order.
  public void marks(long from, long to, Consumer<NodeMark> visitor) {
    for (var block : blocks) {
      if (block.end() > from && block.first() <= to) {
        for (var mark : block.marks()) {
          if (mark.position() >= from && mark.position() <= to) {
            visitor.accept(mark);
          }
        }
      }
    }
  }

  /// Returns an event's axis coordinate. On the event-order axis, a journal position outside the
  /// indexed range maps to the nearer end of that range, and an arrival maps to the last of the
  /// deliveries that it causes.
  public double coordinate(Axis axis, FrameFilter filter, long position, long nanos) {
    return switch (axis) {
      case TIME -> (double) nanos;
      case BUSY_TIME -> idlePeriods(filter).at((double) nanos);
      case ORDER -> rank(filter, position);
    };
  }

  public double coordinate(Axis axis, FrameFilter filter, long position) {
    return coordinate(axis, filter, position, axis == Axis.ORDER ? 0 : nanos(position));
  }

  /// Returns the coordinate on the event-order axis at which an arrow starts.
  public double startOrder(FrameFilter filter, Arrow arrow) {
    var start = arrow.start();
    return start.hasStep(filter)
        ? rank(filter, start.position())
        : rank(filter, start.after()) + PARTIAL_STEP;
  }

  /// Returns the coordinate on the event-order axis of a journal entry's first event.
  public double firstOrder(FrameFilter filter, long position) {
    var block = blockAt(position);
    return rank(filter, position) - (block == null ? 0 : block.followUps(position));
  }

  /// Returns a marker's coordinate on the event-order axis.
  public double order(FrameFilter filter, NodeMark mark) {
    var step = mark.step();
    return firstOrder(filter, mark.position()) + (step == null ? 0 : step.index());
  }

  private double rank(FrameFilter filter, long position) {
    if (blocks.isEmpty()) {
      return 0;
    }
    if (position < begin()) {
      return firstOrder(filter, begin()) - 1;
    }
    var kept = Math.min(position, end - 1);
    return (double) blocks.get((int) ((kept - begin()) / IndexBlock.SIZE)).rank(kept, filter);
  }

  /// Returns the cluster time of the indexed entry nearest to the given journal position.
  public long nanos(long position) {
    if (blocks.isEmpty()) {
      return baseNanos;
    }
    var kept = Math.clamp(position, begin(), end - 1);
    return blocks.get((int) ((kept - begin()) / IndexBlock.SIZE)).nanos(kept);
  }

  /// Returns the wall-clock time of the indexed entry nearest to the given journal position, or 0
  /// if the index is empty.
  public long wallMillis(long position) {
    if (blocks.isEmpty()) {
      return 0;
    }
    var kept = Math.clamp(position, begin(), end - 1);
    return blocks.get((int) ((kept - begin()) / IndexBlock.SIZE)).wallMillis(kept);
  }

  /// Returns the time between two journal positions, in nanoseconds. Durations below
  /// `MIN_WALL_MILLIS` are measured with the cluster clock, and all others with the wall clock.
  public long elapsedNanos(long from, long to) {
    var millis = wallMillis(to) - wallMillis(from);
    return millis >= MIN_WALL_MILLIS ? millis * 1_000_000 : nanos(to) - nanos(from);
  }

  /// Returns the first journal position at or after a wall-clock time, or [#end] if there is none.
  public long firstSince(double millis) {
    return firstAtLeast(millis, this::wallMillis);
  }

  /// Returns the position of the last journal entry that takes up a step on the event-order axis.
  public long lastShown(FrameFilter filter) {
    return firstAt(Axis.ORDER, filter, rank(filter, end - 1));
  }

  /// Returns the first journal position whose axis coordinate is at least `value`, or [#end] if
  /// there is none.
  public long firstAt(Axis axis, FrameFilter filter, double value) {
    return firstAtLeast(value, position -> coordinate(axis, filter, position));
  }

  private long firstAtLeast(double value, LongToDoubleFunction ascending) {
    var low = begin();
    var high = end;
    while (low < high) {
      var middle = (low + high) >>> 1;
      if (ascending.applyAsDouble(middle) < value) {
        low = middle + 1;
      } else {
        high = middle;
      }
    }
    return low;
  }
}
