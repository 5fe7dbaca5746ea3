package hearsay.verify.simulation;

/// A property that a cluster must satisfy under any schedule of faults.
public enum Invariant {
  MEMORY("a replica's state grows monotonically"),
  HONESTY("no entry exceeds what its replica has acknowledged or written to disk"),
  SUM("a node's value equals the sum of its entries"),
  DURABILITY("acknowledged updates are still in the log after a crash"),
  ORDER("a step's effects are ordered: persist, publish, then send and reply"),
  BOUNDS("a node has no more peers than there are addresses"),
  RETURN("a node can restart regardless of the condition of its log"),
  AGREEMENT("all nodes converge once every fault is healed"),
  TOTAL("every acknowledged update is included unless all its copies were lost"),
  QUORUM_WRITE("a write confirmed by W replicas survives the loss of fewer than W replicas"),
  QUORUM_READ("a read with R + W > N contains every write confirmed before it began"),
  LINEARIZABILITY("a single order of the calls explains all linearizable reads"),
  CONTRACT("no internal assertion fails");

  private final String text;

  Invariant(String text) {
    this.text = text;
  }

  public String text() {
    return text;
  }
}
