package hearsay.verify.simulation;

import java.util.EnumSet;
import java.util.List;

/// A rare condition that simulations should exercise. A batch of simulations is meaningful only if
/// it reaches each of these conditions often enough.
public enum CoveragePoint {
  TORN_LOG(45, "a log ended in a torn write"),
  DAMAGED_LOG(170, "a damaged log was partly recovered"),
  COPIED_LOG(230, "a restored backup was detected as a copy"),
  MACHINE_DOWN(600, "a machine went down while its log was in use"),
  DISK_FULL(120, "an update was rejected because the disk was full"),
  OPERATION_IN_DOUBT(60, "the outcome of a disk write was unknown"),
  ACTOR_RENEWED(30, "a node detected a rollback and took a new replica ID"),
  FRAME_LOST(1_200, "a message was lost in flight"),
  FRAME_TWICE(1_200, "a message was duplicated"),
  FRAME_OVERTAKEN(1_200, "messages were reordered"),
  FRAME_FORGED(800, "a message was replayed with a forged sender"),
  CLOCK_OFF(1_000, "a node's clock drifted by more than one anti-entropy interval"),
  TREE_PRUNED(4_000, "a duplicate pruned a link of the broadcast tree"),
  TREE_GRAFTED(4_000, "a repair grafted a link back into the broadcast tree"),
  FAR_APART(1_000, "the nodes converged without a full mesh"),
  PEER_GONE(2_000, "a peer was declared dead"),
  PEER_BACK(2_000, "a peer that had been declared dead responded again"),
  MANY_PAGES(8, "a state was too large for one message"),
  QUEUE_FULL(80, "a stalled node's mailbox overflowed"),
  LOST_FOR_GOOD(150, "an acknowledged update was lost with its last replica"),
  WRITE_CONFIRMED(5_000, "a write was confirmed by other replicas"),
  WRITE_UNKNOWN(3_000, "the outcome of a quorum write was unknown"),
  READ_STALE(1_000, "a read with too small a quorum was stale"),
  READ_REPEATED(2_000, "a linearizable read needed more than one round");

  private final int minPerTenThousand;
  private final String text;

  CoveragePoint(int minPerTenThousand, String text) {
    this.minPerTenThousand = minPerTenThousand;
    this.text = text;
  }

  /// Returns the points that a batch with or without quorum requests is meant to reach.
  static List<CoveragePoint> targets(boolean hasQuorums) {
    var ofQuorums = EnumSet.range(WRITE_CONFIRMED, READ_REPEATED);
    return List.copyOf(hasQuorums ? ofQuorums : EnumSet.complementOf(ofQuorums));
  }

  /// Returns how many of 10,000 random schedules must reach this point.
  int minPerTenThousand() {
    return minPerTenThousand;
  }

  public String text() {
    return text;
  }
}
