package hearsay.teach.practice;

import java.util.Map;
import java.util.Objects;
import java.util.Optional;
import java.util.TreeMap;
import java.util.stream.Stream;
import org.jspecify.annotations.Nullable;

/// An event with its node's states before and after it.
///
/// @param previous the node's previous move, or null if it has none or has lost its state since
/// @param source the move whose message arrives, or null
record Move<S>(
    int index,
    Event event,
    @Nullable Move<S> previous,
    @Nullable Move<S> source,
    S before,
    S after) {
  int node() {
    return event.node();
  }

  /// Returns the node's earlier moves, latest first.
  Stream<Move<S>> earlier() {
    return Stream.iterate(previous, Objects::nonNull, Move::previous);
  }

  /// Returns the moves that this one is computed from.
  Stream<Move<S>> inputs() {
    return Stream.of(previous, source).flatMap(Stream::ofNullable);
  }

  /// Returns this move and all that it depends on, latest first.
  Stream<Move<S>> past() {
    var past = new TreeMap<>(Map.of(index, this));
    for (var at = past.lastEntry(); at != null; at = past.lowerEntry(at.getKey())) {
      at.getValue().inputs().forEach(input -> past.put(input.index, input));
    }
    return past.reversed().values().stream();
  }

  Move<S> with(S state) {
    return new Move<>(index, event, previous, source, before, state);
  }

  /// Returns the move at which the arriving message has reached this node before, if it has.
  Optional<Move<S>> firstArrival() {
    return earlier()
        .filter(it -> event.receives() && it.event.source() == event.source())
        .reduce((_, earlier) -> earlier);
  }
}
