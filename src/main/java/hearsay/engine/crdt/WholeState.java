package hearsay.engine.crdt;

import java.math.BigInteger;

/// A state that nodes exchange whole. Only its rule can read the payload; all other code uses what
/// the state carries beside it, so a recording opens without the rule.
public sealed interface WholeState extends ReplicaState permits CartState, CustomCounterState {
  /// Returns the rule's state as canonical text, so that equal states have equal payloads.
  String payload();

  /// Returns a version vector in which each update increments its writer's entry by one.
  PnCounter updates();

  @Override
  default BigInteger version() {
    return history().version();
  }

  @Override
  default StateHash hash() {
    return StateHash.of(history(), payload());
  }
}
