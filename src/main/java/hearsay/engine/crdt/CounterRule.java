package hearsay.engine.crdt;

import java.util.Optional;
import java.util.stream.Stream;

/// The counter type of a cluster. A node ignores messages meant for a different counter type.
public enum CounterRule {
  /// The positive-negative counter, which keeps one entry per replica. Merging takes the maximum of
  /// each total, so no operation is lost.
  PN,
  /// Versioned counter: the highest version wins, so concurrent operations can be lost.
  PART0;

  /// Parses `pn`, `versioned` or `part0` (an alias of `versioned`), ignoring case.
  public static Optional<CounterRule> parse(String text) {
    return Stream.of(values())
        .filter(rule -> rule.keyword().equalsIgnoreCase(text) || rule.name().equalsIgnoreCase(text))
        .findFirst();
  }

  /// Returns the name that users type in options, lessons and presets.
  public String keyword() {
    return this == PN ? "pn" : "versioned";
  }
}
