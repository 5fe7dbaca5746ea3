package hearsay.teach.lesson.expression;

import hearsay.engine.crdt.CartState;
import hearsay.engine.crdt.CounterState;
import hearsay.journal.analysis.ReadResults;
import hearsay.journal.event.ClientRequest;
import hearsay.journal.event.JournalEvent;
import hearsay.journal.snapshot.ClusterSnapshot;
import hearsay.journal.snapshot.ExpectedCart;
import hearsay.journal.snapshot.PnOperations;
import java.util.ArrayList;
import java.util.HashMap;
import java.util.List;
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
    var reads = returnedReads(snapshots);
    return reads.stream()
        .anyMatch(
            later ->
                reads.stream()
                    .limit(later.endedBefore())
                    .anyMatch(earlier -> ReadResults.isOlder(later.request(), earlier.request())));
  }

  /// A read that returned a value.
  ///
  /// @param endedBefore how many such reads had ended when it began
  record Read(ClientRequest request, int endedBefore) {}

  /// Returns the reads in the order in which they ended.
  static List<Read> returnedReads(Snapshots snapshots) {
    var reads = new ArrayList<Read>();
    var endedBefore = new HashMap<Long, Integer>();
    for (var event : snapshots.history()) {
      if (event instanceof JournalEvent.RequestStarted(var request)) {
        endedBefore.put(request.id(), reads.size());
      } else if (event instanceof JournalEvent.RequestEnded(var read) && read.value().isPresent()) {
        reads.add(new Read(read, endedBefore.getOrDefault(read.id(), 0)));
      }
    }
    return reads;
  }
}
