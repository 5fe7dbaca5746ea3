package hearsay.verify.simulation.scale;

import hearsay.engine.crdt.ActorId;
import hearsay.engine.crdt.CounterState;
import java.util.Arrays;

/// Records how many hops an update took to reach each node. The thread that runs a shard writes
/// only the counts of that shard's nodes.
final class DeliveryTracker {
  private static final int NEVER = -1;

  private final ActorId actor;
  private final long total;
  private final int[] hops;

  /// Creates a tracker for the update that raised the increment count of `actor` to `total`.
  DeliveryTracker(int nodes, int origin, ActorId actor, long total) {
    this.actor = actor;
    this.total = total;
    hops = new int[nodes];
    Arrays.fill(hops, NEVER);
    hops[origin] = 0;
  }

  void stateChanged(int node, int sender, CounterState after) {
    if (hops[node] == NEVER && after.history().tally(actor).increments() >= total) {
      hops[node] = hops[sender] + 1;
    }
  }

  /// Returns the number of nodes, including killed ones.
  int nodes() {
    return hops.length;
  }

  int count() {
    int reached = 0;
    for (int each : hops) {
      reached += each == NEVER ? 0 : 1;
    }
    return reached;
  }

  int lastHop() {
    return Arrays.stream(hops).max().orElseThrow();
  }
}
