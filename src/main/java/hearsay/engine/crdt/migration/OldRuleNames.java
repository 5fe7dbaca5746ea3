package hearsay.engine.crdt.migration;

import hearsay.engine.crdt.Rule;
import java.util.Locale;

/// Translates the old names of rules.
public final class OldRuleNames {
  private OldRuleNames() {}

  /// Returns the [Rule#keyword] that replaces an old name, in any case. Any other text is returned
  /// unchanged.
  public static String upgrade(String name) {
    return switch (name.toLowerCase(Locale.ROOT)) {
      case "part0" -> Rule.VERSIONED.keyword();
      case "or_set" -> Rule.OR_SET.keyword();
      case "operations_arrival" -> Rule.OPERATIONS_ARRIVAL.keyword();
      case "operations_fifo" -> Rule.OPERATIONS_FIFO.keyword();
      case "operations_causal", "operations-causal" -> Rule.OPERATIONS_CAUSAL.keyword();
      default -> name;
    };
  }
}
