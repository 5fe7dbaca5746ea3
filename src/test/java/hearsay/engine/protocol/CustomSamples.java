package hearsay.engine.protocol;

import hearsay.engine.crdt.ActorId;
import hearsay.engine.crdt.Basis;
import hearsay.engine.crdt.CartState;
import hearsay.engine.crdt.CartView;
import hearsay.engine.crdt.CustomCounterState;
import hearsay.engine.crdt.Item;
import hearsay.engine.crdt.PnCounter;
import hearsay.engine.crdt.Rule;
import java.math.BigInteger;
import java.util.Set;
import java.util.random.RandomGenerator;

/// Random states of custom rules.
public final class CustomSamples {
  private CustomSamples() {}

  public static CartState cart(RandomGenerator random) {
    var counter = counter(random);
    var view = new CartView(Set.of(Item.EGGS), new Basis.Printed(counter.text()));
    return new CartState(Rule.CUSTOM_CART, counter.updates(), counter.payload(), view);
  }

  public static CustomCounterState counter(RandomGenerator random) {
    var history = PnCounter.empty();
    var updates = PnCounter.empty();
    for (int left = random.nextInt(6); left > 0; left--) {
      var actor = new ActorId("n" + random.nextInt(1, 4), random.nextInt(2));
      history = history.plus(actor, random.nextInt(1, 11), random.nextInt(11));
      updates = updates.plus(actor, 1, 0);
    }
    var value = BigInteger.valueOf(random.nextLong()).shiftLeft(random.nextInt(100));
    var text = random.nextBoolean() ? "" : "{'größe': " + value + "}";
    return new CustomCounterState(history, updates, "" + random.nextInt(1000), value, text);
  }
}
