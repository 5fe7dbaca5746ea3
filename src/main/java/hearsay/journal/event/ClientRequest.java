package hearsay.journal.event;

import static hearsay.base.contract.Contract.require;

import hearsay.engine.crdt.CounterState;
import hearsay.engine.crdt.Operation;
import hearsay.engine.crdt.Tally;
import java.math.BigInteger;
import java.util.Optional;
import org.jspecify.annotations.Nullable;

/// A read or a quorum write, as its client sees it at one moment.
///
/// @param id a number that increases with each request in the cluster
/// @param answers the number of replicas that have answered, including `node`
/// @param state the result of a read, or the writer's state just after a confirmed write. It is
///   null unless the request has succeeded.
public record ClientRequest(
    long id,
    String node,
    Call call,
    Status status,
    int answers,
    int required,
    @Nullable CounterState state) {
  /// What the client asked for.
  public sealed interface Call {
    /// Returns what the call adds to the counter.
    default Tally tally() {
      return switch (this) {
        case Read _ -> Tally.ZERO;
        case Write(var operation) -> operation.tally();
      };
    }
  }

  public record Read() implements Call {}

  public record Write(Operation.OnCounter operation) implements Call {}

  public enum Status {
    WAITING,
    /// The write was confirmed, or the read returned a value that is not stale.
    CONFIRMED,
    /// The read returned a value that lacks a write confirmed before the read began.
    STALE,
    /// The write timed out or its node stopped. The write is not rolled back.
    UNKNOWN,
    /// The read returned no value, or the write was refused and changed nothing.
    FAILED
  }

  public ClientRequest {
    require(answers >= 0 && required >= 1, "a request must have a valid number of replicas");
    require(
        status != (call instanceof Read ? Status.UNKNOWN : Status.STALE),
        "a request's status must suit its kind");
    require(
        state != null
            || call instanceof Write
            || status == Status.WAITING
            || status == Status.FAILED,
        "a successful read must have a result");
  }

  public boolean isRead() {
    return call instanceof Read;
  }

  /// Returns the request as its client knows it, who cannot tell that a value is stale.
  public ClientRequest asSeenByClient() {
    return status == Status.STALE
        ? new ClientRequest(id, node, call, Status.CONFIRMED, answers, required, state)
        : this;
  }

  public boolean isWaiting() {
    return status == Status.WAITING;
  }

  /// Returns the value that a successful read returned.
  public Optional<BigInteger> value() {
    return isRead() && state != null ? Optional.of(state.value()) : Optional.empty();
  }
}
