package hearsay.cluster.link;

import hearsay.base.text.Texts;
import hearsay.engine.fault.LinkFaults;
import hearsay.journal.event.Link;
import hearsay.journal.event.NodeNames;
import hearsay.journal.event.Step;
import hearsay.journal.snapshot.ClusterSnapshot;
import hearsay.journal.snapshot.LinkSnapshot;
import java.util.ArrayList;
import java.util.Collection;
import java.util.Comparator;
import java.util.HashMap;
import java.util.HashSet;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.SplittableRandom;
import java.util.TreeSet;
import java.util.function.Predicate;
import java.util.function.ToDoubleFunction;
import java.util.stream.Collectors;
import java.util.stream.Stream;
import org.jspecify.annotations.Nullable;

/// Pure functions that select the links to cut for common network partitions, so that the UI can
/// preview a partition before applying it.
public final class Partitions {
  private static final Texts TEXTS = Texts.of(Partitions.class);

  /// Limits how many nodes change sides when a cluster is split in half. A node is stranded if it
  /// has no neighbour in its own half. Stranded nodes change sides only if there is at most one per
  /// `NODES_PER_STRANDED` nodes. A star topology, for example, has too many.
  private static final int NODES_PER_STRANDED = 50;

  private Partitions() {}

  /// A named set of links to cut, with the predicate that selected them.
  ///
  /// @param partition the step that cuts these links in any topology, if there is one
  public record Cut(
      Set<Link> links, String caption, Predicate<Link> rule, @Nullable Step partition) {
    public Cut {
      links = Set.copyOf(links);
    }

    public Cut among(Collection<Link> others) {
      return cut(others, rule, caption, partition);
    }

    /// Lists the sides of a split as their nodes stand, so that the cards have short paths.
    public Cut inOrderOf(List<String> leftToRight) {
      if (!(partition instanceof Step.Split split)) {
        return this;
      }
      ToDoubleFunction<Set<String>> middle =
          side -> side.stream().mapToInt(leftToRight::indexOf).average().orElse(0);
      var sides = split.groups().stream().sorted(Comparator.comparingDouble(middle)).toList();
      return new Cut(links, caption, rule, new Step.Split(sides));
    }

    public Step step() {
      return partition == null ? new Step.Cut(links) : partition;
    }
  }

  private static Cut cut(
      Collection<Link> links, Predicate<Link> rule, String caption, @Nullable Step partition) {
    return new Cut(
        links.stream().filter(rule).collect(Collectors.toUnmodifiableSet()),
        caption,
        rule,
        partition);
  }

  /// Separates the nodes on the left of the screen from those on the right. If the number of nodes
  /// is odd, the left side (labelled A) is larger. A line topology is cut only at its middle link,
  /// even if it is drawn in several rows.
  public static Cut halves(List<String> leftToRight, Collection<Link> links) {
    var nodes = linked(leftToRight, links);
    var seen = halved(nodes, links);
    var along = isChain(links) ? halved(NodeNames.sorted(nodes), links) : seen;
    return along.links().size() < seen.links().size() ? along : seen;
  }

  /// Leaves out newcomers, which have no links to cut, unless no node has any.
  private static List<String> linked(List<String> nodes, Collection<Link> links) {
    var ends =
        links.stream().flatMap(it -> Stream.of(it.from(), it.to())).collect(Collectors.toSet());
    var linked = nodes.stream().filter(ends::contains).toList();
    return linked.isEmpty() ? nodes : linked;
  }

  private static Cut halved(List<String> nodes, Collection<Link> links) {
    return between(List.of(left(nodes, links)), links, TEXTS.get("cut.halves"));
  }

  private static boolean isChain(Collection<Link> links) {
    return links.stream()
        .collect(Collectors.groupingBy(Link::from, Collectors.counting()))
        .values()
        .stream()
        .allMatch(neighbours -> neighbours <= 2);
  }

  /// Returns the nodes on the left side of a partition. A node whose neighbours are all on the
  /// opposite side is moved to that side, because it would otherwise be isolated.
  private static Set<String> left(List<String> leftToRight, Collection<Link> links) {
    var left = Set.copyOf(leftToRight.subList(0, Math.ceilDiv(leftToRight.size(), 2)));
    var stranded = new HashSet<>(leftToRight);
    links.stream()
        .filter(link -> left.contains(link.from()) == left.contains(link.to()))
        .forEach(link -> stranded.remove(link.from()));
    return stranded.size() * NODES_PER_STRANDED > leftToRight.size()
        ? left
        : leftToRight.stream()
            .filter(node -> left.contains(node) != stranded.contains(node))
            .collect(Collectors.toSet());
  }

  public static Cut isolate(String node, Collection<Link> links) {
    return cut(
        links,
        link -> touches(link, node),
        TEXTS.get("cut.isolated", node),
        new Step.Isolate(node));
  }

  /// Selects the links between some nodes and all others.
  public static Cut apart(Set<String> side, Collection<Link> links) {
    return between(List.of(side), links, TEXTS.get("cut.apart", NodeNames.list(side)));
  }

  /// Returns the split that is the same as cutting some links, if they divide a side and there is
  /// one.
  ///
  /// @param cut both directions of each link
  public static Optional<Cut> asSplit(Set<Link> cut, ClusterSnapshot now) {
    var links = List.copyOf(now.links().keySet());
    var open =
        now.links().values().stream()
            .filter(it -> !it.faults().isSevered())
            .map(LinkSnapshot::link)
            .collect(Collectors.toSet());
    var sides = new Sides(links, link -> open.contains(link) && !cut.contains(link)).all();
    var split = between(sides, links, "");
    return open.stream().anyMatch(cut::contains)
            && open.stream().allMatch(link -> cut.contains(link) == split.links().contains(link))
        ? Optional.of(split)
        : Optional.empty();
  }

