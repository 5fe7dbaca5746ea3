package hearsay.engine.crdt;

import static hearsay.base.contract.Contract.require;

/// An operation as a merge rule sees it. `replica` and `number` identify the update.
///
/// @param number 1 for the replica's first update
/// @param timeMillis the time on the writer's clock, which may be wrong and even negative
public record Update(Operation operation, ActorId replica, long number, long timeMillis) {
  public Update {
    require(number >= 1, "an update's number must be at least 1");
  }

  /// Whether a cart with the given [CartState#history] has seen this update.
  public boolean isIn(PnCounter history) {
    return history.tally(replica).increments() >= number;
  }
}
