package hearsay.cluster.link;

import static java.util.stream.Collectors.groupingBy;
import static java.util.stream.Collectors.mapping;
import static java.util.stream.Collectors.toList;

import hearsay.journal.event.Link;
import hearsay.journal.event.NodeNames;
import java.util.ArrayDeque;
import java.util.Collections;
import java.util.Comparator;
import java.util.HashMap;
import java.util.HashSet;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.TreeMap;
import java.util.function.Predicate;
import java.util.stream.Stream;

/// The sides into which link faults divide the nodes. Unlike the groups of a snapshot, the sides
/// include crashed nodes, which would otherwise bridge the partition when they restart.
final class Sides {
  /// A strongly connected component, identified by its first node.
  private record Side(String first, Set<String> reached) {}

  private final Map<String, Side> sideOf = new HashMap<>();

  /// Finds the sides of a symmetric set of links.
  Sides(List<Link> links, Predicate<Link> isPassable) {
    var forward = neighbours(links.stream().filter(isPassable));
    var backward = neighbours(links.stream().filter(isPassable).map(Link::reversed));
    for (var node : NodeNames.sorted(neighbours(links.stream()).keySet())) {
      if (!sideOf.containsKey(node)) {
        var reached = reach(node, forward);
        var members = reach(node, backward);
        members.retainAll(reached);
        var side = new Side(node, reached);
        members.forEach(member -> sideOf.put(member, side));
      }
    }
  }

  /// Assigns each new node of a topology to the side among its neighbours that has the most running
  /// nodes. There must be a side.
  void admit(Set<Link> topology, Predicate<String> isRunning) {
    var sizes = new HashMap<String, Integer>();
    sideOf.forEach(
        (node, side) -> sizes.merge(side.first(), isRunning.test(node) ? 1 : 0, Integer::sum));
    var largestFirst =
        Comparator.comparingInt((Side side) -> -sizes.getOrDefault(side.first(), 0))
            .thenComparing(Side::first, NodeNames.ORDER);
    var neighbours = neighbours(topology.stream());
    var largest = Collections.min(sideOf.values(), largestFirst);
    for (var node : NodeNames.sorted(neighbours.keySet())) {
      var near =
          neighbours.getOrDefault(node, List.of()).stream()
              .flatMap(other -> Stream.ofNullable(sideOf.get(other)));
      sideOf.putIfAbsent(node, near.min(largestFirst).orElse(largest));
    }
  }

  /// If a link would let a side reach another that it cannot reach now, returns the link between
  /// the first nodes of those sides.
  Optional<Link> crossing(Link link) {
    var from = sideOf.get(link.from());
    var to = sideOf.get(link.to());
    return from == null || to == null || from.reached().contains(to.first())
        ? Optional.empty()
        : Optional.of(new Link(from.first(), to.first()));
  }

  /// Returns the nodes of each side.
  List<Set<String>> all() {
    var members = new TreeMap<String, Set<String>>(NodeNames.ORDER);
    sideOf.forEach(
        (node, side) -> members.computeIfAbsent(side.first(), _ -> new HashSet<>()).add(node));
    return List.copyOf(members.values());
  }

  /// Whether some side holds all of these nodes. A node without links is on no side.
  boolean isOneSide(Set<String> nodes) {
    return sideOf.keySet().containsAll(nodes)
        && nodes.stream()
                .flatMap(node -> Stream.ofNullable(sideOf.get(node)))
                .map(Side::first)
                .distinct()
                .count()
            == 1;
  }

  private static Map<String, List<String>> neighbours(Stream<Link> links) {
    return links.collect(groupingBy(Link::from, mapping(Link::to, toList())));
  }

  private static Set<String> reach(String start, Map<String, List<String>> neighbours) {
    var reached = new HashSet<>(Set.of(start));
    var frontier = new ArrayDeque<>(reached);
    while (!frontier.isEmpty()) {
      for (var next : neighbours.getOrDefault(frontier.remove(), List.of())) {
        if (reached.add(next)) {
          frontier.add(next);
        }
      }
    }
    return reached;
  }
}
