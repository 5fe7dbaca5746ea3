package hearsay.ui.graph.model;

import static java.util.Objects.requireNonNull;

import hearsay.base.text.Texts;
import hearsay.engine.crdt.Tally;
import hearsay.engine.node.InjectedBug;
import hearsay.engine.node.NodeSettings;
import hearsay.journal.event.Link;
import hearsay.journal.event.NodeNames;
import hearsay.journal.snapshot.ClusterSnapshot;
import hearsay.journal.snapshot.LinkSnapshot;
import java.util.ArrayDeque;
import java.util.ArrayList;
import java.util.Collections;
import java.util.HashMap;
import java.util.HashSet;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.TreeSet;

/// The broadcast tree along which one node's updates are pushed. Before the node's first update, no
/// redundant links have been pruned yet.
///
/// @param origin the root node; empty if there is none
/// @param eager the directed links on which its updates are pushed
/// @param parents each node's parent in the tree, in breadth-first order
public record BroadcastPaths(String origin, Set<Link> eager, Map<String, String> parents) {
  private static final Texts TEXTS = Texts.of(BroadcastPaths.class);

  /// The empty tree, used when there is no root node or the counter type has no broadcast tree.
  public static final BroadcastPaths NONE = new BroadcastPaths("", Set.of(), Map.of());

  public static BroadcastPaths of(ClusterSnapshot snapshot, String origin) {
    var node = snapshot.nodes().get(origin);
    if (node == null || !node.isRunning() || !hasTrees(snapshot)) {
      return NONE;
    }
    var peers = HashMap.<String, int[]>newHashMap(snapshot.nodes().size());
    var open = new ArrayList<LinkSnapshot>();
    for (var link : snapshot.links().values()) {
      if (link.isPassable()) {
        peers.computeIfAbsent(link.link().from(), any -> new int[1])[0]++;
        if (link.openSockets() > 0) {
          open.add(link);
        }
      }
    }
    var isPassedOn = snapshot.environment().bug() != InjectedBug.SILENCE;
    // With this many actors, the tree may have started on only a few links.
    var known = node.state().history();
    var mayBeThin =
        known.size() > NodeSettings.MAX_FLOODS && !known.tally(node.actor()).equals(Tally.ZERO);
    var eager = HashSet.<Link>newHashSet(open.size());
    for (var link : open) {
      // With few peers, all links start eager. With many, the choice is unknown until the first
      // push.
      var isFlood = requireNonNull(peers.get(link.link().from()))[0] <= NodeSettings.FEW_PEERS;
      if (link.pushes().getOrDefault(node.actor(), isFlood && !mayBeThin)
          && (isPassedOn || link.link().from().equals(origin))) {
        eager.add(link.link());
      }
    }
    return new BroadcastPaths(origin, Collections.unmodifiableSet(eager), parents(origin, eager));
  }

  /// Only the entries of a state travel along a tree.
  private static boolean hasTrees(ClusterSnapshot snapshot) {
    return snapshot.rule().isStateBasedCounter() && snapshot.rule().type().hasHistory();
  }

  private static Map<String, String> parents(String origin, Set<Link> eager) {
    var next = new HashMap<String, TreeSet<String>>();
    eager.forEach(link ->
        next.computeIfAbsent(link.from(), any -> new TreeSet<>(NodeNames.ORDER)).add(link.to()));
    var parents = new LinkedHashMap<String, String>();
    var senders = new ArrayDeque<>(List.of(origin));
    while (!senders.isEmpty()) {
      var sender = senders.remove();
      for (var node : next.getOrDefault(sender, new TreeSet<>())) {
        if (!node.equals(origin) && parents.putIfAbsent(node, sender) == null) {
          senders.add(node);
        }
      }
    }
    return parents;
  }

  /// The emphasis with which to draw a link. `isPreview` emphasises the links leaving the root.
  @SuppressWarnings("ReferenceEquality") // NONE is a sentinel
  public LinkWeight weight(Link pair, boolean isPreview) {
    if (isPreview && (isFirstHop(pair) || isFirstHop(pair.reversed()))) {
      return LinkWeight.NEXT;
    }
    return this == NONE || isEager(pair) ? LinkWeight.EAGER : LinkWeight.LAZY;
  }

  private boolean isEager(Link pair) {
    return eager.contains(pair) || eager.contains(pair.reversed());
  }

  /// Whether the root's updates reach at least one other node.
  public boolean isTree() {
    return !parents.isEmpty();
  }

  public boolean isTreeEdge(Link pair) {
    return pair.from().equals(parents.get(pair.to())) || pair.to().equals(parents.get(pair.from()));
  }

  private boolean isFirstHop(Link link) {
    return link.from().equals(origin) && eager.contains(link);
  }

  /// Describes which nodes receive the root's updates directly and which receive them through other
  /// nodes. The text is empty if no update is relayed or the broadcast tree is unknown.
  public String text() {
    var direct = children(origin);
    var others = parents.keySet().stream().filter(node -> !direct.contains(node)).toList();
    if (direct.isEmpty() || others.isEmpty()) {
      return "";
    }
    var many = TEXTS.get("ways.others");
    var senders = NodeNames.namesOrCount(direct, many);
    var receivers = NodeNames.namesOrCount(others, many);
    if (direct.size() == 1) {
      return TEXTS.get("ways.only", origin, senders, receivers, others.size());
    }
    var passing = direct.stream().filter(node -> !children(node).isEmpty()).toList();
    return passing.size() == 1
        ? TEXTS.get("ways.one", origin, senders, receivers, others.size(), passing.getFirst())
        : TEXTS.get("ways.them", origin, senders, receivers, others.size());
  }

  private List<String> children(String sender) {
    return parents.entrySet().stream()
        .filter(edge -> edge.getValue().equals(sender))
        .map(Map.Entry::getKey)
        .toList();
  }
}
