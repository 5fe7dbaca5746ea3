package hearsay.journal.event;

import static hearsay.base.contract.Contract.require;

import hearsay.engine.node.quorum.ConsistencyLevel;

/// The consistency levels that a cluster uses for writes (W) and reads (R). A level that asks for
/// more replicas than the cluster has, for example after nodes were removed, means all of them.
public record Consistency(ConsistencyLevel write, ConsistencyLevel read) {
  public static final Consistency EVENTUAL =
      new Consistency(ConsistencyLevel.ONE, ConsistencyLevel.ONE);
  public static final Consistency MAJORITY =
      new Consistency(ConsistencyLevel.MAJORITY, ConsistencyLevel.MAJORITY);

  public Consistency {
    require(!write.isLinearizable(), "only reads can be linearizable");
  }

  public boolean isEventual() {
    return equals(EVENTUAL);
  }

  public boolean waitsForWrites() {
    return !write.isLocal();
  }

  public int writeQuorum(int replicas) {
    return Math.min(write.required(replicas), replicas);
  }

  public int readQuorum(int replicas) {
    return Math.min(read.required(replicas), replicas);
  }

  /// Whether R + W > N, so that every read quorum shares a replica with every write quorum.
  public boolean overlaps(int replicas) {
    return readQuorum(replicas) + writeQuorum(replicas) > replicas;
  }
}
