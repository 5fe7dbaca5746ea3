package hearsay.engine.crdt;

import hearsay.engine.crdt.Handling.Outcome;
import java.util.ArrayList;
import java.util.List;
import java.util.Optional;

/// Decides when a node delivers the operations that arrive (Birman, Schiper, Stephenson:
/// "Lightweight causal and atomic group multicast", 1991). Immutable.
///
/// @param vector D, which counts the operations that the node has delivered, by author
/// @param buffered the operations that arrived too early, oldest arrival first
public record DeliveryBuffer(
    DeliveryOrder order, PnCounter vector, List<StampedOperation> buffered) {
  public static final int MAX_BUFFERED = 256;

  /// The buffer after an arrival, and what happened to each operation, in order.
  public record Result(DeliveryBuffer buffer, List<Handling> handled) {}

  public DeliveryBuffer {
    buffered = List.copyOf(buffered);
  }

  public static DeliveryBuffer empty(DeliveryOrder order) {
    return new DeliveryBuffer(order, PnCounter.empty(), List.of());
  }

  /// Gives a local update a copy of D with the author's own entry raised. The author then receives
  /// the operation like any other node, and always delivers it at once.
  public StampedOperation stamp(ActorId author, int amount) {
    return new StampedOperation(author, amount, vector.plus(author, 1, 0));
  }

  public Result receive(StampedOperation operation) {
    if (isDuplicate(operation)) {
      return new Result(this, List.of(new Handling(Outcome.DISCARDED, operation)));
    }
    if (!isDeliverable(operation)) {
      return hold(operation);
    }
    var handled = new ArrayList<>(List.of(new Handling(Outcome.DELIVERED, operation)));
    var now = deliver(operation);
    for (var next = now.next(); next.isPresent(); next = now.next()) {
      handled.add(new Handling(Outcome.RELEASED, next.get()));
      now = now.deliver(next.get());
    }
    return new Result(now, List.copyOf(handled));
  }

  /// Whether the node would discard the operation: `V[s] <= D[s]`, or it is already buffered.
  public boolean isDuplicate(StampedOperation operation) {
    return order != DeliveryOrder.ARRIVAL
        && (operation.number() <= delivered(operation.author())
            || buffered.stream().anyMatch(operation::isSameAs));
  }

  /// Whether a new operation by `s` with the vector `V` may be delivered now.
  public boolean isDeliverable(StampedOperation operation) {
    boolean isNext = operation.number() == delivered(operation.author()) + 1; // V[s] = D[s] + 1
    return switch (order) {
      case ARRIVAL -> true;
      case FIFO -> isNext;
      // Also V[k] <= D[k] for every other k.
      case CAUSAL -> isNext && vector.plus(operation.author(), 1, 0).covers(operation.vector());
    };
  }

  /// Returns the author's entry in D.
  public long delivered(ActorId author) {
    return vector.tally(author).increments();
  }

  private Optional<StampedOperation> next() {
    return buffered.stream().filter(this::isDeliverable).findFirst();
  }

  private DeliveryBuffer deliver(StampedOperation operation) {
    var rest = buffered.stream().filter(other -> !other.isSameAs(operation)).toList();
    return new DeliveryBuffer(order, vector.plus(operation.author(), 1, 0), rest);
  }

  private Result hold(StampedOperation operation) {
    if (buffered.size() >= MAX_BUFFERED) {
      return new Result(this, List.of(new Handling(Outcome.OVERFLOWED, operation)));
    }
    var more = new ArrayList<>(buffered);
    more.add(operation);
    return new Result(
        new DeliveryBuffer(order, vector, more),
        List.of(new Handling(Outcome.BUFFERED, operation)));
  }
}
