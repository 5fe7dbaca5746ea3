package hearsay.ui.graph.layout;

import hearsay.journal.event.Link;
import hearsay.journal.snapshot.ClusterSnapshot;
import hearsay.journal.snapshot.Group;
import hearsay.ui.graph.geometry.Box;
import hearsay.ui.graph.geometry.Point;
import hearsay.ui.graph.model.CardPlan;
import java.util.ArrayList;
import java.util.Collection;
import java.util.Collections;
import java.util.Comparator;
import java.util.HashMap;
import java.util.List;
import java.util.Locale;
import java.util.Map;
import java.util.Set;
import java.util.function.ToDoubleFunction;
import java.util.stream.IntStream;

/// The assignment of nodes to slots, which are the card positions of a layout. Linked nodes are
/// placed close together, and the sides of a partition are separated by a gap.
///
/// @param links the links whose nodes should be close together; empty for a full mesh
/// @param sides the partition sides to separate; may be empty
public record NodePlacement(Set<Link> links, List<Set<String>> sides) {
  static final NodePlacement BY_NAME = new NodePlacement(Set.of(), List.of());

  /// Partition sides are moved apart only if at least two of them have this many nodes or more.
  private static final int SMALLEST_SIDE = 3;

  /// The maximum number of partition sides to move apart. With more, each side would be too narrow.
  private static final int MAX_SIDES = 6;

  /// The width of the gap between two partition sides, in card slots.
  private static final double GAP = 1.2;

  /// A slot with its position, or a node with its preferred position.
  private record Slot(String name, Point at) {
    double along(boolean isHorizontal) {
      return isHorizontal ? at.x() : at.y();
    }
  }

  static NodePlacement of(ClusterSnapshot snapshot) {
    if (!isFree(snapshot)) {
      return BY_NAME;
    }
    var sides = snapshot.sides().stream().map(Group::members).toList();
    var areApart =
        sides.size() <= MAX_SIDES
            && sides.stream().filter(side -> side.size() >= SMALLEST_SIDE).count() > 1;
    var isSparse = snapshot.topology().equalsIgnoreCase("random");
    return new NodePlacement(
        isSparse ? snapshot.links().keySet() : Set.of(), areApart ? sides : List.of());
  }

  /// Whether nodes may be rearranged freely. True for large clusters with a mesh or random
  /// topology.
  public static boolean isFree(ClusterSnapshot snapshot) {
    return snapshot.nodes().size() >= SunflowerLayout.MIN_COUNT
        && Set.of("random", "mesh").contains(snapshot.topology().toLowerCase(Locale.ROOT));
  }

  /// The number of card slots needed, including empty slots between partition sides.
  int slots(int nodes, double width, double height) {
    return nodes + Math.max(0, sides.size() - 1) * gap(nodes, width, height);
  }

  private static int gap(int nodes, double width, double height) {
    var shorter = Math.min(width, height);
    var longer = Math.max(width, height);
    return (int) Math.ceil(GAP * Math.sqrt(nodes * shorter / longer));
  }

  /// Maps each node name to a slot name. The number of slots must match [#slots].
  Map<String, String> assign(List<String> names, CardPlan slots) {
    var preferredPositions = preferredPositions(names);
    var nodes =
        IntStream.range(0, names.size())
            .mapToObj(i -> new Slot(names.get(i), preferredPositions.get(i)))
            .toList();
    var free = new ArrayList<Slot>();
    slots.boxes().forEach((name, box) -> free.add(new Slot(name, box.center())));
    var isHorizontal = extent(free, Point::x) >= extent(free, Point::y);
    free.sort(Comparator.comparingDouble(slot -> slot.along(isHorizontal)));
    var taken = new HashMap<String, String>();
    var from = 0;
    var parts = groupBySide(nodes, isHorizontal);
    var gap = parts.size() < 2 ? 0 : (free.size() - nodes.size()) / (parts.size() - 1);
    for (var part : parts) {
      match(part, free.subList(from, from + part.size()), taken);
      from += part.size() + gap;
    }
    return taken;
  }

  private List<Point> preferredPositions(List<String> names) {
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

  /// Groups the nodes by partition side and returns the sides in screen order. Each crashed node is
  /// added to the nearest side.
  private List<List<Slot>> groupBySide(List<Slot> nodes, boolean isHorizontal) {
    if (sides.isEmpty()) {
      return List.of(nodes);
    }
    var middles =
        sides.stream()
            .map(
                side ->
                    nodes.stream()
                        .filter(node -> side.contains(node.name()))
                        .mapToDouble(node -> node.along(isHorizontal))
                        .average()
                        .orElse(0))
            .toList();
    var order =
        IntStream.range(0, sides.size())
            .boxed()
            .sorted(Comparator.comparingDouble(side -> sortKey(side, middles)))
            .toList();
    var parts = new ArrayList<List<Slot>>();
    order.forEach(any -> parts.add(new ArrayList<>()));
    for (var node : nodes) {
      Comparator<Integer> byDistance =
          Comparator.comparingDouble(
              side -> Math.abs(middles.get(side) - node.along(isHorizontal)));
      var part =
          order.stream()
              .filter(side -> sides.get(side).contains(node.name()))
              .findFirst()
              .orElseGet(() -> Collections.min(order, byDistance));
      parts.get(order.indexOf(part)).add(node);
    }
    return parts;
  }

  /// A partition side's sort key. A very small side is sorted to whichever graph edge is nearer.
  private double sortKey(int side, List<Double> middles) {
    var middle = middles.get(side);
    var mean = middles.stream().mapToDouble(each -> each).average().orElse(0);
    return sides.get(side).size() >= SMALLEST_SIDE
        ? middle
        : middle < mean ? Double.NEGATIVE_INFINITY : Double.POSITIVE_INFINITY;
  }

  /// Matches nodes to slots. Both lists are split in half along the longer axis of the area that
  /// the slots occupy, and the halves are matched recursively.
  private static void match(List<Slot> nodes, List<Slot> places, Map<String, String> taken) {
    if (nodes.size() < 2) {
      nodes.forEach(node -> taken.put(node.name(), places.getFirst().name()));
      return;
    }
    var isHorizontal = extent(places, Point::x) >= extent(places, Point::y);
    var order = Comparator.comparingDouble((Slot slot) -> slot.along(isHorizontal));
    var sorted = nodes.stream().sorted(order).toList();
    var sortedPlaces = places.stream().sorted(order).toList();
    var half = nodes.size() / 2;
    match(sorted.subList(0, half), sortedPlaces.subList(0, half), taken);
    match(sorted.subList(half, nodes.size()), sortedPlaces.subList(half, nodes.size()), taken);
  }

  private static double extent(Collection<Slot> slots, ToDoubleFunction<Point> along) {
    var range = slots.stream().map(Slot::at).mapToDouble(along).summaryStatistics();
    return range.getMax() - range.getMin();
  }
}
