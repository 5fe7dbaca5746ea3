package hearsay.ui.graph.layout;

import hearsay.journal.event.Link;
import hearsay.journal.snapshot.ClusterSnapshot;
import hearsay.ui.graph.geometry.Box;
import hearsay.ui.graph.geometry.Point;
import java.util.ArrayList;
import java.util.Comparator;
import java.util.HashMap;
import java.util.List;
import java.util.Locale;
import java.util.Map;
import java.util.Set;
import java.util.function.ToDoubleFunction;
import java.util.stream.IntStream;

/// The assignment of nodes to slots, which are the card positions of a layout. Linked nodes are
/// placed close together.
///
/// @param links the links whose nodes should be close together; empty for a full mesh
record NodePlacement(Set<Link> links) {
  static NodePlacement of(ClusterSnapshot snapshot) {
    var isSparse = isFree(snapshot) && snapshot.topology().equalsIgnoreCase("random");
    return new NodePlacement(isSparse ? snapshot.links().keySet() : Set.of());
  }

  /// Whether nodes may be rearranged freely. True for large clusters with a mesh or random
  /// topology.
  static boolean isFree(ClusterSnapshot snapshot) {
    return snapshot.nodes().size() >= SunflowerLayout.MIN_COUNT
        && Set.of("random", "mesh").contains(snapshot.topology().toLowerCase(Locale.ROOT));
  }

  /// Returns the index of the slot for each name.
  int[] assign(List<String> names, List<Point> slots) {
    return match(preferredPositions(names), slots);
  }

  /// Returns a point for each name, whatever the size of the stage.
  List<Point> preferredPositions(List<String> names) {
    if (links.isEmpty()) {
      // A fixed area, because the sunflower's order depends on its shape: resizing the window would
      // shuffle the nodes.
      return SunflowerLayout.centers(names.size(), 1280, 560, new Box(0, 0, 1, 1));
    }
    var numbers = new HashMap<String, Integer>();
    names.forEach(name -> numbers.put(name, numbers.size()));
    return StressLayout.points(neighbours(numbers));
  }

  private int[][] neighbours(Map<String, Integer> numbers) {
    var neighbours = new ArrayList<List<Integer>>();
    numbers.forEach((_, _) -> neighbours.add(new ArrayList<>()));
    for (var link : links) {
      var from = numbers.get(link.from());
      var to = numbers.get(link.to());
      if (from != null && to != null) {
        neighbours.get(from).add(to);
      }
    }
    return neighbours.stream()
        .map(each -> each.stream().mapToInt(Integer::intValue).sorted().toArray())
        .toArray(int[][]::new);
  }

  /// Returns the index of a slot for each of as many points, so that neighbours stay neighbours.
  static int[] match(List<Point> points, List<Point> slots) {
    var taken = new int[points.size()];
    match(numbered(points), numbered(slots), taken);
    return taken;
  }

  private record Numbered(int index, Point at) {}

  private static List<Numbered> numbered(List<Point> points) {
    return IntStream.range(0, points.size()).mapToObj(i -> new Numbered(i, points.get(i))).toList();
  }

  /// Splits both lists in half along the longer axis of the area that the slots occupy, and matches
  /// the halves recursively.
  private static void match(List<Numbered> points, List<Numbered> slots, int[] taken) {
    if (points.size() < 2) {
      points.forEach(point -> taken[point.index()] = slots.getFirst().index());
      return;
    }
    var isHorizontal = extent(slots, Point::x) >= extent(slots, Point::y);
    var order =
        Comparator.comparingDouble((Numbered it) -> isHorizontal ? it.at().x() : it.at().y());
    var sorted = points.stream().sorted(order).toList();
    var sortedSlots = slots.stream().sorted(order).toList();
    var half = points.size() / 2;
    match(sorted.subList(0, half), sortedSlots.subList(0, half), taken);
    match(sorted.subList(half, points.size()), sortedSlots.subList(half, points.size()), taken);
  }

  private static double extent(List<Numbered> slots, ToDoubleFunction<Point> along) {
    var range = slots.stream().map(Numbered::at).mapToDouble(along).summaryStatistics();
    return range.getMax() - range.getMin();
  }
}
