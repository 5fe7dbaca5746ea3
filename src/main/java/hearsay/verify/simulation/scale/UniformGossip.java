package hearsay.verify.simulation.scale;

import java.util.Arrays;
import java.util.SplittableRandom;

/// Textbook gossip for comparison: nodes contact uniformly random peers and keep no peer state.
record UniformGossip(int nodes, SplittableRandom random) {

  int rounds(boolean isPushPull) {
    var informedIn = new int[nodes];
    Arrays.fill(informedIn, 1, nodes, Integer.MAX_VALUE);
    int round = 0;
    for (int reached = 1; reached < nodes; ) {
      round++;
      for (int caller = 0; caller < nodes; caller++) {
        int called = another(caller);
        if (informedIn[caller] < round && informedIn[called] > round) {
          informedIn[called] = round;
          reached++;
        } else if (isPushPull && informedIn[called] < round && informedIn[caller] > round) {
          informedIn[caller] = round;
          reached++;
        }
      }
    }
    return round;
  }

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
