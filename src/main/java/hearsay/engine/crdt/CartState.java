package hearsay.engine.crdt;

import static hearsay.base.contract.Contract.require;

import java.util.Set;

/// The state of a cart.
///
/// @param history a version vector in which each add or remove increments its writer's entry. It
///   tells which updates the node has seen, even if the rule discarded them.
/// @param view what the rule shows for the payload
public record CartState(Rule rule, PnCounter history, String payload, CartView view)
    implements WholeState {
  public CartState {
    require(rule.type() == DataType.CART, "a cart must have a cart's rule");
  }

  public Set<Item> items() {
    return view.items();
  }

  @Override
  public PnCounter updates() {
    return history;
  }

  @Override
  public CounterState asCounter() {
    throw new IllegalStateException("this feature requires a counter");
  }
}
