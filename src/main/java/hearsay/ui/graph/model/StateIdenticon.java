package hearsay.ui.graph.model;

import hearsay.engine.crdt.StateHash;
import hearsay.engine.crdt.Tally;
import hearsay.journal.snapshot.ClusterSnapshot;
import hearsay.journal.verdict.Verdict;
import hearsay.ui.draw.Surface;
import hearsay.ui.graph.geometry.Point;
import java.util.stream.IntStream;

/// A mirrored 5 × 5 pattern, derived from the state hash, that fingerprints a replica's state. Two
/// different states get the same pattern with a probability of about 1 in 7,000.
///
/// @param cells one bit per cell of the left three columns, row by row
public record StateIdenticon(int cells) {
  /// The width and height of the identicon, in cells.
  public static final int SIDE = 5;

  private static final int HALF = 3;
  private static final int ROW = (1 << HALF) - 1;
  private static final int LEFT = 0b001_001_001_001_001;
  private static final int MIDDLE = LEFT << (HALF - 1);
  private static final int[] LEGIBLE =
      IntStream.range(0, 1 << (SIDE * HALF)).filter(StateIdenticon::isLegible).toArray();

  public static StateIdenticon of(StateHash state) {
    return new StateIdenticon(LEGIBLE[Math.floorMod(state.high() ^ state.low(), LEGIBLE.length)]);
  }

  /// Whether a pattern is recognisable from a distance. Such a pattern touches all edges, is
  /// moderately filled and has no isolated cell. It must also look different upside down, which
  /// distinguishes it from the message symbols.
  private static boolean isLegible(int cells) {
    var filled = 2 * Integer.bitCount(cells) - Integer.bitCount(cells & MIDDLE);
    var touched = (cells & ~MIDDLE) << 1 | (cells & ~LEFT) >> 1 | cells << HALF | cells >> HALF;
    var reachesEdges = (cells & ROW) != 0 && cells >> (4 * HALF) != 0 && (cells & LEFT) != 0;
    var isUpright =
        (cells & ROW) != cells >> (4 * HALF)
            || (cells >> HALF & ROW) != (cells >> (3 * HALF) & ROW);
    return filled >= 9 && filled <= 18 && (cells & ~touched) == 0 && reachesEdges && isUpright;
  }

  boolean isFilled(int row, int column) {
    return (cells >> (row * HALF + Math.min(column, SIDE - 1 - column)) & 1) == 1;
  }

  /// Paints the pattern at most `maxSize` pixels wide. Cells are sized in whole pixels to avoid
  /// blur.
  public void paint(Surface surface, Point middle, double maxSize, int argb) {
    var cell = Math.max(1, Math.floor(maxSize / SIDE));
    double left = Math.round(middle.x() - cell * SIDE / 2);
    double top = Math.round(middle.y() - cell * SIDE / 2);
    for (var row = 0; row < SIDE; row++) {
      for (var column = 0; column < SIDE; column++) {
        if (isFilled(row, column)) {
          surface.fill(left + column * cell, top + row * cell, cell, cell, argb);
        }
      }
    }
  }

  /// The pattern as an SVG path with cells of size 1.
  public String path() {
    var path = new StringBuilder();
    for (var row = 0; row < SIDE; row++) {
      for (var column = 0; column < SIDE; column++) {
        if (isFilled(row, column)) {
          path.append('M').append(column).append(' ').append(row).append("h1v1h-1z");
        }
      }
    }
    return path.toString();
  }

  /// Whether all running nodes, including external ones, have converged on the correct state.
  public static boolean isConverged(ClusterSnapshot snapshot) {
    if (snapshot.running().isEmpty() || !snapshot.isAgreed()) {
      return false;
    }
    var own = snapshot.running().getFirst();
    boolean isSumRight =
        own.state().value().equals(snapshot.operations().value())
            && snapshot.nodes().values().stream().allMatch(node -> node.lost().equals(Tally.ZERO));
    // The local sum does not include updates made by external nodes.
    return (isSumRight || Verdict.of(snapshot) instanceof Verdict.Converged)
        && snapshot.nodes().values().stream()
            .filter(node -> node.isExternal() && node.hasKnownValue() && !snapshot.isGone(node))
            .allMatch(
                node ->
                    node.shownHash().equals(own.shownHash())
                        && !snapshot.external().isUnreachable(node));
  }
}
