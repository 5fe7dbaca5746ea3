package hearsay.journal.event;

import static hearsay.base.contract.Contract.require;

import hearsay.engine.crdt.CounterState;
import java.math.BigInteger;
import java.util.Optional;
import org.jspecify.annotations.Nullable;

/// A read or a quorum write, as its client sees it at one moment.
///
/// @param id a number that increases with each request in the cluster
/// @param amount the amount of a write, or 0 for a read
/// @param answers the number of replicas that have answered, including `node`
/// @param state the result of a read, or the writer's state just after a confirmed write. It is
///   null unless the request has succeeded.
public record ClientRequest(
    long id,
    String node,
    int amount,
    Status status,
    int answers,
    int required,
    @Nullable CounterState state) {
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
        status != (amount == 0 ? Status.UNKNOWN : Status.STALE),
        "a request's status must suit its kind");
    require(
        state != null || amount != 0 || status == Status.WAITING || status == Status.FAILED,
        "a successful read must have a result");
  }

  public boolean isRead() {
    return amount == 0;
  }

  public boolean isWaiting() {
    return status == Status.WAITING;
  }

  /// Returns the value that a successful read returned.
  public Optional<BigInteger> value() {
    return isRead() && state != null ? Optional.of(state.value()) : Optional.empty();
  }
}