  /// Whether the nodes can all reach each other over the given links, without any other node.
  public static boolean areConnected(Set<String> nodes, List<Link> links, Predicate<Link> isOpen) {
    var inner = links.stream().filter(link -> isWithin(link, nodes)).toList();
    return nodes.size() < 2 || new Sides(inner, isOpen).isOneSide(nodes);
  }

  /// Like [#makeSide(Set,Map)], but a split lists the sides as they stand, and the new one after
  /// the side that it leaves, so that they keep their places and letters.
  public static Step makeSide(Set<String> side, ClusterSnapshot now) {
    var faults = new HashMap<Link, LinkFaults>();
    now.links().forEach((link, state) -> faults.put(link, state.faults()));
    var step = makeSide(side, faults);
    var sides = new ArrayList<Set<String>>();
    for (var seat : now.seats()) {
      var rest = new HashSet<>(seat.nodes());
      sides.add(rest);
      if (rest.removeAll(side) && !sides.contains(side)) {
        sides.add(side);
      }
    }
    sides.removeIf(Set::isEmpty);
    var cutsNoMore =
        now.links().values().stream()
            .filter(state -> !state.faults().isSevered())
            .map(LinkSnapshot::link)
            .noneMatch(crossing(sides).and(crossing(List.of(side)).negate()));
    return step instanceof Step.Split
            && now.groups().size() > 1
            && sides.contains(side)
            && cutsNoMore
        ? new Step.Split(sides)
        : step;
  }

  /// Returns the one step that makes `side` a side of its own. That is a split, unless cuts keep
  /// its nodes apart: those are then healed too. Links among the other nodes stay as they are.
  public static Step makeSide(Set<String> side, Map<Link, LinkFaults> links) {
    var cut = apart(side, links.keySet());
    var severed =
        links.entrySet().stream()
            .filter(it -> it.getValue().isSevered())
            .map(Map.Entry::getKey)
            .collect(Collectors.toSet());
    if (severed.stream().noneMatch(link -> isWithin(link, side))
        || areConnected(side, List.copyOf(links.keySet()), link -> !severed.contains(link))) {
      return cut.step();
    }
    var changed = new HashMap<Link, LinkFaults>();
    links.forEach((link, faults) -> {
      if (faults.isSevered() ? isWithin(link, side) : cut.links().contains(link)) {
        changed.put(link, faults.withSevered(!faults.isSevered()));
      }
    });
    return Step.SetFaults.of(changed);
  }

  private static boolean isWithin(Link link, Set<String> nodes) {
    return nodes.contains(link.from()) && nodes.contains(link.to());
  }

  public static Cut mute(String node, Collection<Link> links) {
    return cut(links, link -> link.from().equals(node), TEXTS.get("cut.muted", node), null);
  }

  public static Cut deafen(String node, Collection<Link> links) {
    return cut(links, link -> link.to().equals(node), TEXTS.get("cut.deafened", node), null);
  }

  /// Cuts only the links from the right half of the screen to the left half.
  public static Cut oneWay(List<String> leftToRight, Collection<Link> links) {
    var left = left(linked(leftToRight, links), links);
    return cut(
        links,
        link -> !left.contains(link.from()) && left.contains(link.to()),
        TEXTS.get("cut.one_way"),
        null);
  }

  /// Splits the nodes into two or three random, non-empty groups that are contiguous on screen.
  ///
  /// @param nodes the nodes in circular order around the centre of the screen
  public static Cut random(List<String> nodes, Collection<Link> links, long seed) {
    var around = linked(nodes, links);
    var random = new SplittableRandom(seed);
    var count = Math.min(around.size(), 2 + random.nextInt(2));
    var firsts = new TreeSet<Integer>();
    while (firsts.size() < count) {
      firsts.add(random.nextInt(around.size()));
    }
    // Nodes before the first boundary and after the last form the implicit remaining group.
    List<Set<String>> groups = new ArrayList<>();
    for (var first : firsts) {
      var next = firsts.higher(first);
      if (next != null) {
        groups.add(Set.copyOf(around.subList(first, next)));
      }
    }
    return between(groups, links, TEXTS.get("cut.random"));
  }

  /// Selects the links between groups. Nodes that are not in `groups` form one additional group.
  ///
  /// @throws IllegalArgumentException if a node is in two groups
  public static Cut between(List<Set<String>> groups, Collection<Link> links, String caption) {
    var rest = links.stream().map(Link::from).collect(Collectors.toCollection(HashSet::new));
    groups.forEach(rest::removeAll);
    var sides = new ArrayList<>(groups);
    sides.add(rest);
    sides.removeIf(Set::isEmpty);
    return cut(links, crossing(groups), caption, new Step.Split(sides));
  }

  static Predicate<Link> crossing(List<Set<String>> groups) {
    Map<String, Integer> groupOf = new LinkedHashMap<>();
    for (var i = 0; i < groups.size(); i++) {
      for (var node : groups.get(i)) {
        if (groupOf.put(node, i) != null) {
          throw new IllegalArgumentException(node + " is in two groups");
        }
      }
    }
    var rest = groups.size();
    return link ->
        !groupOf.getOrDefault(link.from(), rest).equals(groupOf.getOrDefault(link.to(), rest));
  }

  private static boolean touches(Link link, String node) {
    return link.from().equals(node) || link.to().equals(node);
  }
}
