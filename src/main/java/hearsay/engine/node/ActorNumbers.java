package hearsay.engine.node;

import hearsay.engine.crdt.ActorId;
import java.util.ArrayList;
import java.util.Arrays;
import java.util.BitSet;
import java.util.List;

/// A mapping of replica IDs to consecutive integers, so that per-replica data fits in arrays and
/// bit sets. With hash maps, a cluster in which 1,000 nodes make updates would hold millions of
/// objects.
///
/// Lookups use a sorted array instead of a hash table, because a peer could craft hash collisions.
/// They are fastest when IDs are requested in ascending order, which is the order used in messages.
final class ActorNumbers {
  private ActorId[] byNumber = new ActorId[1];

  private ActorId[] sorted = new ActorId[1];

  /// The assigned numbers: `ascending[i]` is the number of the replica ID `sorted[i]`.
  private int[] ascending = new int[1];

  private int size;

  /// The index in `sorted` at which the last search ended.
  private int cursor;

  int size() {
    return size;
  }

  ActorId actor(int number) {
    return byNumber[number];
  }

  /// Returns the number assigned to the replica ID, or -1 if none is assigned.
  int find(ActorId actor) {
    return seek(actor) ? ascending[cursor] : -1;
  }

  int of(ActorId actor) {
    if (!seek(actor)) {
      if (size == byNumber.length) {
        byNumber = Arrays.copyOf(byNumber, 2 * size);
        sorted = Arrays.copyOf(sorted, 2 * size);
        ascending = Arrays.copyOf(ascending, 2 * size);
      }
      System.arraycopy(ascending, cursor, ascending, cursor + 1, size - cursor);
      System.arraycopy(sorted, cursor, sorted, cursor + 1, size - cursor);
      sorted[cursor] = actor;
      ascending[cursor] = size;
      byNumber[size++] = actor;
    }
    return ascending[cursor];
  }

  /// Returns the replica IDs that were assigned the given numbers, in ascending ID order.
  List<ActorId> actors(BitSet numbers) {
    var actors = new ArrayList<ActorId>(numbers.cardinality());
    for (int i = 0; i < size; i++) {
      if (numbers.get(ascending[i])) {
        actors.add(sorted[i]);
      }
    }
    return actors;
  }

  void clear() {
    Arrays.fill(byNumber, 0, size, null);
    Arrays.fill(sorted, 0, size, null);
    size = 0;
    cursor = 0;
  }

  /// Moves [#cursor] to the replica ID's index or insertion point. Returns whether the ID was
  /// found.
  private boolean seek(ActorId actor) {
    int from = cursor > 0 && actor.compareTo(sorted[cursor - 1]) > 0 ? cursor : 0;
    int found = actor.search(sorted, from, size);
    cursor = found < 0 ? ~found : found;
    return found >= 0;
  }
}
