package hearsay.ui.graph.layout;

import hearsay.ui.graph.geometry.Point;
import java.util.ArrayDeque;
import java.util.ArrayList;
import java.util.Arrays;
import java.util.Collections;
import java.util.List;
import java.util.SplittableRandom;

/// A deterministic graph layout in which distances approximate hop counts (Zheng, Pawar, Goodman:
/// Graph Drawing by Stochastic Gradient Descent, 2018). For speed, distances are computed from
/// pivot nodes only (Ortmann, Klimenta, Brandes: A Sparse Stress Model, 2016).
final class StressLayout {
  private static final int PIVOTS = 60;

  private static final int PASSES = 25;

  private static final double LAST_STEP = 0.05;

  private static final double GOLDEN_ANGLE = Math.PI * (3 - Math.sqrt(5));

  private final int[][] neighbours;
  private final double[] x;
  private final double[] y;

  private StressLayout(int[][] neighbours) {
    this.neighbours = neighbours;
    x = new double[neighbours.length];
    y = new double[neighbours.length];
  }

  /// @param neighbours the adjacency lists, by node index
  static List<Point> points(int[][] neighbours) {
    var layout = new StressLayout(neighbours);
    layout.start();
    layout.settle(layout.springs());
    layout.alignToStart();
    var points = new ArrayList<Point>();
    for (var i = 0; i < neighbours.length; i++) {
      points.add(new Point(layout.x[i], layout.y[i]));
    }
    return points;
  }

  /// Starts the nodes on a sunflower spiral, so that membership changes barely alter the layout.
  private void start() {
    for (var i = 0; i < x.length; i++) {
      x[i] = Math.sqrt(i + 0.5) * Math.sin(i * GOLDEN_ANGLE);
      y[i] = -Math.sqrt(i + 0.5) * Math.cos(i * GOLDEN_ANGLE);
    }
  }

  private record Spring(int from, int to, int hops) {}

  private List<Spring> springs() {
    var count = neighbours.length;
    var step = Math.max(1, count / PIVOTS);
    var springs = new ArrayList<Spring>();
    for (var from = 0; from < count; from++) {
      if (from % step == 0) {
        var hops = hops(from);
        for (var to = 0; to < count; to++) {
          if (to != from && hops[to] > 0 && (to > from || to % step != 0)) {
            springs.add(new Spring(from, to, hops[to]));
          }
        }
      } else {
        for (var to : neighbours[from]) {
          if (to > from && to % step != 0) {
            springs.add(new Spring(from, to, 1));
          }
        }
      }
    }
    return springs;
  }

  /// The number of hops from the node `from` to each node. Unreachable nodes get -1.
  private int[] hops(int from) {
    var hops = new int[neighbours.length];
    Arrays.fill(hops, -1);
    hops[from] = 0;
    var next = new ArrayDeque<Integer>();
    next.add(from);
    while (!next.isEmpty()) {
      int node = next.remove();
      for (var neighbour : neighbours[node]) {
        if (hops[neighbour] < 0) {
          hops[neighbour] = hops[node] + 1;
          next.add(neighbour);
        }
      }
    }
    return hops;
  }

  private void settle(List<Spring> springs) {
    var random = new SplittableRandom(1);
    var longest = springs.stream().mapToInt(Spring::hops).max().orElse(1);
    var order = new ArrayList<>(springs);
    var first = (double) longest * longest;
    for (var pass = 0; pass < PASSES; pass++) {
      Collections.shuffle(order, random);
      var step = first * Math.pow(LAST_STEP / first, (double) pass / (PASSES - 1));
      for (var spring : order) {
        pull(spring, Math.min(1, step / (spring.hops() * spring.hops())));
      }
    }
  }

  private void pull(Spring spring, double part) {
    var dx = x[spring.from()] - x[spring.to()];
    var dy = y[spring.from()] - y[spring.to()];
    var apart = Math.max(1e-6, Math.sqrt(dx * dx + dy * dy));
    var by = part * (apart - spring.hops()) / 2 / apart;
    x[spring.from()] -= by * dx;
    y[spring.from()] -= by * dy;
    x[spring.to()] += by * dx;
    y[spring.to()] += by * dy;
  }

  /// Rotates or mirrors the result to best match the starting positions, so that the layout does
  /// not spin as the cluster grows.
  private void alignToStart() {
    var there = new StressLayout(neighbours);
    there.start();
    var straight =
        new Point(
            dotProduct(x, there.x) + dotProduct(y, there.y),
            dotProduct(x, there.y) - dotProduct(y, there.x));
    var mirrored =
        new Point(
            dotProduct(x, there.x) - dotProduct(y, there.y),
            dotProduct(x, there.y) + dotProduct(y, there.x));
    var isMirrored = length(mirrored) > length(straight);
    var turn = isMirrored ? mirrored : straight;
    var length = Math.max(1e-9, length(turn));
    var cos = turn.x() / length;
    var sin = turn.y() / length;
    for (var i = 0; i < x.length; i++) {
      var fromX = x[i];
      var fromY = isMirrored ? -y[i] : y[i];
      x[i] = cos * fromX - sin * fromY;
      y[i] = sin * fromX + cos * fromY;
    }
  }

  private static double length(Point point) {
    return Math.hypot(point.x(), point.y());
  }

  private static double dotProduct(double[] one, double[] other) {
    var sum = 0.0;
    for (var i = 0; i < one.length; i++) {
      sum += one[i] * other[i];
    }
    return sum;
  }
}
