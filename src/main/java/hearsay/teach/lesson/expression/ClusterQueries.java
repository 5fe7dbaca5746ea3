package hearsay.teach.lesson.expression;

import hearsay.engine.crdt.CartState;
import hearsay.engine.crdt.CounterState;
import hearsay.engine.crdt.Tally;
import hearsay.engine.fault.LinkFaults;
import hearsay.journal.event.Link;
import hearsay.journal.event.NodeNames;
import hearsay.journal.sides.Group;
import hearsay.journal.snapshot.ClusterSnapshot;
import hearsay.journal.snapshot.LinkSnapshot;
import hearsay.journal.snapshot.NodeSnapshot;
import hearsay.journal.snapshot.PnOperations;
import hearsay.journal.verdict.Anomalies;
import hearsay.journal.verdict.Explanation;
import hearsay.journal.verdict.Verdict;
import java.math.BigInteger;
import java.util.HashSet;
import java.util.List;
import java.util.Optional;
import java.util.Set;
import java.util.function.Function;
import java.util.stream.Collectors;
import java.util.stream.Stream;

/// The implementations of [ClusterFunction]. An unknown node counts as stopped and unreachable,
/// with value 0.
final class ClusterQueries {
  private ClusterQueries() {}

  static Value count(long number) {
    return new Value.Count(BigInteger.valueOf(number));
  }

  static Value value(ClusterSnapshot cluster, List<String> node) {
    return number(cluster, node, NodeSnapshot::shownValue);
  }

  static Value version(ClusterSnapshot cluster, List<String> node) {
    return number(cluster, node, NodeSnapshot::shownVersion);
  }

  static Value actorsOf(ClusterSnapshot cluster, List<String> node) {
    return number(cluster, node, one -> BigInteger.valueOf(size(one)));
  }

  private static Value number(
      ClusterSnapshot cluster, List<String> node, Function<NodeSnapshot, BigInteger> number) {
    return new Value.Count(cluster.node(node.getFirst()).map(number).orElse(BigInteger.ZERO));
  }

  static Value actors(ClusterSnapshot cluster) {
    return count(cluster.running().stream().mapToInt(ClusterQueries::size).max().orElse(0));
  }

  private static int size(NodeSnapshot node) {
    return node.state().history().size();
  }

  static Value total(ClusterSnapshot cluster) {
    return new Value.Count(cluster.operations().value());
  }

  static Value clicks(ClusterSnapshot cluster, List<String> node) {
    var byNode = PnOperations.byNode(cluster.operations().acknowledged());
    return count(size(byNode.getOrDefault(node.getFirst(), Tally.ZERO)));
  }

  static Value lost(ClusterSnapshot cluster) {
    return count(
        Anomalies.lostUpdates(cluster).values().stream().mapToLong(ClusterQueries::size).sum());
  }

  static Value lostOf(ClusterSnapshot cluster, List<String> node) {
    return count(size(Anomalies.lostUpdates(cluster).getOrDefault(node.getFirst(), Tally.ZERO)));
  }

  static boolean showsEffectBeforeCause(Snapshots run) {
    var history = run.history();
    return run.now().running().stream()
        .anyMatch(
            it -> Anomalies.effectsBeforeCauses(run.now(), it, history).findAny().isPresent());
  }

  private static long size(Tally tally) {
    return tally.increments() + tally.decrements();
  }

  static Value distinctValues(ClusterSnapshot cluster) {
    return count(cluster.running().stream().map(ClusterQueries::shown).distinct().count());
  }

  private static Value shown(NodeSnapshot node) {
    return switch (node.state()) {
      case CounterState _ -> new Value.Count(node.shownValue());
      case CartState cart -> new Value.Cart(cart.items());
    };
  }

  static Value frames(ClusterSnapshot cluster) {
    return count(
        cluster.links().values().stream().mapToLong(link -> link.traffic().framesSent()).sum());
  }

  static Value sockets(ClusterSnapshot cluster, List<String> ends) {
    return count(bothDirections(cluster, ends).mapToInt(LinkSnapshot::openSockets).sum());
  }

  /// Returns the hop count of the shortest usable path between two nodes, or the cluster size if
  /// there is no path.
  static Value hops(ClusterSnapshot cluster, List<String> ends) {
    var open =
        cluster.links().values().stream()
            .filter(LinkSnapshot::isPassable)
            .map(LinkSnapshot::link)
            .filter(link -> isRunning(cluster, link.from()) && isRunning(cluster, link.to()))
            .collect(
                Collectors.groupingBy(
                    Link::from, Collectors.mapping(Link::to, Collectors.toSet())));
    var reached = new HashSet<>(Set.of(ends.getFirst()));
    int hops = 0;
    while (!reached.contains(ends.getLast())) {
      var next =
          reached.stream()
              .flatMap(node -> open.getOrDefault(node, Set.of()).stream())
              .collect(Collectors.toSet());
      if (!reached.addAll(next)) {
        return count(cluster.nodes().size());
      }
      hops++;
    }
    return count(hops);
  }

