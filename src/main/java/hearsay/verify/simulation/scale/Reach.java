package hearsay.verify.simulation.scale;

/// How far one rumour spread, and how much traffic it caused.
///
/// @param nodes the number of live nodes
/// @param reached the number of nodes that received the rumour
/// @param lastHop the largest number of hops that the rumour took to first reach a node
/// @param deltas the number of messages that carried the rumour
/// @param bytes the total size of the messages of any kind sent while the rumour spread
/// @param nanos the virtual time since the rumour started
public record Reach(int nodes, int reached, int lastHop, long deltas, long bytes, long nanos) {
  public double reliability() {
    return (double) reached / nodes;
  }

  /// Returns the percentage of nodes reached. The result is rounded down to one decimal place, so
  /// it is 100 only if every node was reached.
  public double percent() {
    return Math.floor(1_000.0 * reached / nodes) / 10;
  }

  /// Returns the relative message redundancy, which is the number of duplicate deliveries per node
  /// reached (Leitão, Pereira, Rodrigues: Epidemic Broadcast Trees, 2007, section 4). The result is
  /// 0 if the rumour spread along a tree.
  public double redundancy() {
    return reached < 2 ? 0 : (double) deltas / (reached - 1) - 1;
  }
}
