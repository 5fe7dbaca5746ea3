package hearsay.verify.simulation;

/// The environment shared by all machines of a simulation.
record VirtualWorld(
    SimulationSettings settings,
    EventQueue eventQueue,
    Network network,
    InvariantChecker invariants,
    QuorumChecker quorums,
    Recorder recorder,
    CoverageCounts coverage) {
  /// Records that a node lost some or all of its state.
  void stateLost(String node) {
    invariants.stateLost(node);
    quorums.stateLost(node);
  }
}
