package hearsay.journal.importer;

import hearsay.base.text.Detail;
import hearsay.engine.crdt.ActorId;
import hearsay.engine.crdt.PnCounter;
import hearsay.engine.crdt.Tally;
import hearsay.engine.fault.LinkFaults;
import hearsay.engine.node.peer.Reception;
import hearsay.engine.protocol.Message;
import hearsay.engine.protocol.MessageKind;
import hearsay.journal.Journal;
import hearsay.journal.event.FrameKey;
import hearsay.journal.event.JournalEntry;
import hearsay.journal.event.JournalEvent;
import hearsay.journal.event.Link;
import hearsay.journal.event.StoredText;
import hearsay.journal.event.TraceNote;
import hearsay.journal.file.MemoryBudget;
import hearsay.journal.file.StateTable;
import hearsay.journal.file.migration.LegacyDetails;
import hearsay.journal.snapshot.ClusterSnapshot;
import java.util.ArrayList;
import java.util.HashMap;
import java.util.HashSet;
import java.util.LinkedHashSet;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.TreeMap;
import org.jspecify.annotations.Nullable;

/// A converter from trace events to journal events, which the window can display.
///
/// All nodes exist from the start, and two nodes are linked if they exchange a message. A rumour is
/// an item of data spread by the trace's messages. Each rumour is modelled as an increment at the
/// node where the rumour first appears.
final class TraceJournal {
  /// The maximum message delay in cluster time. A live cluster has the same limit.
  private static final double LONGEST_HOP_NANOS = 40e6;

  /// The minimum message delay. A faster message would not be visible in the animation.
  private static final long SHORTEST_HOP_NANOS = 50_000_000;

  private static final long MILLI = 1_000_000;

  private static final Tally ONE = new Tally(1, 0);

  private final List<TraceEvent> events;
  private final MemoryBudget budget;
  private final TraceOrder order;
  private final List<JournalEntry> entries = new ArrayList<>();
  private final Map<String, PnCounter> states = new HashMap<>();
  private final Map<String, ActorId> rumours = new HashMap<>();
  private final Map<Integer, JournalEvent.FrameSent> sent = new HashMap<>();
  private final Set<String> down = new HashSet<>();
  private final long beginNanos;
  private final long hopNanos;
  private long nowNanos;

  private TraceJournal(List<TraceEvent> events, TraceOrder order, MemoryBudget budget) {
    this.events = events;
    this.budget = budget;
    this.order = order;
    beginNanos = events.get(order.order().getFirst()).atNanos();
    nowNanos = beginNanos;
    hopNanos = hopNanos();
  }

  /// Converts a non-empty trace to a journal, charging the nodes' states to the memory budget.
  static Journal of(List<TraceEvent> events, TraceOrder order, MemoryBudget budget) {
    var journal = new TraceJournal(events, order, budget);
    journal.begin();
    for (int number : journal.order.order()) {
      journal.nowNanos = Math.max(journal.nowNanos, events.get(number).atNanos());
      journal.convert(number, events.get(number));
    }
    return Journal.recorded(ClusterSnapshot.EMPTY, journal.entries);
  }

  private long hopNanos() {
    var spans =
        order.order().stream()
            .filter(
                end -> order.isMatched(end) && events.get(end).kind() == TraceEvent.Kind.RECEIVE)
            .mapToLong(end -> events.get(end).atNanos() - events.get(order.sendOf(end)).atNanos())
            .sorted()
            .toArray();
    return spans.length == 0
        ? SHORTEST_HOP_NANOS
        : Math.max(SHORTEST_HOP_NANOS, spans[spans.length / 2]);
  }

  private double clockRate() {
    return Math.min(1, LONGEST_HOP_NANOS / hopNanos);
  }

  private void add(JournalEvent event) {
    entries.add(
        new JournalEntry(
            entries.size(),
            (long) ((nowNanos - beginNanos) * clockRate()),
            Math.floorDiv(nowNanos, MILLI),
            event));
  }

  private void begin() {
    var nodes = new LinkedHashSet<String>();
    var links = new HashSet<Link>();
    for (var event : events) {
      nodes.add(event.node());
      if (!event.peer().isEmpty() && !event.peer().equals(event.node())) {
        nodes.add(event.peer());
        links.add(new Link(event.node(), event.peer()));
        links.add(new Link(event.peer(), event.node()));
      }
    }
    add(new JournalEvent.PaceChanged(hopNanos, clockRate()));
    nodes.forEach(this::start);
    add(new JournalEvent.TopologyChanged(StoredText.TRACE_TOPOLOGY, links));
  }

  private void start(String node) {
    states.put(node, PnCounter.empty());
    add(new JournalEvent.NodeStarted(node, null, new ActorId(node, 0), PnCounter.empty(), false));
  }

