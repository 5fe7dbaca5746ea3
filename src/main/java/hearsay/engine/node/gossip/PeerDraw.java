package hearsay.engine.node.gossip;

/// One node's random choice of neighbours in one round. Saved stories rely on it, so it uses no
/// library's generator and must never change.
///
/// @param caller the node's number, which is 1 for n1
/// @param round counted from 1
public record PeerDraw(long seed, int caller, int round) {
  /// Any value is equally random. This one makes the default seed's first race a typical one at
  /// each size that the window offers: pull wins, and a rumour misses some nodes.
  private static final long SEED_OFFSET = 106;

  /// Returns `count` distinct indexes below `neighbours`, or all of them if there are fewer. Every
  /// such set is equally likely (Bentley and Floyd 1987, "A Sample of Brilliance").
  public int[] choose(int count, int neighbours) {
    var chosen = new int[Math.min(count, neighbours)];
    long bits = next(next(next(seed + SEED_OFFSET) + caller) + round);
    for (int i = 0; i < chosen.length; i++) {
      bits = next(bits);
      int highest = neighbours - chosen.length + i;
      chosen[i] = (int) Math.unsignedMultiplyHigh(bits, highest + 1L);
      for (int earlier = 0; earlier < i; earlier++) {
        if (chosen[earlier] == chosen[i]) {
          chosen[i] = highest;
        }
      }
    }
    return chosen;
  }

  /// One step of SplitMix64 (Steele et al. 2014).
  private static long next(long state) {
    long bits = state + 0x9e3779b97f4a7c15L;
    bits = (bits ^ (bits >>> 30)) * 0xbf58476d1ce4e5b9L;
    bits = (bits ^ (bits >>> 27)) * 0x94d049bb133111ebL;
    return bits ^ (bits >>> 31);
  }
}
