package hearsay.ui.graph.flight;

import hearsay.engine.node.peer.Reception;
import hearsay.engine.protocol.MessageKind;
import hearsay.journal.description.PrintedText;
import hearsay.journal.description.StateChange;
import hearsay.journal.event.FrameKey;
import hearsay.journal.event.JournalEntry;
import hearsay.journal.event.JournalEvent;
import hearsay.journal.event.Link;
import hearsay.journal.fold.ClusterFold;
import hearsay.journal.snapshot.ClusterSnapshot;
import hearsay.journal.snapshot.InFlightMessage;
import hearsay.ui.model.history.Timeline;
import hearsay.ui.model.pulse.ShownMessages;
import java.util.ArrayDeque;
import java.util.HashMap;
import java.util.HashSet;
import java.util.List;
import java.util.Map;
import java.util.NavigableMap;
import java.util.TreeMap;
import org.jspecify.annotations.Nullable;

/// The active [MessageEffect] animations, derived from journal entries. Each animation starts at
/// its journal entry's timestamp, so the live view and a replay look the same.
public final class MessageEffects {

  /// The fault of a user's own rule is cut to fit a link. The inspector shows all of it.
  private static final int MAX_FAULT_LENGTH = 40;

  /// The maximum number of active effects; the oldest are dropped first.
  static final int MAX_EFFECTS = 400;

  /// How many of the latest journal entries produce effects, both live and after a seek.
  static final int MAX_ENTRIES = Timeline.MAX_FADE_ENTRIES;

  /// The interval within which identical effects are drawn only once, to limit overdraw.
  private static final long MERGE_WINDOW_NANOS = 80_000_000;

  private final ArrayDeque<MessageEffect> effects = new ArrayDeque<>();

  /// The routine messages that are lost, by the effects' journal positions.
  private final NavigableMap<Long, Routine> routines = new TreeMap<>();

  private record Routine(FrameKey frame, MessageKind kind, long sentPosition) {}

  private record MergeKey(MessageEffect.Kind kind, String from, String to, long slot) {
    static MergeKey of(MessageEffect effect) {
      return new MergeKey(
          effect.kind(),
          effect.link().from(),
          effect.link().to(),
          effect.startNanos() / MERGE_WINDOW_NANOS);
    }
  }

  /// Adds the effects of the journal entries in `fresh`, which follow the snapshot `before`.
  public void add(ClusterSnapshot before, List<JournalEntry> fresh) {
    var first = fresh.size() - MAX_ENTRIES;
    var at = before;
    var folded = 0;
    // Advancing the snapshot is expensive, and most entries need only this map.
    var sends = new HashMap<FrameKey, JournalEntry>();
    var named = new HashSet<FrameKey>();
    var isAllChanged = false;
    for (var i = 0; i < fresh.size(); i++) {
      var entry = fresh.get(i);
      if (entry.event() instanceof JournalEvent.FrameSent sent) {
        sends.put(sent.frame(), entry);
      } else if (entry.event() instanceof JournalEvent.FrameHeld held && held.name() != null) {
        named.add(held.frame());
      }
      isAllChanged |= changesCluster(entry.event());
      if (i < first) {
        continue;
      }
      if (entry.event() instanceof JournalEvent.FrameLost
          || (isAllChanged && changesState(entry.event()))
          || (entry.event() instanceof JournalEvent.FrameDelivered frame
              && named.contains(frame.frame()))) {
        // Catch up to just before this entry, because earlier entries can change the due time.
        at = ClusterFold.apply(at, fresh.subList(folded, i));
        folded = i;
      }
      add(at, entry, sends);
    }
  }

  private static boolean changesState(JournalEvent event) {
    return event instanceof JournalEvent.FrameDelivered frame && StateChange.isMadeBy(frame);
  }

  private static boolean changesCluster(JournalEvent event) {
    return event instanceof JournalEvent.ClusterEvent || event instanceof JournalEvent.NodeEvent;
  }

  private void add(ClusterSnapshot at, JournalEntry entry, Map<FrameKey, JournalEntry> sends) {
    switch (entry.event()) {
      case JournalEvent.ClusterStarted _ -> clear();
      case JournalEvent.FrameDelivered delivered -> delivered(delivered, entry, at, sends);
      case JournalEvent.FrameLost lost -> lost(lost, entry, at);
      case JournalEvent.FrameEvent _,
          JournalEvent.NodeEvent _,
          JournalEvent.ClusterEvent _,
          JournalEvent.DiscoveryEvent _,
          JournalEvent.OperationEvent _,
          JournalEvent.GossipEvent _,
          JournalEvent.LinkEvent _ -> {
        // Other events are shown on cards and links.
      }
    }
  }

