package hearsay.engine.crdt;

import java.util.List;
import java.util.Optional;
import java.util.stream.Stream;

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
  OR_SET("or-set", DataType.CART);

  public static final List<Rule> COUNTERS = List.of(PN, VERSIONED);

  public static final List<Rule> CARTS = List.of(LWW, SIBLINGS, OR_SET);

  private final String keyword;
  private final DataType type;

  Rule(String keyword, DataType type) {
    this.keyword = keyword;
    this.type = type;
  }

  /// Parses a [#keyword], a [#storedName] or a constant's name, ignoring case.
  public static Optional<Rule> parse(String text) {
    return Stream.of(values())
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
      case PN, CART -> keyword;
    };
  }

  public DataType type() {
    return type;
  }
}
