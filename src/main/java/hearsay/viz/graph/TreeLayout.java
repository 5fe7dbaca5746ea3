package hearsay.viz.graph;

import java.util.ArrayList;
import java.util.Arrays;
import java.util.Comparator;
import java.util.List;
import java.util.function.ToDoubleFunction;

/// Puts a tree on given places so that each branch has a patch of its own, as in a treemap
/// (Shneiderman: Tree Visualization with Tree-Maps, 1992), with its root on the side of its parent:
/// links are short, and news flows outward. Pure.
final class TreeLayout {
  /// How far from the middle of its patch toward its parent a node wants to be, 0 to 1.
  private static final double LEAN = 0.4;

  /// A parent so near to the middle of a patch, in parts of its length, is on the first side: a few
  /// pixels more of room would else mirror the picture.
  private static final double UNDECIDED = 0.15;

  private final List<List<Integer>> children = new ArrayList<>();
  private final int[] sizes;
  private final Point[] points;

  private TreeLayout(int count) {
    sizes = new int[count];
    points = new Point[count];
    while (children.size() < count) {
      children.add(new ArrayList<>());
    }
  }

  /// The place of each node, by its number.
  ///
  /// @param parents by the number of a node, without a cycle; -1 for each that has none
  /// @param places as many as there are nodes, at least one
  static List<Point> points(int[] parents, List<Point> places) {
    var layout = new TreeLayout(parents.length);
    var roots = new ArrayList<Integer>();
    for (var node = 0; node < parents.length; node++) {
      (parents[node] < 0 ? roots : layout.children.get(parents[node])).add(node);
      for (var above = node; above >= 0; above = parents[above]) {
        layout.sizes[above]++;
      }
    }
    layout.share(roots, places, middle(places));
    return Arrays.asList(layout.points);
  }

  /// Halves branches and places, each time along the longer side, until each branch has its patch.
  private void share(List<Integer> branches, List<Point> places, Point parent) {
    if (branches.size() == 1) {
      settle(branches.getFirst(), places, parent);
      return;
    }
    var one = new ArrayList<Integer>();
    var other = new ArrayList<Integer>();
    var inOne = 0;
    var inOther = 0;
    for (int branch : branches.stream().sorted(Comparator.comparing(at -> -sizes[at])).toList()) {
      if (inOne <= inOther) {
        one.add(branch);
        inOne += sizes[branch];
      } else {
        other.add(branch);
        inOther += sizes[branch];
      }
    }
    ToDoubleFunction<Point> along =
        extent(places, Point::x) >= extent(places, Point::y) ? Point::x : Point::y;
    // The smaller part has the shorter links, and lies on the parent's side.
    var beyond = along.applyAsDouble(parent) - along.applyAsDouble(middle(places));
    var isParentFirst = beyond < UNDECIDED * extent(places, along);
    var order = Comparator.comparingDouble(along);
    var sorted =
        places.stream()
            .sorted(isParentFirst == inOne <= inOther ? order : order.reversed())
            .toList();
    share(one, sorted.subList(0, inOne), parent);
    share(other, sorted.subList(inOne, sorted.size()), parent);
  }

  private void settle(int node, List<Point> patch, Point parent) {
    var wish = middle(patch).toward(parent, LEAN);
    var rest = new ArrayList<>(patch);
    points[node] = rest.stream().min(Comparator.comparingDouble(wish::distance)).orElseThrow();
    rest.remove(points[node]);
    if (!rest.isEmpty()) {
      share(children.get(node), rest, points[node]);
    }
  }

  private static Point middle(List<Point> places) {
    return new Point(
        places.stream().mapToDouble(Point::x).average().orElse(0),
        places.stream().mapToDouble(Point::y).average().orElse(0));
  }

  /// How far points reach in one direction.
  static double extent(List<Point> places, ToDoubleFunction<Point> along) {
    var all = places.stream().mapToDouble(along).summaryStatistics();
    return all.getMax() - all.getMin();
  }
}