  private static @Nullable InFlightMessage flight(ClusterSnapshot at, FrameKey frame) {
    var flight = at.flights().get(frame);
    return flight != null ? flight : at.flights().get(frame.original());
  }

  private void delivered(
      JournalEvent.FrameDelivered frame,
      JournalEntry entry,
      ClusterSnapshot at,
      Map<FrameKey, JournalEntry> sends) {
    var flight = flight(at, frame.frame());
    // A message whose send is not known counts as having arrived at once.
    var sent = sends.getOrDefault(frame.frame().original(), entry);
    if (changesState(frame)
        && entry.atNanos() - (flight == null ? sent.atNanos() : flight.sentAtNanos())
            < FlightTable.SHORTEST_SHOWN_NANOS * at.clockRate()) {
      addArrival(MessageEffect.Kind.FLASH, frame.link(), "", entry);
    }
    if (isRejected(frame)) {
      var reason = frame.reason().text();
      var text =
          frame.after().rule().isCustom() ? PrintedText.line(reason, MAX_FAULT_LENGTH) : reason;
      addArrival(MessageEffect.Kind.REJECTED, frame.link(), text, entry);
    }
  }

  /// An older version is routine gossip, unlike a conflict between equal versions.
  private static boolean isRejected(JournalEvent.FrameDelivered frame) {
    return (frame.reception() == Reception.REFUSED || frame.reception() == Reception.IGNORED)
        && !frame.reason().hasKey("version.old");
  }

  private void addArrival(MessageEffect.Kind kind, Link link, String text, JournalEntry entry) {
    add(new MessageEffect(kind, link, 1, text, startNanos(entry), entry.position()));
  }

  private void lost(JournalEvent.FrameLost lost, JournalEntry entry, ClusterSnapshot at) {
    var flight = flight(at, lost.frame());
    if (flight != null
        && !flight.waits()
        && !flight.message().kind().isQuorum()
        && !StateChange.isPossible(flight, at)) {
      routines.put(
          entry.position(), new Routine(lost.frame(), flight.message().kind(), flight.position()));
    }
    // A message lost on sending or while waiting is marked in the middle of the link.
    var fraction =
        flight != null && !flight.waits() && entry.atNanos() > flight.sentAtNanos()
            ? fraction(flight, entry.atNanos())
            : 0.5;
    add(
        new MessageEffect(
            MessageEffect.Kind.LOST,
            lost.link(),
            fraction,
            lost.reason().text(),
            startNanos(entry),
            entry.position()));
  }

  private static double fraction(InFlightMessage flight, long clusterNanos) {
    var duration = Math.max(1, flight.dueNanos() - flight.sentAtNanos());
    return Math.clamp((double) (clusterNanos - flight.sentAtNanos()) / duration, 0, 1);
  }

  private static long startNanos(JournalEntry entry) {
    return entry.wallMillis() * 1_000_000;
  }

  private void add(MessageEffect effect) {
    if (effects.size() == MAX_EFFECTS) {
      effects.removeFirst();
    }
    effects.addLast(effect);
  }

  /// The effects visible at a journal position and wall-clock time, oldest first. A hidden message
  /// has none.
  public List<MessageEffect> visible(long position, long wallNanos, ShownMessages shown) {
    while (!effects.isEmpty() && effects.getFirst().isOver(wallNanos)) {
      effects.removeFirst();
    }
    routines.headMap(effects.isEmpty() ? Long.MAX_VALUE : effects.getFirst().position()).clear();
    var seen = new HashSet<MergeKey>();
    return effects.stream()
        .filter(effect -> effect.position() >= position - MAX_ENTRIES && !effect.isOver(wallNanos))
        .filter(effect -> isShown(effect, shown))
        .filter(effect -> hasLabel(effect.kind()) || seen.add(MergeKey.of(effect)))
        .toList();
  }

  private boolean isShown(MessageEffect effect, ShownMessages shown) {
    var routine = routines.get(effect.position());
    return routine == null
        || (shown.has(routine.kind())
            && shown.marksEnd(routine.frame(), effect.link(), routine.sentPosition()));
  }

  /// Whether effects of this kind have a text label. Labelled effects are never merged.
  private static boolean hasLabel(MessageEffect.Kind kind) {
    return kind == MessageEffect.Kind.LOST || kind == MessageEffect.Kind.REJECTED;
  }

  public void clear() {
    routines.clear();
    effects.clear();
  }
}
