package hearsay.cli.option;

import hearsay.cli.support.Usage;
import hearsay.engine.crdt.DeliveryOrder;
import hearsay.engine.crdt.Rule;
import org.jspecify.annotations.Nullable;
import picocli.CommandLine.Model.CommandSpec;
import picocli.CommandLine.Option;

/// `--delivery`, which chooses the order of the operation-based counter.
public final class DeliveryOption {
  @Option(names = "--delivery", paramLabel = "ORDER")
  private @Nullable DeliveryOrder order;

  public boolean isGiven() {
    return order != null;
  }

  /// Returns the named rule with the chosen order. A long keyword must not name another order.
  public Rule applyTo(CommandSpec spec, Rule named) {
    return order == null
        ? named
        : named
            .withOrder(order)
            .orElseThrow(() -> Usage.error(spec, "delivery.rule", named.keyword()));
  }

  /// Refuses the option for a user's rule.
  public void refuse(CommandSpec spec, String rule) {
    if (order != null) {
      throw Usage.error(spec, "delivery.rule", rule);
    }
  }
}
