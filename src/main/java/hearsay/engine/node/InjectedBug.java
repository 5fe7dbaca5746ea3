package hearsay.engine.node;

import hearsay.engine.crdt.Rule;
import java.util.Locale;

/// A deliberate PN-counter bug that a user can enable to see why an invariant matters.
public enum InjectedBug {
  NONE,
  /// Merging adds the two states, so an update that is received twice is counted twice.
  ADDITION,
  /// Merging keeps only the state that has more operations, so concurrent updates are lost.
  SUMS,
  /// Merging keeps only the state that has the later timestamp (last writer wins).
  CLOCK,
  /// Nodes send only their own entry, so updates travel just one hop.
  SILENCE,
  /// Operations are acknowledged before they are durable, so a crash can lose them.
  EARLY_ACK,
  /// A restarted node loses its state but reuses its replica ID. Its new updates are hidden by the
  /// higher totals that its peers still hold for that ID.
  AMNESIA;

  /// Returns the value of the `--bug` option that selects this bug.
  public String keyword() {
    return name().toLowerCase(Locale.ROOT).replace('_', '-');
  }

  /// Whether this injected bug has a visible effect with the given rule and log setting. Some bugs
  /// are visible only without a log, because log recovery would restore the lost updates.
  public boolean appliesTo(Rule rule, boolean isLogged) {
    return switch (this) {
      case NONE -> true;
      case ADDITION, SILENCE -> rule.supportsInjectedBugs();
      case EARLY_ACK -> rule.supportsInjectedBugs() && isLogged;
      case SUMS, CLOCK, AMNESIA -> rule.supportsInjectedBugs() && !isLogged;
    };
  }

  public boolean affectsMerge() {
    return this == ADDITION || this == SUMS || this == CLOCK;
  }

  /// Whether the bug is implemented by [BuggyReplication].
  public boolean affectsReplication() {
    return affectsMerge() || this == SILENCE;
  }
}
