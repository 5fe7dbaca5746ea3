package hearsay.verify.simulation;

import static hearsay.base.contract.Contract.require;

import hearsay.engine.crdt.Feature;
import hearsay.engine.crdt.Rule;
import hearsay.engine.node.InjectedBug;
import hearsay.engine.node.NodeSettings;
import hearsay.journal.event.Topology;

/// The initial configuration of a simulated cluster.
///
/// @param seed the seed for all random choices of the nodes, the network and the disks
/// @param topology how the nodes are linked; nodes can join and leave only in a mesh
/// @param hopNanos the minimum message latency; jitter adds up to 25 %
/// @param failsSilently whether connections fail and recover without notifying the nodes, which can
///   then detect failures only by timeouts
/// @param maxDrift the maximum clock drift as a fraction of elapsed time, from 0 to 0.5
/// @param diskNanos the maximum latency of a log write
/// @param historicalActors how many former replicas have an entry in every node's initial state
public record SimulationSettings(
    long seed,
    int nodes,
    Topology topology,
    Rule rule,
    boolean isLogged,
    long hopNanos,
    long syncIntervalNanos,
    boolean failsSilently,
    double maxDrift,
    long diskNanos,
    int historicalActors,
    InjectedBug bug) {
  public static final int MAX_NODES = 100;

  public SimulationSettings {
    Feature.SIMULATOR.require(rule);
    require(nodes >= 1 && nodes <= MAX_NODES, "a simulated cluster must have 1 to 100 nodes");
    require(hopNanos >= 0 && diskNanos >= 0, "latencies must not be negative");
    require(maxDrift >= 0 && maxDrift <= 0.5, "clock drift must be between 0 and 0.5");
  }

  /// Returns settings for a fault-free mesh with the default gossip interval.
  public static SimulationSettings of(int nodes, Rule rule, boolean isLogged, long seed) {
    return new SimulationSettings(
        seed,
        nodes,
        Topology.MESH,
        rule,
        isLogged,
        200_000,
        NodeSettings.DEFAULT_SYNC_INTERVAL_NANOS,
        false,
        0,
        1_000_000,
        0,
        InjectedBug.NONE);
  }

  SimulationSettings withSize(int count, int actorCount) {
    return copy(seed, count, topology, actorCount, bug);
  }

  SimulationSettings withSeed(long other) {
    return copy(other, nodes, topology, historicalActors, bug);
  }

  SimulationSettings with(Topology links, InjectedBug other) {
    return copy(seed, nodes, links, historicalActors, other);
  }

  private SimulationSettings copy(
      long seed, int nodes, Topology topology, int historicalActors, InjectedBug bug) {
    return new SimulationSettings(
        seed,
        nodes,
        topology,
        rule,
        isLogged,
        hopNanos,
        syncIntervalNanos,
        failsSilently,
        maxDrift,
        diskNanos,
        historicalActors,
        bug);
  }
}
