package hearsay.journal.analysis;

import hearsay.engine.crdt.CounterState;
import hearsay.engine.crdt.CustomCounterState;
import hearsay.engine.crdt.PnCounter;
import hearsay.engine.crdt.VersionedCounter;
import hearsay.journal.event.ClientRequest;
import hearsay.journal.snapshot.PnOperations;

/// Compares the results of two reads, for the message bar and for lessons. A read without a result
/// is neither older nor newer than another.
public final class ReadResults {
  private ReadResults() {}

  /// Whether `read` lacks updates that `other` had seen, and a client can tell from the values: the
  /// value has moved in the direction of undoing them.
  public static boolean isOlder(ClientRequest read, ClientRequest other) {
    var state = read.state();
    var newer = other.state();
    if (state == null || newer == null || state.value().equals(newer.value())) {
      return false;
    }
    return switch (state) {
      case VersionedCounter _ -> lacksUpdates(state, newer);
      case PnCounter _, CustomCounterState _ -> {
        var missing = PnOperations.of(PnOperations.missing(state.history(), newer.history()));
        yield newer.value().subtract(state.value()).signum() == missing.value().signum();
      }
    };
  }

  /// Whether `read` lacks updates that `other` had seen, whatever the values are.
  public static boolean lacksUpdates(ClientRequest read, ClientRequest other) {
    var state = read.state();
    var newer = other.state();
    return state != null && newer != null && lacksUpdates(state, newer);
  }

  /// A versioned counter has no history, so only its version can tell.
  private static boolean lacksUpdates(CounterState state, CounterState other) {
    return !state.history().covers(other.history())
        || state.version().compareTo(other.version()) < 0;
  }
}
