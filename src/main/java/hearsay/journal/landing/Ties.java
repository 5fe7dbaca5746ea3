package hearsay.journal.landing;

import hearsay.engine.crdt.ReplicaState;
import hearsay.journal.snapshot.LostUpdates;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import org.jspecify.annotations.Nullable;

/// Recognises versioned counters that have the same version but other updates, and picks one
/// message in each direction to show that.
///
/// A state's updates are identified by any object that is handed on with the state, such as the
/// position of its last update. A snapshot's lineages will not do, because [LostUpdates] makes them
/// equal as soon as the tied nodes are connected.
final class Ties {
  /// By node and state, since a queued message can carry a state that its sender has replaced.
  private final Map<List<Object>, Object> updates = new HashMap<>();

  /// By the updates that are offered and those that are held.
  private final Map<List<Object>, Transit> shown = new HashMap<>();

  /// Whether a state has updates, but no history that tells which.
  static boolean canTie(ReplicaState state) {
    return !state.rule().type().hasHistory() && state.hasUpdate();
  }

  void holds(String node, ReplicaState state, @Nullable Object identity) {
    if (canTie(state) && identity != null) {
      updates.put(List.of(node, state), identity);
    }
  }

  @Nullable Object updatesOf(String node, @Nullable ReplicaState state) {
    return state != null && canTie(state) ? updates.get(List.of(node, state)) : null;
  }

  /// Whether the message is tied with `held`, a state of its receiver.
  boolean isTied(Transit message, ReplicaState held) {
    var offered = LostUpdates.carried(message.message());
    if (offered == null || !offered.version().equals(held.version())) {
      return false;
    }
    var own = updatesOf(message.to(), held);
    return !offered.equals(held)
        || (own != null && message.updates != null && !own.equals(message.updates));
  }

  /// Lets the message show its tie with `held`, unless another one does or has done so.
  void offer(Transit message, ReplicaState held) {
    if (message.showsTie || !isTied(message, held)) {
      return;
    }
    var own = updatesOf(message.to(), held);
    List<Object> direction =
        List.of(
            message.updates == null ? message.message() : message.updates,
            own == null ? held : own);
    var other = shown.get(direction);
    if (other == null || !(other.isInFlight() || other.outcome == Landing.Outcome.TIED)) {
      shown.put(direction, message);
      message.showsTie = true;
      message.lands = true;
    }
  }
}
