package hearsay.teach.lesson.expression;

import hearsay.engine.crdt.CartState;
import hearsay.engine.crdt.CounterState;
import hearsay.engine.crdt.PnCounter;
import hearsay.journal.event.JournalEvent;
import hearsay.journal.snapshot.ClusterSnapshot;
import hearsay.journal.snapshot.ExpectedCart;
import hearsay.journal.snapshot.PnOperations;
import java.util.HashMap;
import java.util.HashSet;
import java.util.List;
import java.util.Set;
import java.util.stream.Stream;

/// The implementations of the [ClusterFunction]s that detect anomalies, however they were caused. A
/// node that merely has not received an update yet shows none of them.
final class AnomalyQueries {
  private AnomalyQueries() {}

  /// Whether a node lacks an item, although it has seen an add that none of the removes saw.
  static Value hasVanishedItem(ClusterSnapshot cluster) {
    return new Value.Bool(carts(cluster).anyMatch(cart -> !cart.lost().isEmpty()));
  }

  /// Whether a node shows an item, although it has seen each add of it being removed.
  static Value hasRevivedItem(ClusterSnapshot cluster) {
    return new Value.Bool(carts(cluster).anyMatch(cart -> !cart.cameBack().isEmpty()));
  }

  private static Stream<ExpectedCart> carts(ClusterSnapshot cluster) {
    return cluster.running().stream()
        .flatMap(
            node ->
                switch (node.state()) {
                  case CartState cart -> Stream.of(ExpectedCart.compare(cluster, cart));
                  case CounterState _ -> Stream.<ExpectedCart>empty();
                });
  }

  /// Whether a node has an update, but lacks one that its author had at the time.
  static boolean showsEffectBeforeCause(Snapshots snapshots) {
    var broadcasts = snapshots.now().broadcasts();
    if (broadcasts.isPresent()) {
      return snapshots.now().running().stream()
          .anyMatch(node -> broadcasts.get().premature(node).isPresent());
    }
    var states = snapshots.now().running().stream().map(node -> node.state().history()).toList();
    for (var event : snapshots.history()) {
      if (event instanceof JournalEvent.OperationsApplied update) {
        var effect = PnOperations.totals(update);
        var causes = update.before().history();
        if (states.stream().anyMatch(state -> state.covers(effect) && !state.covers(causes))) {
          return true;
        }
      }
    }
    return false;
  }

  /// Whether any read returned an older value than one that had ended before it began.
  static boolean hasReadNewThenOld(Snapshots snapshots) {
    Set<CounterState> returned = new HashSet<>();
    var returnedBefore = new HashMap<Long, List<CounterState>>();
    for (var event : snapshots.history()) {
      if (event instanceof JournalEvent.RequestStarted(var read) && read.isRead()) {
        returnedBefore.put(read.id(), List.copyOf(returned));
      } else if (event instanceof JournalEvent.RequestEnded(var read) && read.isRead()) {
        var result = read.state();
        if (result != null) {
          var earlier = returnedBefore.getOrDefault(read.id(), List.of());
          if (earlier.stream().anyMatch(first -> isOlder(result.history(), first.history()))) {
            return true;
          }
          returned.add(result);
        }
      }
    }
    return false;
  }

  /// Whether `second` lacks writes of `first`, and its value shows it: the value has moved in the
  /// direction of undoing them.
  private static boolean isOlder(PnCounter second, PnCounter first) {
    int missing = PnOperations.of(PnOperations.missing(second, first)).value().signum();
    return missing != 0 && first.value().subtract(second.value()).signum() == missing;
  }
}
