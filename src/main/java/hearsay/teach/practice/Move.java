package hearsay.teach.practice;

import java.util.Objects;
import java.util.Optional;
import java.util.stream.Stream;
import org.jspecify.annotations.Nullable;

/// An event with its node's states before and after it.
///
/// @param previous the node's previous move, or null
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

  /// Returns the move at which the arriving message has reached this node before, if it has.
  Optional<Move<S>> firstArrival() {
    return earlier()
        .filter(it -> event.receives() && it.event.source() == event.source())
        .reduce((_, earlier) -> earlier);
  }
}
