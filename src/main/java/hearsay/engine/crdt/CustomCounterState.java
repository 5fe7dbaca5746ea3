package hearsay.engine.crdt;

import java.math.BigInteger;

/// The state of a counter that the user wrote.
///
/// @param history the true PN-counter of the updates that the node has seen, whatever the rule did
///   with them. Its value is the total that the node should show.
/// @param value what the rule shows for the payload
/// @param text the rule's state as its language prints it
public record CustomCounterState(
    PnCounter history, PnCounter updates, String payload, BigInteger value, String text)
    implements CounterState, WholeState {
  @Override
  public Rule rule() {
    return Rule.CUSTOM_COUNTER;
  }
}
