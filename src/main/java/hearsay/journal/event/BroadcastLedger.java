package hearsay.journal.event;

import hearsay.engine.crdt.ActorId;
import hearsay.engine.crdt.DeliveryBuffer;
import hearsay.engine.crdt.DeliveryOrder;
import hearsay.engine.crdt.Handling;
import hearsay.engine.crdt.PnCounter;
import hearsay.engine.crdt.StampedOperation;
import java.util.ArrayList;
import java.util.List;
import java.util.Optional;
import java.util.function.UnaryOperator;
import java.util.stream.IntStream;
import java.util.stream.Stream;
import org.jspecify.annotations.Nullable;
import org.pcollections.HashTreePMap;
import org.pcollections.PMap;
import org.pcollections.PVector;
import org.pcollections.TreePVector;

/// The operations of an operation-based counter, and what each replica has reported doing with
/// them. Unlike a vector, it is exact in every delivery order. Immutable.
///
/// @param entries all operations, oldest first. An [OperationSet] holds positions in this list.
/// @param unsent for each link, how many of its sender's latest operations are about to be sent
/// @param nextName the name that a manual update has announced for its operation, or null
public record BroadcastLedger(
    List<Entry> entries,
    PMap<ActorId, Progress> replicas,
    PMap<Link, Integer> unsent,
    @Nullable String nextName) {
  public static final BroadcastLedger EMPTY =
      new BroadcastLedger(List.of(), HashTreePMap.empty(), HashTreePMap.empty(), null);

  /// One operation.
  ///
  /// @param seen the operations that its author had delivered before it
  /// @param name the name, such as `m1`, that manual delivery or a hold gave its message, or null
  public record Entry(StampedOperation operation, OperationSet seen, @Nullable String name) {}

  /// What one replica has done.
  ///
  /// @param vector how many deliveries it has made, by author
  /// @param repeated one element for each delivery after an operation's first
  /// @param buffered the operations in its buffer, oldest arrival first
  public record Progress(
      PnCounter vector,
      OperationSet delivered,
      PVector<StampedOperation> repeated,
      PVector<StampedOperation> buffered) {
    static final Progress NONE =
        new Progress(
            PnCounter.empty(), OperationSet.EMPTY, TreePVector.empty(), TreePVector.empty());

    public DeliveryBuffer buffer(DeliveryOrder order) {
      return new DeliveryBuffer(order, vector, buffered);
    }

    /// Returns how often the replica has applied an operation that it has delivered.
    public int times(StampedOperation operation) {
      return 1 + (int) repeated.stream().filter(operation::isSameAs).count();
    }

    private Progress buffering(StampedOperation operation) {
      return new Progress(vector, delivered, repeated, buffered.plus(operation));
    }

    private Progress delivering(StampedOperation operation, int index) {
      return new Progress(
          vector.plus(operation.author(), 1, 0),
          index < 0 ? delivered : delivered.union(OperationSet.range(index, index + 1)),
          index >= 0 && delivered.contains(index) ? repeated.plus(operation) : repeated,
          buffered.minus(operation));
    }
  }

  public BroadcastLedger {
    entries = List.copyOf(entries);
  }

  public Progress progress(ActorId replica) {
    return replicas.getOrDefault(replica, Progress.NONE);
  }

  /// Returns the operation's position in [#entries], or -1 if no node of the cluster made it.
  public int indexOf(StampedOperation operation) {
    int index = entries.size() - 1;
    while (index >= 0 && !entries.get(index).operation().isSameAs(operation)) {
      index--;
    }
    return index;
  }

  /// Returns the positions of those operations that a node of the cluster made.
  public OperationSet numbers(Stream<StampedOperation> operations) {
    return operations
        .distinct()
        .mapToInt(this::indexOf)
        .filter(index -> index >= 0)
        .mapToObj(index -> OperationSet.range(index, index + 1))
        .reduce(OperationSet.EMPTY, OperationSet::union);
  }

  /// Returns the operations at the positions, oldest first.
  public List<StampedOperation> operations(OperationSet numbers) {
    return IntStream.range(0, entries.size())
        .filter(numbers::contains)
        .mapToObj(index -> entries.get(index).operation())
        .toList();
  }

  /// Returns the operations that must arrive before `held` can leave the buffer.
  public List<StampedOperation> awaited(DeliveryBuffer buffer, StampedOperation held) {
    return entries.stream()
        .map(Entry::operation)
        .filter(it -> precedes(buffer.order(), it, held) && !buffer.isDuplicate(it))
        .toList();
  }

  /// Whether the delivery order makes `later` wait for `earlier`.
  private static boolean precedes(
      DeliveryOrder order, StampedOperation earlier, StampedOperation later) {
    boolean isCounted =
        !earlier.isSameAs(later)
            && earlier.number() <= later.vector().tally(earlier.author()).increments();
    return switch (order) {
      case ARRIVAL -> false;
      case FIFO -> isCounted && earlier.author().equals(later.author());
      case CAUSAL -> isCounted;
    };
  }

  public Optional<String> name(StampedOperation operation) {
    int index = indexOf(operation);
    return index < 0 ? Optional.empty() : Optional.ofNullable(entries.get(index).name());
  }

  /// Adds an update, which its author has delivered.
  public BroadcastLedger made(StampedOperation operation) {
    var after =
        plus(new Entry(operation, progress(operation.author()).delivered(), null))
            .handled(operation.author(), new Handling(Handling.Outcome.DELIVERED, operation));
    return nextName == null ? after : after.named(operation, nextName);
  }

  public BroadcastLedger plus(Entry entry) {
    var more = new ArrayList<>(entries);
    more.add(entry);
    return new BroadcastLedger(more, replicas, unsent, null);
  }

  public BroadcastLedger handled(ActorId replica, Handling handling) {
    var operation = handling.operation();
    var before = progress(replica);
    var after =
        switch (handling.outcome()) {
          case DELIVERED, RELEASED -> before.delivering(operation, indexOf(operation));
          case BUFFERED -> before.buffering(operation);
          case DISCARDED, OVERFLOWED -> before;
        };
    return new BroadcastLedger(entries, replicas.plus(replica, after), unsent, nextName);
  }

  /// Gives the operation a name, which an older operation then loses.
  public BroadcastLedger named(StampedOperation operation, String name) {
    UnaryOperator<Entry> rename =
        it ->
            it.operation().isSameAs(operation)
                ? new Entry(it.operation(), it.seen(), name)
                : name.equals(it.name()) ? new Entry(it.operation(), it.seen(), null) : it;
    return new BroadcastLedger(entries.stream().map(rename).toList(), replicas, unsent, nextName);
  }

  public BroadcastLedger withUnsent(PMap<Link, Integer> changed) {
    return new BroadcastLedger(entries, replicas, changed, nextName);
  }

  public BroadcastLedger withNextName(@Nullable String name) {
    return new BroadcastLedger(entries, replicas, unsent, name);
  }
}
