package hearsay.journal.spacetime;

import java.util.ArrayList;
import java.util.Comparator;
import java.util.List;
import java.util.TreeMap;
import org.jspecify.annotations.Nullable;

/// A point on a node's line that logical clocks count: an update, a send, a receive or a delivery
/// from the buffer. Events are derived from the markers and arrows that a filter shows, so they can
/// be counted in the picture.
///
/// @param position the journal position that stands for the event when it is selected
/// @param first the position of the event's first journal entry
/// @param last the position of its last entry
/// @param mark the marker at this point, if any
/// @param name the name that a story gave to the event, or empty
public record DiagramEvent(
    Key key,
    long position,
    long first,
    long last,
    @Nullable NodeMark mark,
    List<Arrow> sent,
    List<Arrow> received,
    String name) {
  /// The identity of an event: its coordinate on the event-order axis, and its node.
  public record Key(double order, String node) implements Comparable<Key> {
    private static final Comparator<Key> ORDER =
        Comparator.comparingDouble(Key::order).thenComparing(Key::node);

    public static Key ofSend(DiagramIndex index, FrameFilter filter, Arrow arrow) {
      return new Key(index.startOrder(filter, arrow), arrow.link().from());
    }

    @Override
    public int compareTo(Key other) {
      return ORDER.compare(this, other);
    }
  }

  public DiagramEvent {
    sent = List.copyOf(sent);
    received = List.copyOf(received);
  }

  public String node() {
    return key.node();
  }

  boolean isFollowUp() {
    return mark != null && mark.isFollowUp();
  }

  /// Whether the event has a label of this kind, and therefore a box in a question. Clocks count
  /// each delivery from a buffer. Otherwise an arrival has one label, for the [state after all that
  /// it releases][EventStates#after], and those deliveries have none.
  public boolean hasLabel(EventLabels kind) {
    return kind.isClock() || !isFollowUp();
  }

  /// Whether the journal entry at `position` is a part of this event.
  public boolean includes(long position) {
    return position == first
        || (mark != null && mark.position() == position)
        || sent.stream().anyMatch(arrow -> arrow.sentPosition() == position)
        || received.stream().anyMatch(arrow -> arrow.endPosition() == position);
  }

  /// Returns the events from `from` through `to` on the event-order axis, in that order.
  public static List<DiagramEvent> between(
      DiagramIndex index, FrameFilter filter, double from, double to) {
    var points = new TreeMap<Key, Builder>();
    long first = index.firstAt(Axis.ORDER, filter, Math.floor(from));
    long last =
        index.firstAt(Axis.ORDER, filter, Math.nextUp(to)); // its first events may be in range
    index.arrows(
        first,
        last,
        arrow -> {
          if (filter.isShown(arrow)) {
            var send = points.computeIfAbsent(Key.ofSend(index, filter, arrow), _ -> new Builder());
            send.sent.add(arrow);
            send.add(arrow.sentPosition());
            send.first = Math.min(send.first, arrow.startPosition());
          }
          if (filter.isShown(arrow) && arrow.outcome().isDelivered()) {
            var order = index.firstOrder(filter, arrow.endPosition());
            var end = points.computeIfAbsent(new Key(order, arrow.link().to()), _ -> new Builder());
            end.received.add(arrow);
            end.add(arrow.endPosition());
          }
        });
    index.marks(
        first,
        last,
        mark -> {
          var key = new Key(index.order(filter, mark), mark.node());
          if (mark.isEvent() || points.containsKey(key)) {
            var point = points.computeIfAbsent(key, _ -> new Builder());
            point.mark = mark;
            point.add(mark.position());
          }
        });
    return points.entrySet().stream()
        .filter(point -> point.getKey().order() >= from && point.getKey().order() <= to)
        .map(point -> point.getValue().build(point.getKey(), index))
        .toList();
  }

  private static final class Builder {
    final List<Arrow> sent = new ArrayList<>();
    final List<Arrow> received = new ArrayList<>();
    @Nullable NodeMark mark;
    long first = Long.MAX_VALUE;
    long last = -1;

    void add(long position) {
      first = Math.min(first, position);
      last = Math.max(last, position);
    }

    DiagramEvent build(Key key, DiagramIndex index) {
      // The move behind a manual send belongs to no node, so its first message stands for it.
      long position =
          mark != null && (mark.kind() != NodeMark.Kind.SEND || sent.isEmpty())
              ? mark.position()
              : sent.isEmpty() ? first : sent.getFirst().sentPosition();
      var name =
          mark == null ? index.name(first) : mark.isFollowUp() ? "" : index.name(mark.position());
      return new DiagramEvent(key, position, first, last, mark, sent, received, name);
    }
  }
}
