package hearsay.teach.practice;

import hearsay.engine.crdt.ActorId;
import hearsay.engine.crdt.PnCounter;
import hearsay.teach.lesson.expression.Value;
import java.util.ArrayList;
import java.util.List;
import java.util.function.LongBinaryOperator;
import java.util.stream.IntStream;

/// The nodes of a problem, and the arithmetic of vectors with one entry for each.
///
/// @param titles what the diagram calls the nodes
/// @param replicas their first replica IDs, which sort in the same order
record Vectors(List<String> titles, List<ActorId> replicas) {
  Vectors(List<String> titles) {
    this(
        titles,
        IntStream.range(0, titles.size())
            .mapToObj(i -> new ActorId(Character.toString('a' + i), 0))
            .toList());
  }

  static Vectors of(int nodes) {
    return new Vectors(IntStream.rangeClosed(1, nodes).mapToObj(n -> "n" + n).toList());
  }

  int size() {
    return titles.size();
  }

  String title(int node) {
    return titles.get(node);
  }

  ActorId replica(int node) {
    return replicas.get(node);
  }

  /// A node has a new replica ID after it has lost its state.
  ActorId replica(Event event) {
    var first = replica(event.node());
    return event.life() == 0 ? first : new ActorId(first.name(), event.life());
  }

  /// Returns a version vector's entries in the order of the nodes. Those of one node are added up.
  List<Long> entries(PnCounter version) {
    return replicas.stream()
        .map(node ->
            IntStream.range(0, version.size())
                .filter(i -> version.actorAt(i).name().equals(node.name()))
                .mapToLong(version::incrementsAt)
                .sum())
        .toList();
  }

  PnCounter version(List<Long> entries) {
    var version = PnCounter.empty();
    for (int i = 0; i < size(); i++) {
      version = entries.get(i) == 0 ? version : version.plus(replica(i), entries.get(i), 0);
    }
    return version;
  }

  Value value(PnCounter version) {
    return new Value.Vector(entries(version));
  }

  /// Returns the entries of a vector. A number counts as a vector with one entry.
  static List<Long> entries(Value value) {
    return value instanceof Value.Count(var number)
        ? List.of(number.longValue())
        : ((Value.Vector) value).entries();
  }

  static List<Long> combined(List<Long> one, List<Long> other, LongBinaryOperator operator) {
    return IntStream.range(0, one.size())
        .mapToObj(i -> operator.applyAsLong(one.get(i), other.get(i)))
        .toList();
  }

  static PnCounter sum(PnCounter one, PnCounter other) {
    var sum = one;
    for (int i = 0; i < other.size(); i++) {
      sum = sum.plus(other.actorAt(i), other.incrementsAt(i), other.decrementsAt(i));
    }
    return sum;
  }

  static List<Long> raised(List<Long> vector, int index) {
    var copy = new ArrayList<>(vector);
    copy.set(index, copy.get(index) + 1);
    return copy;
  }
}
