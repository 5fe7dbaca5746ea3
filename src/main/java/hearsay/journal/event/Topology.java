package hearsay.journal.event;

import java.util.ArrayList;
import java.util.Arrays;
import java.util.HashSet;
import java.util.LinkedHashSet;
import java.util.List;
import java.util.Locale;
import java.util.Optional;
import java.util.Set;
import java.util.SplittableRandom;
import java.util.stream.Collectors;

/// The shape of the network. Every topology is symmetric, connected and free of self-links.
public enum Topology {
  MESH,
  RING,
  LINE,
  /// A star with the first node as its hub.
  STAR,
  /// A nearly square grid whose last row may be incomplete.
  GRID,
  /// A random graph in which every node has 4 links, or 8 if there are more than
  /// [#SMALL_RANDOM_NODES] nodes. The graph starts as a small mesh. To add a node, several links
  /// that share no endpoint are removed, and their endpoints are linked to the new node. This keeps
  /// the graph connected, preserves the degree of every node, and leaves all other links unchanged.
  RANDOM;

  /// Random graphs of up to this many nodes get fewer links per node, so that they stay readable.
  static final int SMALL_RANDOM_NODES = 100;

  /// The maximum number of nodes for which the default topology is a mesh. A 1,000-node mesh would
  /// take 30 s to display.
  private static final int MAX_DEFAULT_MESH = 200;

  /// The number of links per node in a small random graph. The number is low enough for the graph
  /// to be readable, and high enough for the graph to tolerate cut links.
  public static final int SMALL_RANDOM_DEGREE = 4;

  /// The number of links per node in a large random graph. With this many links, the nodes of a
  /// 1,000-node cluster are three or four hops apart.
  static final int LARGE_RANDOM_DEGREE = 8;

  /// Returns both directions of every link. The result depends only on the node list and the seed.
  public Set<Link> links(List<String> nodes, long seed) {
    var edges = new Edges();
    if (nodes.size() > 1) {
      connect(nodes, seed, edges);
    }
    return edges.directed();
  }

  /// Returns the default topology for a cluster that is resized to `nodes` nodes. The result is
  /// this topology, except that a mesh with too many nodes becomes a random graph.
  public Topology grownTo(int nodes) {
    return this == MESH && nodes > MAX_DEFAULT_MESH ? RANDOM : this;
  }

  private void connect(List<String> nodes, long seed, Edges edges) {
    switch (this) {
      case MESH -> {
        for (var i = 0; i < nodes.size(); i++) {
          for (var j = 0; j < i; j++) {
            edges.add(nodes.get(i), nodes.get(j));
          }
        }
      }
      case RING -> {
        LINE.connect(nodes, seed, edges);
        edges.add(nodes.getLast(), nodes.getFirst());
      }
      case LINE -> {
        for (var i = 1; i < nodes.size(); i++) {
          edges.add(nodes.get(i - 1), nodes.get(i));
        }
      }
      case STAR -> nodes.stream().skip(1).forEach(leaf -> edges.add(nodes.getFirst(), leaf));
      case GRID -> {
        var columns = (int) Math.ceil(Math.sqrt(nodes.size()));
        for (var i = 0; i < nodes.size(); i++) {
          if (i % columns > 0) {
            edges.add(nodes.get(i - 1), nodes.get(i));
          }
          if (i >= columns) {
            edges.add(nodes.get(i - columns), nodes.get(i));
          }
        }
      }
      case RANDOM -> connectRandomly(nodes, seed, edges);
    }
  }

  private static void connectRandomly(List<String> nodes, long seed, Edges edges) {
    var degree = nodes.size() <= SMALL_RANDOM_NODES ? SMALL_RANDOM_DEGREE : LARGE_RANDOM_DEGREE;
    var first = Math.min(nodes.size(), degree + 1);
    MESH.connect(nodes.subList(0, first), seed, edges);
    var random = new SplittableRandom(seed);
    for (var newcomer : nodes.subList(first, nodes.size())) {
      var taken = new HashSet<>(Set.of(newcomer));
      for (var i = 0; i < degree / 2; i++) {
        var edge = edges.pickApartFrom(taken, random);
        edges.splice(edge, newcomer);
        taken.add(edge.from());
        taken.add(edge.to());
      }
    }
  }

  /// Parses a topology name, ignoring case.
  ///
  /// @throws IllegalArgumentException if the name is unknown
  public static Topology parse(String text) {
    var known = Arrays.stream(values()).map(Topology::text).collect(Collectors.joining(", "));
    var problem = "unknown topology '%s'; choose one of %s".formatted(text, known);
    return find(text.toLowerCase(Locale.ROOT))
        .orElseThrow(() -> new IllegalArgumentException(problem));
  }

  /// Returns the topology with exactly this [#text]. A journal may hold other names.
  public static Optional<Topology> find(String text) {
    return Arrays.stream(values()).filter(known -> known.text().equals(text)).findFirst();
  }

  /// Returns the name used in command-line options and recordings.
  public String text() {
    return name().toLowerCase(Locale.ROOT);
  }

  static final class Edges {
    private final Set<Link> known = new LinkedHashSet<>();
    private final List<Link> edges = new ArrayList<>();

    void add(String one, String other) {
      var edge = new Link(one, other).undirected();
      if (!one.equals(other) && known.add(edge)) {
        edges.add(edge);
      }
    }

    /// Picks a random link that has no endpoint in `taken`. To guarantee that such a link exists,
    /// the size of `taken` must be less than the number of links per node.
    Link pickApartFrom(Set<String> taken, SplittableRandom random) {
      while (true) {
        var edge = edges.get(random.nextInt(edges.size()));
        if (!taken.contains(edge.from()) && !taken.contains(edge.to())) {
          return edge;
        }
      }
    }

    void splice(Link edge, String newcomer) {
      known.remove(edge);
      edges.remove(edge);
      add(edge.from(), newcomer);
      add(newcomer, edge.to());
    }

    Set<Link> directed() {
      var links = new LinkedHashSet<Link>();
      for (var edge : edges) {
        links.add(edge);
        links.add(edge.reversed());
      }
      return links;
    }
  }
}
