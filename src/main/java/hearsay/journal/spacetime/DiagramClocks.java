package hearsay.journal.spacetime;

import hearsay.journal.causality.Causality;
import hearsay.journal.causality.LogicalClocks;
import hearsay.journal.causality.Timestamp;
import java.util.ArrayDeque;
import java.util.ArrayList;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;

/// The logical times of the events that a filter shows. The arrival of a message can hide or reveal
/// its send, so the events from there on are then counted again. Not thread-safe.
public final class DiagramClocks {
  /// The most nodes for which clocks are kept, because each event stores a vector.
  public static final int MAX_NODES = 32;

  public record Stamped(DiagramEvent event, LogicalClocks.Tick tick) {
    public Timestamp time() {
      return tick.time();
    }
  }

  private final DiagramIndex index;
  private final FrameFilter filter;
  private final LogicalClocks clocks = new LogicalClocks();
  private final ArrayDeque<Stamped> events = new ArrayDeque<>();
  private final Map<DiagramEvent.Key, Stamped> byKey = new HashMap<>();
  private final boolean startsLate;
  private long changedFrom;

  DiagramClocks(DiagramIndex index, FrameFilter filter) {
    this.index = index;
    this.filter = filter;
    this.startsLate = index.begin() > 0;
  }

  /// Whether the first events of the run were discarded before they could be counted.
  public boolean startsLate() {
    return startsLate;
  }

  void changedAt(long position) {
    changedFrom = Math.min(changedFrom, position);
  }

  void update() {
    if (changedFrom == Long.MAX_VALUE) {
      return;
    }
    var from = index.firstOrder(filter, Math.max(changedFrom, index.begin()));
    changedFrom = Long.MAX_VALUE;
    while (!events.isEmpty() && events.getLast().event().key().order() >= from) {
      var undone = events.removeLast();
      byKey.remove(undone.event().key());
      clocks.undo(undone.tick());
    }
    DiagramEvent.between(index, filter, from, Double.MAX_VALUE).forEach(this::count);
  }

  private void count(DiagramEvent event) {
    var received = new ArrayList<Timestamp>();
    for (var arrow : event.received()) {
      of(DiagramEvent.Key.ofSend(index, filter, arrow)).ifPresent(it -> received.add(it.time()));
    }
    var given = index.tracedClock(event.last());
    var tick =
        given == null
            ? clocks.tick(event.node(), received)
            : clocks.tickTo(event.node(), received, given);
    var stamped = new Stamped(event, tick);
    events.add(stamped);
    byKey.put(event.key(), stamped);
  }

  /// Discards old events. The later ones keep their times.
  void forgetBefore(long position) {
    while (!events.isEmpty() && events.getFirst().event().last() < position) {
      byKey.remove(events.removeFirst().event().key());
    }
  }

  List<Stamped> events() {
    return List.copyOf(events);
  }

  public Optional<Stamped> of(DiagramEvent.Key key) {
    return Optional.ofNullable(byKey.get(key));
  }

  /// Returns the first event that includes the journal entry at `position`, if it is shown.
  public Optional<Stamped> at(long position) {
    for (var stamped : events.reversed()) {
      var event = stamped.event();
      if (!event.isFollowUp()
          && event.first() <= position
          && position <= event.last()
          && event.includes(position)) {
        return Optional.of(stamped);
      }
    }
    return Optional.empty();
  }

  /// Returns the last event that began before `position`. An arrival stands for all that it causes.
  public Optional<Stamped> lastBefore(long position) {
    return events.reversed().stream()
        .filter(it -> it.event().first() < position && !it.event().isFollowUp())
        .findFirst();
  }

  /// Returns the further events that an arrival causes, in order.
  public List<Stamped> followUps(Stamped arrival) {
    return events.stream()
        .filter(it -> it.event().isFollowUp() && it.event().first() == arrival.event().first())
        .toList();
  }

  /// Returns the causal past and future of an event along the arrows that are shown.
  public Causality causality(Stamped picked) {
    var pastUpTo = new HashMap<String, Long>();
    var futureFrom = new HashMap<String, Long>();
    var own = picked.event().node();
    for (var other : events) {
      var node = other.event().node();
      if (other.time().count(node) <= picked.time().count(node)) {
        pastUpTo.put(node, other.event().last());
      }
      if (other.time().count(own) >= picked.time().count(own)) {
        futureFrom.putIfAbsent(node, other.event().first());
      }
    }
    pastUpTo.put(own, picked.event().position());
    return new Causality(picked.event().position(), pastUpTo, futureFrom);
  }
}
