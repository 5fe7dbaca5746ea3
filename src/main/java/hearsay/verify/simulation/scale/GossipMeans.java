package hearsay.verify.simulation.scale;

import hearsay.verify.simulation.scale.GossipSimulation.Outcome;
import java.util.ArrayList;
import java.util.List;

/// The means over several runs of a [GossipSimulation].
///
/// @param rounds the round in which the last node was reached
/// @param residue the share of nodes that were never reached
/// @param traffic the states sent per node, including lost ones
/// @param messages all calls and replies per node
/// @param informed the nodes that had the update at first, and after each round; a run that has
///   ended counts with its last value
/// @param slowest the first of the runs with the most rounds
public record GossipMeans(
    double rounds,
    double residue,
    double traffic,
    double messages,
    List<Double> informed,
    Outcome slowest) {

  public GossipMeans {
    informed = List.copyOf(informed);
  }

  /// Adds up runs one by one, so that their curves need not be kept.
  static final class Sum {
    private final int nodes;
    private final List<Long> informed = new ArrayList<>();
    private Outcome slowest;
    private long runs;
    private long rounds;
    private long reached;
    private long states;
    private long messages;

    Sum(int nodes, Outcome first) {
      this.nodes = nodes;
      slowest = first;
      add(first);
    }

    void add(Outcome run) {
      var curve = run.informed();
      while (informed.size() < curve.size()) {
        informed.add(reached); // all earlier runs had ended by this round
      }
      for (int round = 0; round < informed.size(); round++) {
        informed.set(round, informed.get(round) + curve.get(Math.min(round, curve.size() - 1)));
      }
      runs++;
      rounds += run.rounds();
      reached += curve.getLast();
      states += run.states();
      messages += run.messages();
      if (run.rounds() > slowest.rounds()) {
        slowest = run;
      }
    }

    GossipMeans means() {
      double allNodes = (double) runs * nodes;
      return new GossipMeans(
          (double) rounds / runs,
          (allNodes - reached) / allNodes,
          states / allNodes,
          messages / allNodes,
          informed.stream().map(sum -> (double) sum / runs).toList(),
          slowest);
    }
  }
}
