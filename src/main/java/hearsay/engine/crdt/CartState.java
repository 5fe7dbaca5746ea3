package hearsay.engine.crdt;

import static hearsay.base.contract.Contract.require;

import java.math.BigInteger;
import java.util.Set;

/// The state of a cart. Only its rule can read the payload; all other code uses the view, so a
/// recording opens without the rule.
///
/// @param history a version vector in which each add or remove increments its writer's entry. It
///   tells which updates the node has seen, even if the rule discarded them.
/// @param payload the rule's state as canonical text, so that equal states have equal payloads
/// @param view what the rule shows for the payload
public record CartState(Rule rule, PnCounter history, String payload, CartView view)
    implements ReplicaState {
  public CartState {
    require(Rule.CARTS.contains(rule), "a cart must have a cart's rule");
  }

  public Set<Item> items() {
    return view.items();
  }

  @Override
  public BigInteger version() {
    return history.version();
  }

  @Override
  public StateHash hash() {
    return StateHash.of(history, payload);
  }

  @Override
  public CounterState asCounter() {
    throw new IllegalStateException("this feature requires a counter");
  }
}
