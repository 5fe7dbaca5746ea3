package hearsay.engine.rule;

import hearsay.engine.crdt.Item;
import hearsay.engine.crdt.Rule;
import java.math.BigInteger;
import java.util.Set;

/// A rule that the user wrote, as the nodes of a cluster call it. A state is a short text, the
/// payload, which only the rule can read. All nodes share one instance, so it must be thread-safe.
///
/// The four functions and [#canonical] may block, though only for a limited time. They throw
/// `RuleFault` if the user's code fails, or if a payload is not one that this rule returned.
public interface CustomRule extends MergeRule<String, CustomRule.View> {
  /// Returns the name to show to the user, which is the file's name without its folder.
  String name();

  /// Whether the rule is a counter, whose views are all [Count]s, or a cart, whose views are all
  /// [Cart]s.
  boolean isCounter();

  default Rule rule() {
    return isCounter() ? Rule.CUSTOM_COUNTER : Rule.CUSTOM_CART;
  }

  /// Returns the one payload that stands for all states equal to this one. It is a valid state too.
  String canonical(String payload);

  /// Whether this run of the program has returned the payload. It never calls the user's code.
  default boolean knows(String payload) {
    return true;
  }

  /// Returns this rule for a cluster that starts empty. It forgets the names that it has given to
  /// the replicas of earlier clusters.
  default CustomRule forNewCluster() {
    return this;
  }

  /// What a node shows for a state. Equal states have the same text.
  sealed interface View {
    /// Returns the state as its language prints it.
    String text();
  }

  record Count(BigInteger value, String text) implements View {}

  record Cart(Set<Item> items, String text) implements View {
    public Cart {
      items = Item.setOf(items);
    }
  }
}