  /// Returns the maximum number of hops that the latest update took to reach a running node.
  static Value hops(ClusterSnapshot cluster) {
    return count(cluster.running().stream().mapToInt(node -> steps(cluster, node)).max().orElse(0));
  }

  private static int steps(ClusterSnapshot cluster, NodeSnapshot node) {
    var way = new HashSet<>(Set.of(node.name()));
    var sender = node.updatedBy();
    while (!sender.isEmpty() && way.add(sender)) {
      sender = cluster.node(sender).map(NodeSnapshot::updatedBy).orElse("");
    }
    return way.size() - 1;
  }

  static Value stuck(ClusterSnapshot cluster) {
    return new Value.Bool(Verdict.of(cluster) instanceof Verdict.Stuck);
  }

  static Value converged(ClusterSnapshot cluster) {
    return new Value.Bool(Verdict.of(cluster).isConverged());
  }

  private static List<String> externalNodes(ClusterSnapshot cluster) {
    return NodeNames.sorted(
        cluster.nodes().values().stream()
            .filter(node -> node.isExternal() && !cluster.isGone(node))
            .map(NodeSnapshot::name)
            .toList());
  }

  static Value externalNodeCount(ClusterSnapshot cluster) {
    return count(externalNodes(cluster).size());
  }

  /// Returns the first external node in name order, or a node with an empty name if there is none.
  static Value firstExternalNode(ClusterSnapshot cluster) {
    return new Value.Node(externalNodes(cluster).stream().findFirst().orElse(""));
  }

  static Value running(ClusterSnapshot cluster, List<String> node) {
    return new Value.Bool(isRunning(cluster, node.getFirst()));
  }

  private static boolean isRunning(ClusterSnapshot cluster, String node) {
    return cluster.node(node).map(NodeSnapshot::isRunning).orElse(false);
  }

  static Value cut(ClusterSnapshot cluster, List<String> ends) {
    return new Value.Bool(
        bothDirections(cluster, ends).anyMatch(link -> link.faults().isSevered()));
  }

  /// Counts the links that are cut in at least one direction.
  static Value cuts(ClusterSnapshot cluster) {
    return count(cluster.cutLinks().stream().map(Link::undirected).distinct().count());
  }

  static Value cutOneWay(ClusterSnapshot cluster, List<String> ends) {
    return new Value.Bool(
        cluster
            .link(new Link(ends.getFirst(), ends.getLast()))
            .map(link -> link.faults().isSevered())
            .orElse(false));
  }

  private static Stream<LinkSnapshot> bothDirections(ClusterSnapshot cluster, List<String> ends) {
    var link = new Link(ends.getFirst(), ends.getLast());
    return Stream.of(link, link.reversed()).distinct().flatMap(way -> cluster.link(way).stream());
  }

  static Value hears(ClusterSnapshot cluster, List<String> nodes) {
    var listener = groupOf(cluster, nodes.getFirst());
    var speaker = groupOf(cluster, nodes.getLast());
    return new Value.Bool(
        listener.isPresent()
            && speaker.isPresent()
            && (listener.equals(speaker)
                || listener.get().reachableFrom().contains(speaker.get().index())));
  }

  static Value side(ClusterSnapshot cluster, List<String> node) {
    return new Value.Nodes(groupOf(cluster, node.getFirst()).map(Group::members).orElse(Set.of()));
  }

  private static Optional<Group> groupOf(ClusterSnapshot cluster, String node) {
    return cluster.groups().stream().filter(group -> group.members().contains(node)).findFirst();
  }

  static Value same(ClusterSnapshot cluster, List<String> nodes) {
    var hashes =
        nodes.stream()
            .flatMap(node -> cluster.node(node).stream())
            .map(NodeSnapshot::shownHash)
            .toList();
    return new Value.Bool(
        hashes.size() == nodes.size() && hashes.getFirst().equals(hashes.getLast()));
  }

  /// Returns the first link, in name order, that has an injected fault.
  static Value faulty(ClusterSnapshot cluster) {
    return new Value.UndirectedLink(
        cluster.links().values().stream()
            .filter(link -> !link.faults().equals(LinkFaults.NONE))
            .map(LinkSnapshot::link)
            .min(NodeNames.LINK_ORDER)
            .orElse(new Link("", "")));
  }

  static Value behind(ClusterSnapshot cluster) {
    return new Value.Nodes(
        Explanation.of(cluster).missing().stream()
            .flatMap(lack -> lack.nodes().stream())
            .collect(Collectors.toSet()));
  }
}
