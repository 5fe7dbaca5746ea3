package hearsay.journal.spacetime;

import hearsay.engine.crdt.Handling;
import hearsay.engine.crdt.StampedOperation;
import hearsay.journal.event.JournalEntry;
import hearsay.journal.event.JournalEvent;
import hearsay.journal.snapshot.ClusterSnapshot;
import java.util.ArrayList;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.stream.Stream;
import org.jspecify.annotations.Nullable;

/// Follows operations through the nodes' buffers, from their arrival to their delivery.
public final class BufferWaits {
  /// One operation's time in a buffer.
  ///
  /// @param level how many other operations were in the buffer when it arrived
  /// @param end its delivery or the end of its node; null while it waits
  public record Wait(NodeMark arrival, int level, @Nullable NodeMark end) {}

  private record Key(String node, StampedOperation operation) {}

  private final Map<Key, Wait> open = new LinkedHashMap<>();
  private final List<Wait> ended = new ArrayList<>();

  /// Adds the operations that were buffered before the journal began, or before a fork.
  void inherit(ClusterSnapshot base) {
    var broadcasts = base.broadcasts().orElse(null);
    if (broadcasts == null) {
      return;
    }
    for (var node : base.running()) {
      for (var operation : broadcasts.buffer(node).buffered()) {
        var name = broadcasts.name(operation).orElse("");
        var step = new NodeMark.Step(operation, name, 0, null);
        begin(
            NodeMark.of(
                base.position() - 1, base.atNanos(), node.name(), NodeMark.Kind.BUFFERED, step));
      }
    }
  }

  /// Returns the handlings that get a marker each: none unless the event involves the buffer.
  static List<Handling> marked(JournalEvent event) {
    if (!(event instanceof JournalEvent.FrameDelivered delivered)
        || delivered.handlings().stream().allMatch(it -> kind(it) == NodeMark.Kind.DELIVERED)) {
      return List.of();
    }
    return delivered.handlings().stream()
        .filter(it -> it.isApplied() || it.outcome() == Handling.Outcome.BUFFERED)
        .toList();
  }

  private static NodeMark.Kind kind(Handling handling) {
    return switch (handling.outcome()) {
      case BUFFERED -> NodeMark.Kind.BUFFERED;
      case RELEASED -> NodeMark.Kind.RELEASED;
      case DELIVERED, DISCARDED, OVERFLOWED -> NodeMark.Kind.DELIVERED;
    };
  }

  /// Returns the markers of an arrival, in order. `name` is that of its message, or empty.
  List<NodeMark> arrived(JournalEntry entry, JournalEvent.FrameDelivered event, String name) {
    var handlings = marked(event);
    if (handlings.isEmpty()) {
      return List.of();
    }
    var node = event.link().to();
    var marks = new ArrayList<NodeMark>();
    for (var handling : handlings) {
      var operation = handling.operation();
      var wait = open.remove(new Key(node, operation));
      var known = wait == null ? marks.isEmpty() ? name : "" : wait.arrival().requireStep().name();
      var part = upTo(entry, event, handlings.subList(0, marks.size() + 1));
      var step = new NodeMark.Step(operation, known, marks.size(), part);
      var mark = NodeMark.of(entry.position(), entry.atNanos(), node, kind(handling), step);
      marks.add(mark);
      if (wait != null) {
        ended.add(new Wait(wait.arrival(), wait.level(), mark));
      } else if (!handling.isApplied()) {
        begin(mark);
      }
    }
    return List.copyOf(marks);
  }

  /// Returns the entry that an arrival would have had if it had ended after these handlings.
  private static JournalEntry upTo(
      JournalEntry entry, JournalEvent.FrameDelivered event, List<Handling> handlings) {
    var state = event.before().history();
    for (var handling : handlings) {
      state = handling.isApplied() ? handling.operation().applyTo(state) : state;
    }
    var part =
        new JournalEvent.FrameDelivered(
            event.frame(),
            event.link(),
            event.kind(),
            event.reception(),
            event.reason(),
            event.before(),
            state,
            null,
            handlings);
    return new JournalEntry(entry.position(), entry.atNanos(), entry.wallMillis(), part);
  }

  private void begin(NodeMark arrival) {
    var others = open.keySet().stream().filter(it -> it.node().equals(arrival.node())).count();
    var key = new Key(arrival.node(), arrival.requireStep().operation());
    open.putIfAbsent(key, new Wait(arrival, (int) others, null));
  }

  /// Empties a node's buffer if the marker is its crash or removal.
  void accept(NodeMark mark) {
    if (mark.isDown() || mark.kind() == NodeMark.Kind.REMOVED) {
      for (var key : List.copyOf(open.keySet())) {
        var wait = key.node().equals(mark.node()) ? open.remove(key) : null;
        if (wait != null) {
          ended.add(new Wait(wait.arrival(), wait.level(), mark));
        }
      }
    }
  }

  void forgetBefore(long position) {
    ended.removeIf(wait -> wait.end() != null && wait.end().position() < position);
  }

  public boolean isEmpty() {
    return open.isEmpty() && ended.isEmpty();
  }

  /// Returns the waits that overlap the journal positions `from` through `to`.
  public List<Wait> between(long from, long to) {
    return Stream.concat(ended.stream(), open.values().stream())
        .filter(it -> it.arrival().position() <= to)
        .filter(it -> it.end() == null || it.end().position() >= from)
        .toList();
  }
}
