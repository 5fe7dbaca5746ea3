package hearsay.verify.simulation.history;

import static hearsay.base.contract.Contract.require;

/// One call in the history of a counter that starts at zero. Times can have any unit, because only
/// their order matters. Refused writes and unanswered reads do not belong in a history.
public sealed interface Call {
  /// The end of a write whose outcome is unknown. It may take effect at any later time, or never.
  long NEVER = Long.MAX_VALUE;

  long start();

  long end();

  /// A call that adds `amount` to the counter. The amount is plus or minus a power of two.
  record Write(long start, long end, long amount) implements Call {
    public Write {
      require(Long.bitCount(Math.abs(amount)) == 1, "an amount must be a signed power of two");
    }
  }

  /// A call that returned `value`.
  record Read(long start, long end, long value) implements Call {}
}
