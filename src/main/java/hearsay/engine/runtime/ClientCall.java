package hearsay.engine.runtime;

import static hearsay.base.contract.Contract.require;

/// What a client asks of a quorum.
public sealed interface ClientCall {
  record Write(long increments, long decrements) implements ClientCall {
    public Write {
      require(increments >= 0 && decrements >= 0, "operation counts must not be negative");
    }

    /// Returns an increment for a positive amount and a decrement for a negative one.
    public static Write of(int amount) {
      return new Write(Math.max(amount, 0), Math.max(-(long) amount, 0));
    }
  }

  record Read() implements ClientCall {}

  /// Follows a call. The methods run on the node's event loop and must not block.
  interface Listener {
    Listener NONE = new Listener() {};

    /// The node has applied a write, which other replicas have yet to confirm.
    default void applied(Outcome.Acknowledged local) {}

    /// Reports the number of answers so far, including this node's, and the round of a read.
    default void progressed(int answers, int round) {}

    /// Reports the outcome. A call that an overloaded node refuses ends on the caller's thread.
    default void ended(QuorumOutcome outcome) {}
  }
}
