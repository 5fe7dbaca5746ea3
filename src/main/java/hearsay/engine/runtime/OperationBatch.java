package hearsay.engine.runtime;

import hearsay.base.text.Detail;
import hearsay.engine.crdt.ReplicaState;
import hearsay.engine.node.Event;
import java.util.List;

/// The operations currently being applied. Confined to the node's event loop.
sealed interface OperationBatch {
  Event.Operate event();

  /// Records the outcome of [#event] and returns whether the batch has another event to apply. The
  /// operations' futures are completed when the batch ends.
  boolean take(Outcome outcome);

  void fail(Throwable cause);

  /// A batch of PN-counter operations, which are summed into one event and share its outcome.
  record Batch(List<QueuedOperation> operations, Event.Operate event) implements OperationBatch {
    @Override
    public boolean take(Outcome outcome) {
      operations.forEach(operation -> operation.answer().complete(outcome));
      return false;
    }

    @Override
    public void fail(Throwable cause) {
      operations.forEach(operation -> operation.answer().completeExceptionally(cause));
    }
  }

  /// A batch of versioned-counter operations, which are applied one at a time until one fails.
  final class Series implements OperationBatch {
    private final QueuedOperation operation;
    private long done;

    Series(QueuedOperation operation) {
      this.operation = operation;
    }

    @Override
    public Event.Operate event() {
      return done < operation.increments() ? new Event.Operate(1, 0) : new Event.Operate(0, 1);
    }

    @Override
    public boolean take(Outcome outcome) {
      return switch (outcome) {
        case Outcome.Acknowledged(ReplicaState _) -> {
          done++;
          yield done < operation.increments() + operation.decrements() || answer(outcome);
        }
        case Outcome.Refused(var cause, var reason) ->
            answer(new Outcome.Refused(cause, soFar(reason)));
        case Outcome.Unknown(var reason) -> answer(new Outcome.Unknown(soFar(reason)));
      };
    }

    private boolean answer(Outcome outcome) {
      operation.answer().complete(outcome);
      return false;
    }

    private Detail soFar(Detail reason) {
      return done == 0 ? reason : Detail.of("operation.partly", reason, done);
    }

    @Override
    public void fail(Throwable cause) {
      operation.answer().completeExceptionally(cause);
    }
  }
}
