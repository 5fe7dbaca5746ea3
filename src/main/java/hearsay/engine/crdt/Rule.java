package hearsay.engine.crdt;

import java.util.List;
import java.util.Optional;

/// What a cluster replicates and how it merges. A node ignores messages meant for another rule.
public enum Rule {
  /// The positive-negative counter, which keeps one entry per replica. Merging takes the maximum of
  /// each total, so no operation is lost.
  PN("pn", DataType.PN),
  /// Versioned counter: the highest version wins, so concurrent operations can be lost.
  VERSIONED("versioned", DataType.VERSIONED),
  /// A cart in which the last writer wins.
  LWW("lww", DataType.CART),
  /// A cart that keeps concurrent versions as siblings and shows their union.
  SIBLINGS("siblings", DataType.CART),
  /// A cart that is an observed-remove set, in which an add wins over a concurrent remove.
  OR_SET("or-set", DataType.CART),
  /// A counter whose functions the user wrote.
  CUSTOM_COUNTER("custom-counter", DataType.CUSTOM_COUNTER),
  /// A cart whose functions the user wrote.
  CUSTOM_CART("custom-cart", DataType.CART);

  /// The rules that an option, a lesson, a preset or a setting can name.
  public static final List<Rule> BUILT_IN = List.of(PN, VERSIONED, LWW, SIBLINGS, OR_SET);

  public static final List<Rule> COUNTERS = List.of(PN, VERSIONED);

  public static final List<Rule> CARTS = List.of(LWW, SIBLINGS, OR_SET);

  private final String keyword;
  private final DataType type;

  Rule(String keyword, DataType type) {
    this.keyword = keyword;
    this.type = type;
  }

  /// Parses a [#keyword], a [#storedName] or a constant's name, ignoring case. Only the rules in
  /// [#BUILT_IN] can be named.
  public static Optional<Rule> parse(String text) {
    return BUILT_IN.stream()
        .filter(
            rule ->
                rule.keyword.equalsIgnoreCase(text)
                    || rule.storedName().equalsIgnoreCase(text)
                    || rule.name().equalsIgnoreCase(text))
        .findFirst();
  }

  /// Returns the name that users type in options, lessons and presets.
  public String keyword() {
    return keyword;
  }

  /// Returns the name in the HTTP API, the metrics and the settings file.
  public String storedName() {
    return switch (type) {
      case VERSIONED -> "part0";
      case PN, CART, CUSTOM_COUNTER -> keyword;
    };
  }

  /// Whether the user wrote the rule, so that a cluster needs its code to run.
  public boolean isCustom() {
    return this == CUSTOM_COUNTER || this == CUSTOM_CART;
  }

  public DataType type() {
    return type;
  }
}
