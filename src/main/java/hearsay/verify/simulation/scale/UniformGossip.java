package hearsay.verify.simulation.scale;

import java.util.Arrays;
import java.util.SplittableRandom;

/// A model for comparison, in which each node forwards a rumour only once, to random peers.
record UniformGossip(int nodes, SplittableRandom random) {

  /// Returns whether a rumour reaches all nodes when each node forwards it once to `fanout` peers.
  boolean reachesAll(int fanout) {
    var senders = new int[nodes];
    var isInformed = new boolean[nodes];
    isInformed[0] = true;
    int reached = 1;
    for (int sender = 0; sender < reached; sender++) {
      for (int called : others(senders[sender], fanout)) {
        if (!isInformed[called]) {
          isInformed[called] = true;
          senders[reached++] = called;
        }
      }
    }
    return reached == nodes;
  }

  private int[] others(int caller, int count) {
    var chosen = new int[count];
    for (int i = 0; i < count; ) {
      int next = another(caller);
      if (Arrays.stream(chosen, 0, i).noneMatch(other -> other == next)) {
        chosen[i++] = next;
      }
    }
    return chosen;
  }

  private int another(int node) {
    int drawn = random.nextInt(nodes - 1);
    return drawn < node ? drawn : drawn + 1;
  }
}
