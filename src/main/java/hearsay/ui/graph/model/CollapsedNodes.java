package hearsay.ui.graph.model;

import hearsay.base.text.ShortNames;
import hearsay.base.text.Texts;
import hearsay.engine.crdt.Tally;
import hearsay.journal.description.Description.Cell;
import hearsay.journal.event.Link;
import hearsay.journal.event.NodeNames;
import hearsay.journal.snapshot.ClusterSnapshot;
import hearsay.journal.snapshot.LinkSnapshot;
import hearsay.journal.snapshot.NodeSnapshot;
import java.util.Comparator;
import java.util.HashSet;
import java.util.List;
import java.util.OptionalInt;
import java.util.Set;
import java.util.stream.Collectors;

/// External nodes collapsed into one card, so that the local nodes' cards keep their size.
///
/// @param members the node names; empty if each node has its own card
public record CollapsedNodes(Set<String> members) {
  private static final Texts TEXTS = Texts.of(CollapsedNodes.class);

  /// The maximum number of external nodes that normally get their own cards.
  public static final int MAX_SEPARATE = 12;

  /// The maximum number of external nodes that get their own cards when external nodes are
  /// expected, as in a classroom.
  public static final int MAX_SEPARATE_IF_EXPECTED = 60;

  /// The name of the card that external nodes share. It cannot clash with a `host:port` node name.
  public static final String NAME = "others";

  static final CollapsedNodes NONE = new CollapsedNodes(Set.of());

  public CollapsedNodes {
    members = Set.copyOf(members);
  }

  public static CollapsedNodes of(ClusterSnapshot snapshot) {
    return new CollapsedNodes(
        snapshot.nodes().values().stream()
            .filter(NodeSnapshot::isExternal)
            .map(NodeSnapshot::name)
            .collect(Collectors.toSet()));
  }

  /// Whether external nodes are expected: true if the discovery server is external or requires TLS.
  public static boolean expectsExternalNodes(ClusterSnapshot snapshot) {
    var discovery = snapshot.environment().discovery();
    return discovery != null && (!discovery.isEmbedded() || discovery.url().startsWith("https:"));
  }

  public Set<String> cards(ClusterSnapshot snapshot) {
    var cards = new HashSet<>(snapshot.nodes().keySet());
    if (cards.removeAll(members)) {
      cards.add(NAME);
    }
    return cards;
  }

  /// The nodes that have their own cards.
  List<NodeSnapshot> others(ClusterSnapshot snapshot) {
    return snapshot.nodes().values().stream().filter(it -> !members.contains(it.name())).toList();
  }

  /// The name of the card that represents a node.
  String card(String node) {
    return members.contains(node) ? NAME : node;
  }

  public Link drawn(Link link) {
    return members.isEmpty() ? link : new Link(card(link.from()), card(link.to()));
  }

  /// Whether a directed link to or from the shared card is cut for every collapsed node.
  public boolean isSevered(ClusterSnapshot snapshot, Link drawn) {
    return snapshot.links().values().stream()
        .filter(link -> drawn(link.link()).equals(drawn))
        .map(LinkSnapshot::faults)
        .allMatch(faults -> faults.isSevered());
  }

  /// The most recently active external nodes, latest first.
  public static List<NodeSnapshot> latest(ClusterSnapshot snapshot, int count) {
    return snapshot.nodes().values().stream()
        .filter(NodeSnapshot::isExternal)
        .sorted(
            Comparator.comparingLong(NodeSnapshot::activityAtNanos)
                .reversed()
                .thenComparing(NodeSnapshot::name, NodeNames.ORDER))
        .limit(count)
        .toList();
  }

  CardModel model(boolean isSelected, boolean isReadOnly) {
    return new CardModel(
        NAME,
        NAME,
        Cell.NEUTRAL,
        ShortNames.NONE,
        String.valueOf(members.size()),
        "",
        false,
        0,
        CardContent.NONE,
        Fill.BLANK,
        false,
        "",
        GossipRole.NONE,
        OptionalInt.empty(),
        Tally.ZERO,
        TEXTS.get("crowd.click"),
        CardModel.LineKind.EVENT,
        0,
        "",
        "",
        NodeSnapshot.Lifecycle.FOREIGN,
        false,
        false,
        false,
        null,
        Tally.ZERO,
        "",
        isSelected,
        isReadOnly,
        CardHighlight.NONE);
  }
}
