package hearsay.cluster.settings;

/// An optional engine feature. Every engine can start, update, crash and remove nodes, and cut and
/// heal links.
public enum Capability {
  /// Support for pausing, stepping and slowing the cluster clock.
  TIME,
  /// Support for topologies other than a full mesh.
  TOPOLOGY,
  /// Support for injected bugs and for rules other than the PN-counter.
  RULES,
  /// Support for cutting one direction of a link and for delaying, losing or duplicating messages.
  FAULTS,
  /// Support for adjusting gossip settings and for starting anti-entropy rounds manually.
  GOSSIP,
  /// Support for reads and for writes that wait for several replicas.
  QUORUMS
}
