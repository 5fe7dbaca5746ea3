package hearsay.simulation;

/// What must hold, whatever is done to a cluster.
public enum Law {
  MEMORY("what a node knows never gets less"),
  HONESTY("every entry stays within what its actor has acknowledged, or has on disk"),
  SUM("a node shows the sum of what it knows"),
  DURABILITY("what was acknowledged is still in the log after a crash"),
  ORDER("what a step wants done comes in order: persist, publish, send and reply"),
  BOUNDS("a node knows no more peers than there are addresses"),
  RETURN("a node can be started again, whatever became of its log"),
  AGREEMENT("once all is healed, all nodes come to agree"),
  TOTAL("all acknowledged operations count, unless nobody left can know them"),
  CONTRACT("the program breaks none of its own rules");

  private final String words;

  Law(String words) {
    this.words = words;
  }

  /// In words for people.
  public String words() {
    return words;
  }
}
