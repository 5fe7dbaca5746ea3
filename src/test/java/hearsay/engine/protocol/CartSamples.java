package hearsay.engine.protocol;

import hearsay.engine.crdt.ActorId;
import hearsay.engine.crdt.CartState;
import hearsay.engine.crdt.Histories;
import hearsay.engine.crdt.Item;
import hearsay.engine.crdt.Operation;
import hearsay.engine.crdt.PnCounter;
import hearsay.engine.crdt.Rule;
import hearsay.engine.crdt.Update;
import hearsay.engine.rule.CartRules;
import java.util.Random;

/// Cart states that the built-in rules can reach.
public final class CartSamples {
  private CartSamples() {}

  public static CartState any(Random random) {
    return of(Rule.CARTS.get(random.nextInt(Rule.CARTS.size())), random.nextInt(5), random);
  }

  /// Returns the merge of up to `writers` concurrent adds by different replicas.
  public static CartState of(Rule chosen, int writers, Random random) {
    var rule = CartRules.of(chosen);
    var history = PnCounter.empty();
    var payload = rule.empty();
    for (int i = 0; i < writers; i++) {
      var writer = new ActorId(Histories.actor(random).name(), random.nextLong());
      var add = new Operation.Add(Item.values()[random.nextInt(Item.values().length)]);
      var update = new Update(add, writer, 1, random.nextInt());
      history = history.plus(writer, 1, 0);
      payload = rule.merge(payload, rule.apply(rule.empty(), update));
    }
    return new CartState(chosen, history, payload, rule.value(payload));
  }
}
