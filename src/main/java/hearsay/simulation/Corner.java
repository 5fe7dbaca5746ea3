package hearsay.simulation;

/// A dark corner of the program: a campaign that does not come there often enough proves little.
public enum Corner {
  TORN_LOG(45, "a log ended in a torn write"),
  DAMAGED_LOG(170, "a log was damaged, and what could be read was kept"),
  COPIED_LOG(230, "a backup that was put back was known for a copy"),
  MACHINE_DOWN(600, "a machine went down while its log was in use"),
  DISK_FULL(120, "a full disk did not take an operation"),
  OPERATION_IN_DOUBT(60, "nobody knew whether an operation was on disk"),
  ACTOR_RENEWED(30, "a node met its own future, and counted on as somebody new"),
  FRAME_LOST(1_200, "a frame was lost on the way"),
  FRAME_TWICE(1_200, "a frame came twice"),
  FRAME_OVERTAKEN(1_200, "a frame was overtaken"),
  FRAME_FORGED(800, "a stranger repeated a frame in the name of another node"),
  CLOCK_OFF(1_000, "the clock of a node was off by more than the time between two rounds"),
  TREE_PRUNED(4_000, "a duplicate pruned a link of the broadcast tree"),
  TREE_GRAFTED(4_000, "a repair grafted a link back"),
  FAR_APART(1_000, "all agreed, and not all were linked with each other"),
  PEER_GONE(2_000, "a peer was given up"),
  PEER_BACK(2_000, "a peer that had been given up was heard again"),
  MANY_PAGES(8, "a state was too large for one frame"),
  QUEUE_FULL(80, "a node that stood still had more frames waiting than it keeps"),
  LOST_FOR_GOOD(150, "an acknowledged operation died with all who knew it");

  private final int leastOfTenThousand;
  private final String words;

  Corner(int leastOfTenThousand, String words) {
    this.leastOfTenThousand = leastOfTenThousand;
    this.words = words;
  }

  /// In so many of 10,000 drawn schedules it must be reached.
  int leastOfTenThousand() {
    return leastOfTenThousand;
  }

  /// In words for people.
  public String words() {
    return words;
  }
}
