package hearsay.engine.crdt;

import java.util.Optional;
import java.util.stream.Stream;

/// The counter type of a cluster. A node ignores messages meant for a different counter type.
public enum Rule {
  /// The positive-negative counter, which keeps one entry per replica. Merging takes the maximum of
  /// each total, so no operation is lost.
  PN,
  /// Versioned counter: the highest version wins, so concurrent operations can be lost.
  VERSIONED;

  /// Parses `pn`, `versioned` or `part0` (an alias of `versioned`), ignoring case.
  public static Optional<Rule> parse(String text) {
    return Stream.of(values())
        .filter(rule -> rule.keyword().equalsIgnoreCase(text) || rule.storedName().equalsIgnoreCase(text))
        .findFirst();
  }

  /// Returns the name that users type in options, lessons and presets.
  public String keyword() {
    return this == PN ? "pn" : "versioned";
  }

  /// Returns the name in the HTTP API, the metrics and the settings file.
  public String storedName() {
    return this == PN ? "pn" : "part0";
  }
}
