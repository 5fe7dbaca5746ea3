package hearsay.verify.simulation.scale;

import java.util.Arrays;
import java.util.SplittableRandom;

/// A peer graph built from random Hamiltonian cycles, each adding two neighbours per node. The
/// graph is connected and behaves like a random regular graph (Robinson and Wormald: Almost all
/// regular graphs are Hamiltonian, 1994).
final class PeerGraph {
  private final int[][] next;
  private final int[][] previous;

  PeerGraph(int nodes, int cycles, SplittableRandom random) {
    next = new int[cycles][nodes];
    previous = new int[cycles][nodes];
    var order = new int[nodes];
    Arrays.setAll(order, i -> i);
    for (int cycle = 0; cycle < cycles; cycle++) {
      for (int i = nodes - 1; i > 0; i--) {
        int j = random.nextInt(i + 1);
        int swapped = order[i];
        order[i] = order[j];
        order[j] = swapped;
      }
      for (int i = 0; i < nodes; i++) {
        int neighbour = order[(i + 1) % nodes];
        next[cycle][order[i]] = neighbour;
        previous[cycle][neighbour] = order[i];
      }
    }
  }

  /// Returns the node's neighbours, without duplicates.
  int[] of(int node) {
    var known = new int[2 * next.length];
    int count = 0;
    for (int cycle = 0; cycle < next.length; cycle++) {
      for (int other : new int[] {next[cycle][node], previous[cycle][node]}) {
        if (other != node && !contains(known, count, other)) {
          known[count++] = other;
        }
      }
    }
    return Arrays.copyOf(known, count);
  }

  private static boolean contains(int[] known, int count, int other) {
    for (int i = 0; i < count; i++) {
      if (known[i] == other) {
        return true;
      }
    }
    return false;
  }
}
