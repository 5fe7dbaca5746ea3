package hearsay.journal.spacetime;

import hearsay.engine.node.peer.Reception;
import hearsay.engine.protocol.MessageKind;
import hearsay.journal.event.EventOwner;
import hearsay.journal.event.JournalEntry;
import hearsay.journal.event.JournalEvent;
import hearsay.journal.event.Step;
import hearsay.journal.event.TraceNote;
import java.util.HashMap;
import java.util.HashSet;
import java.util.Map;
import java.util.Set;
import org.jspecify.annotations.Nullable;

/// Decides which journal entries are drawn as one point: an update and what it pushes, the sends of
/// a broadcast, and the parts of a trace's event. An entry can join only its node's latest event,
/// which preserves happens-before. The first nodes start before the first step.
final class EventGrouping {
  /// The longest cluster time between an event and a message that it triggers.
  private static final long MAX_DELAY_NANOS = 20_000_000;

  /// The point at which an entry is drawn.
  ///
  /// @param position the journal position of the event's first entry
  /// @param after for an automatic send, which may turn out to be redundant and so has no step
  ///   under [FrameFilter#UPDATES], the position whose step it follows; otherwise -1
  record Start(long position, long after) {
    static Start at(long position) {
      return new Start(position, -1);
    }

    boolean hasStep(FrameFilter filter) {
      return after < 0 || filter == FrameFilter.ALL;
    }
  }

  private record Broadcast(Start start, long nanos, MessageKind kind, Set<String> receivers) {}

  private final Map<String, JournalEntry> triggers = new HashMap<>();
  private final Map<String, Broadcast> broadcasts = new HashMap<>();
  private final Set<String> traceReceivers = new HashSet<>();
  private @Nullable JournalEntry previous;
  private Start previousStart = Start.at(0);
  private boolean isOpening;

  /// Whether the latest move of manual mode has applied a part of its update.
  private boolean isUpdating;

  /// @param isOpening whether the journal starts without nodes
  EventGrouping(boolean isOpening) {
    this.isOpening = isOpening;
  }

  Start accept(JournalEntry entry, boolean isManual) {
    var event = entry.event();
    var start = Start.at(entry.position());
    if (TraceNote.in(event) != null) {
      start = inTrace(entry);
    } else if (event instanceof JournalEvent.FrameSent sent) {
      start = ofSend(entry, sent, isManual);
    } else if (event instanceof JournalEvent.NodeStarted && isOpening) {
      start = Start.at(-1);
    } else if (isManual && event instanceof JournalEvent.OperationsApplied part) {
      start = ofUpdate(entry, part.node());
    } else {
      remember(entry);
    }
    isOpening &=
        event instanceof JournalEvent.NodeStarted
            || (TraceNote.in(event) == null && !FrameFilter.UPDATES.isShown(event));
    previous = entry;
    previousStart = start;
    return start;
  }

  /// A versioned counter applies `+3` as three entries, which in manual mode are one move.
  private Start ofUpdate(JournalEntry entry, String node) {
    if (!isUpdating) {
      trigger(node, entry);
    }
    isUpdating = true;
    return Start.at(triggers.getOrDefault(node, entry).position());
  }

  private void remember(JournalEntry entry) {
    var event = entry.event();
    isUpdating &= !(event instanceof JournalEvent.Moved);
    if (event instanceof JournalEvent.OperationsApplied update) {
      trigger(update.node(), entry);
    } else if (event instanceof JournalEvent.Moved(Step.Send send)) {
      trigger(send.node(), entry);
    } else if (event instanceof JournalEvent.RequestEvent request && NodeMark.isMark(event)) {
      trigger(request.node(), entry);
    } else if (event instanceof JournalEvent.FrameDelivered delivered) {
      var isNews = delivered.reception() == Reception.CHANGED || delivered.kind().isQuorum();
      trigger(delivered.link().to(), isNews ? entry : null);
    } else if (event instanceof JournalEvent.LinkFaultsChanged
        || event instanceof JournalEvent.GossipRoundBegan
        || NodeMark.isMark(event)) {
      // An arrow must not start before the heal, restart or round that allowed it.
      triggers.clear();
      broadcasts.clear();
    }
  }

  private void trigger(String node, @Nullable JournalEntry entry) {
    triggers.compute(node, (_, _) -> entry);
    broadcasts.remove(node);
  }

  private Start ofSend(JournalEntry entry, JournalEvent.FrameSent sent, boolean isManual) {
    var node = sent.link().from();
    long oldestNanos = isManual ? Long.MIN_VALUE : entry.atNanos() - MAX_DELAY_NANOS;
    var trigger = triggers.get(node);
    long after = entry.position();
    if (trigger != null && trigger.atNanos() >= oldestNanos) {
      if (!(trigger.event() instanceof JournalEvent.FrameDelivered)) {
        return Start.at(trigger.position());
      }
      after = trigger.position();
    }
    var kind = sent.message().kind();
    var broadcast = broadcasts.get(node);
    if (broadcast == null
        || broadcast.nanos() < oldestNanos
        || broadcast.kind() != kind
        || broadcast.receivers().contains(sent.link().to())) {
      var start = new Start(entry.position(), isManual ? -1 : after);
      broadcast = new Broadcast(start, entry.atNanos(), kind, new HashSet<>());
      broadcasts.put(node, broadcast);
    }
    broadcast.receivers().add(sent.link().to());
    return broadcast.start();
  }

  private Start inTrace(JournalEntry entry) {
    var isSameEvent = previous != null && continues(previous, entry);
    if (!isSameEvent) {
      traceReceivers.clear();
    }
    if (entry.event() instanceof JournalEvent.FrameSent sent) {
      traceReceivers.add(sent.link().to());
    }
    return isSameEvent ? previousStart : Start.at(entry.position());
  }

  /// The importer turns a line with a clock, a value or several receivers into several entries.
  private boolean continues(JournalEntry earlier, JournalEntry later) {
    var before = TraceNote.in(earlier.event());
    var note = TraceNote.in(later.event());
    if (before == null
        || note == null
        || earlier.atNanos() != later.atNanos()
        || !EventOwner.of(earlier.event()).equals(EventOwner.of(later.event()))) {
      return false;
    }
    if (note.clock() != null) {
      return note.clock().equals(before.clock());
    }
    if (!(later.event() instanceof JournalEvent.FrameSent sent)) {
      return later.event() instanceof JournalEvent.OperationsApplied
          && earlier.event() instanceof JournalEvent.FrameDelivered
          && note.text().isEmpty();
    }
    if (earlier.event() instanceof JournalEvent.OperationsApplied update) {
      return previousStart.position() == earlier.position()
          && (before.text().isEmpty() || update.createsUpdate());
    }
    return earlier.event() instanceof JournalEvent.FrameSent
        && before.text().equals(note.text())
        && !traceReceivers.contains(sent.link().to());
  }
}
