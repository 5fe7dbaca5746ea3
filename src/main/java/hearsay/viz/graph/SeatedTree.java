package hearsay.viz.graph;

import hearsay.journal.event.Link;
import hearsay.journal.snapshot.ClusterSnapshot;
import hearsay.lab.ShownMoment;
import java.util.Set;

/// The tree by which many nodes stand: that of the latest news, from when all have heard it and
/// nothing has happened for a while. As where cards were dragged, it is of who looks and not of the
/// moment: in the past nobody moves for it.
final class SeatedTree {
  /// Real time for which all agree before anybody moves: who clicks on at once keeps the picture.
  static final long REST_NANOS = 1_500_000_000;

  /// For a tree of which this part is the same nobody moves.
  private static final double ALIKE = 0.75;

  private Set<Link> links = Set.of();
  private String topology = "";
  private long unrestAtNanos;

  /// Those that were last judged.
  private NewsWays judged = NewsWays.NONE;

  /// From each parent to each child; empty if there is none for the topology of this moment.
  Set<Link> links(ClusterSnapshot snapshot) {
    return snapshot.topology().equals(topology) ? links : Set.of();
  }

  /// @return whether nodes stood by one
  boolean forget() {
    var was = !links.isEmpty();
    links = Set.of();
    unrestAtNanos = Long.MAX_VALUE;
    return was;
  }

  /// Takes a moment.
  ///
  /// @param ways that are drawn in it, @param isFree whether cards may move now
  /// @return whether nodes stand by another tree now
  boolean follow(ShownMoment now, NewsWays ways, boolean isFree) {
    var snapshot = now.snapshot();
    if (ways == judged || !Seating.isFree(snapshot)) {
      return false;
    }
    if (!isFree || !now.isLive() || now.isJump() || !snapshot.isAgreed()) {
      unrestAtNanos = now.wallNanos();
      return false;
    }
    unrestAtNanos = Math.min(unrestAtNanos, now.wallNanos());
    if (now.wallNanos() - unrestAtNanos < REST_NANOS) {
      return false;
    }
    judged = ways;
    var tree = ways.tree();
    var kept = tree.stream().filter(links(snapshot)::contains).count();
    if (2 * ways.heardFrom().size() < snapshot.nodes().size() || kept >= ALIKE * tree.size()) {
      return false;
    }
    links = tree;
    topology = snapshot.topology();
    return true;
  }
}
