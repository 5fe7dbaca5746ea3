package hearsay.verify.simulation;

import hearsay.engine.crdt.CounterState;
import hearsay.engine.crdt.CustomCounterState;
import hearsay.engine.crdt.Feature;
import hearsay.engine.crdt.PnCounter;
import hearsay.engine.crdt.Rule;
import hearsay.engine.crdt.VersionedCounter;
import org.jspecify.annotations.Nullable;

/// Tells the two counters apart. They are the only data types that the simulator models.
final class Counters {
  private Counters() {}

  static boolean isPn(Rule rule) {
    return switch (rule.type()) {
      case PN -> true;
      case VERSIONED -> false;
      case CART, CUSTOM_COUNTER -> throw Feature.SIMULATOR.refused();
    };
  }

  /// Returns the state's entries, or null for a versioned counter, which has none.
  static @Nullable PnCounter entries(CounterState state) {
    return switch (state) {
      case PnCounter entries -> entries;
      case VersionedCounter _ -> null;
      case CustomCounterState _ -> throw Feature.SIMULATOR.refused();
    };
  }

  /// Whether a node may go from one state to another by the rule of the versioned counter.
  static boolean isAdopted(CounterState before, VersionedCounter after) {
    return switch (before) {
      case PnCounter _, CustomCounterState _ -> false;
      case VersionedCounter known -> known.adopts(after);
    };
  }
}