  private void convert(int number, TraceEvent event) {
    switch (event.kind()) {
      case OWN -> addLocalEvent(event, event.text());
      case SEND -> {
        if (changesNode(event)) {
          addLocalEvent(event, String.join(", ", event.carried()));
        }
        send(number, event);
      }
      case RECEIVE -> {
        var frame = sent.remove(order.sendOf(number));
        if (frame == null) {
          var sender = "← " + (event.peer().isEmpty() ? "?" : event.peer());
          addLocalEvent(event, event.text().isEmpty() ? sender : event.text());
        } else {
          deliver(frame, event);
        }
      }
      case LOSE -> {
        if (event.value() != null) {
          addLocalEvent(event, "");
        }
        var frame = sent.remove(order.sendOf(number));
        if (frame != null) {
          add(
              new JournalEvent.FrameLost(
                  frame.frame(), frame.link(), LegacyDetails.parse(event.text())));
        }
      }
      case CUT, HEAL ->
          add(
              new JournalEvent.LinkFaultsChanged(
                  new Link(event.node(), event.peer()),
                  LinkFaults.NONE.withSevered(event.kind() == TraceEvent.Kind.CUT)));
      case CRASH -> {
        if (changesNode(event) || !event.text().isEmpty()) {
          addLocalEvent(event, event.text());
        }
        if (down.add(event.node())) {
          add(new JournalEvent.NodeCrashed(event.node()));
        }
      }
      case START -> {
        var isBack = down.remove(event.node());
        if (isBack) {
          start(event.node());
        }
        if (!isBack || changesNode(event)) {
          addLocalEvent(event, event.text());
        }
      }
    }
  }

  private PnCounter state(String node) {
    return states.getOrDefault(node, PnCounter.empty());
  }

  @SuppressWarnings("ReferenceEquality") // an unchanged value is the same instance
  private PnCounter merge(String node, PnCounter delta) {
    var before = state(node);
    var after = before.merge(delta);
    if (after != before) {
      budget.charge(StateTable.bytes(after));
      states.put(node, after);
    }
    return after;
  }

  private boolean changesNode(TraceEvent event) {
    return event.value() != null
        || !rumours.keySet().containsAll(event.carried())
        || !state(event.node()).covers(known(event));
  }

  /// Returns a PN-counter with one entry for each previously seen rumour that the event carries.
  private PnCounter known(TraceEvent event) {
    var entries = new TreeMap<ActorId, Tally>();
    for (var rumour : event.carried()) {
      var actor = rumours.get(rumour);
      if (actor != null) {
        entries.put(actor, ONE);
      }
    }
    return PnCounter.of(entries);
  }

  /// Adds a local event. If the event carries a new rumour, the event becomes that rumour's origin.
  private void addLocalEvent(TraceEvent event, String text) {
    int old = rumours.size();
    for (var rumour : event.carried()) {
      rumours.computeIfAbsent(rumour, _ -> new ActorId(event.node(), rumours.size() + 1L));
    }
    var before = state(event.node());
    var after = merge(event.node(), known(event));
    add(
        new JournalEvent.OperationsApplied(
            event.node(),
            rumours.size() - old,
            0,
            before,
            after,
            new TraceNote(text, event.value(), false, event.clock()),
            null,
            null));
  }

  private void send(int number, TraceEvent event) {
    var note = new TraceNote(event.text(), null, !order.isEnded(number), event.clock());
    var carried = known(event);
    budget.charge(StateTable.bytes(carried));
    var frame =
        new JournalEvent.FrameSent(
            new FrameKey(1, number + 1L, 0),
            new Link(event.node(), event.peer()),
            new Message.Delta(carried),
            0,
            note);
    sent.put(number, frame);
    add(frame);
  }

  @SuppressWarnings("ReferenceEquality") // an unchanged value is the same instance
  private void deliver(JournalEvent.FrameSent frame, TraceEvent event) {
    var before = state(event.node());
    var brought = ((Message.Delta) frame.message()).entries();
    var after = merge(event.node(), brought);
    var isOld = after == before && !brought.isEmpty();
    add(
        new JournalEvent.FrameDelivered(
            frame.frame(),
            frame.link(),
            MessageKind.DELTA,
            isOld ? Reception.KNEW : Reception.CHANGED,
            Detail.NONE,
            before,
            after,
            new TraceNote(text(frame.note(), event.text()), null, false, event.clock()),
            null));
    if (changesNode(event)) {
      addLocalEvent(event, "");
    }
  }

  private static String text(@Nullable TraceNote sent, String received) {
    return received.isEmpty() && sent != null ? sent.text() : received;
  }
}
