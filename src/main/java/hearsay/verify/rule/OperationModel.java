package hearsay.verify.rule;

import hearsay.engine.crdt.ActorId;
import hearsay.engine.crdt.DeliveryBuffer;
import hearsay.engine.crdt.DeliveryOrder;
import hearsay.engine.crdt.Handling;
import hearsay.engine.crdt.Operation;
import hearsay.engine.crdt.StampedOperation;
import hearsay.engine.crdt.Update;
import java.math.BigInteger;
import java.util.ArrayList;
import java.util.List;
import java.util.Optional;
import java.util.stream.Stream;

/// The operation-based counter, for stories. A message is a state with one operation, and merging
/// it passes that operation to the receiver's buffer. The merge laws do not apply.
record OperationModel(DeliveryOrder order) implements Subject<OperationModel.State> {
  /// @param applied the delivered operations in order, each as often as it was applied
  record State(DeliveryBuffer buffer, List<StampedOperation> applied) {
    State receive(StampedOperation operation) {
      var result = buffer.receive(operation);
      var more = new ArrayList<>(applied);
      result.handled().stream().filter(Handling::isApplied).forEach(it -> more.add(it.operation()));
      return new State(result.buffer(), List.copyOf(more));
    }
  }

  @Override
  public Meaning meaning() {
    return Meaning.COUNTER;
  }

  @Override
  public boolean sendsStates() {
    return false;
  }

  @Override
  public State empty() {
    return new State(DeliveryBuffer.empty(order), List.of());
  }

  @Override
  public State apply(State state, Update update) {
    int amount = ((Operation.OnCounter) update.operation()).signedAmount();
    return state.receive(state.buffer().stamp(update.replica(), amount));
  }

  @Override
  public Optional<State> ownEntry(State state, ActorId replica) {
    return Optional.of(new State(DeliveryBuffer.empty(order), List.of(state.applied().getLast())));
  }

  @Override
  public State merge(State own, State message) {
    return own.receive(message.applied().getFirst());
  }

  @Override
  public Value value(State state) {
    return sum(state.applied().stream());
  }

  /// Counts each delivered operation once. An operation that has only arrived does not count.
  @Override
  public Optional<Value> expected(State state) {
    return Optional.of(sum(state.applied().stream().distinct()));
  }

  @Override
  public String text(State state) {
    return value(state).text();
  }

  private static Value sum(Stream<StampedOperation> operations) {
    return new Value.Total(
        BigInteger.valueOf(operations.mapToLong(StampedOperation::amount).sum()));
  }
}
