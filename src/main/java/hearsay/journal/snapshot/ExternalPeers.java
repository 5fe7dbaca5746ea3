package hearsay.journal.snapshot;

import hearsay.engine.crdt.PnCounter;
import hearsay.engine.node.InjectedBug;
import hearsay.journal.event.Link;
import hearsay.journal.event.NodeNames;
import hearsay.journal.sides.Group;
import java.util.ArrayList;
import java.util.Comparator;
import java.util.List;
import java.util.function.BiFunction;
import java.util.function.Predicate;
import java.util.stream.IntStream;
import java.util.stream.Stream;

/// Queries about the external nodes of a snapshot. External nodes can preserve updates and relay
/// them across a partition. Traffic between two external nodes is not observable.
public record ExternalPeers(ClusterSnapshot snapshot) {
  /// Returns the external nodes that have reported a state. In a versioned counter cluster,
  /// external nodes that run a PN-counter are excluded.
  private List<NodeSnapshot> known() {
    return snapshot.nodes().values().stream()
        .filter(node -> node.isExternal() && node.hasKnownValue())
        .filter(node -> snapshot.rule().type().hasHistory() || node.reported() == null)
        .sorted(Comparator.comparing(NodeSnapshot::name, NodeNames.ORDER))
        .toList();
  }

  /// Returns the external nodes that could restore missing operations. The list is empty if a bug
  /// is injected. Disconnected nodes are included because they may have a write-ahead log.
  public List<NodeSnapshot> holders() {
    return snapshot.environment().bug() == InjectedBug.NONE ? known() : List.of();
  }

  /// Whether all operations originated at local nodes. This can be false even if the cluster has
  /// never seen an external node, because a fork inherits the original cluster's operations.
  public boolean isAllLocal() {
    var ours = snapshot.operations().acknowledged();
    return !snapshot.hasSeenExternal()
        && snapshot.nodes().values().stream()
            .limit(1)
            .map(node -> node.state().history())
            .allMatch(state ->
                IntStream.range(0, state.size())
                    .mapToObj(state::actorAt)
                    .allMatch(actor ->
                        ours.containsKey(actor) || snapshot.nodes().containsKey(actor.name())));
  }

  PnCounter mergedState() {
    return PnOperations.join(holders());
  }

  /// Returns the links from an external node to the running local nodes, in name order.
  public List<LinkSnapshot> linksFrom(NodeSnapshot external) {
    return snapshot.running().stream()
        .flatMap(own -> snapshot.link(new Link(external.name(), own.name())).stream())
        .toList();
  }

  private boolean isCutOff(NodeSnapshot node) {
    var links = node.isExternal() ? linksFrom(node) : List.<LinkSnapshot>of();
    return !links.isEmpty() && links.stream().noneMatch(LinkSnapshot::isPassable);
  }

  /// Whether an external node is silent or has no open link to a running local node.
  public boolean isUnreachable(NodeSnapshot node) {
    return node.isSilent() || isCutOff(node);
  }

  /// Whether external nodes might relay updates across a partition. This is the case if one side
  /// can send to an external node and another side can receive from an external node.
  public boolean mayBridge() {
    if (snapshot.groups().size() < 2) {
      return false;
    }
    var receivers = receivingSides();
    return sidesWithOpenLink(Link::new).stream()
        .anyMatch(sender -> receivers.stream().anyMatch(side -> side.index() != sender.index()));
  }

  /// Returns the partition sides that have an open link from a live external node.
  public List<Group> receivingSides() {
    return sidesWithOpenLink((local, external) -> new Link(external, local));
  }

  private List<Group> sidesWithOpenLink(BiFunction<String, String, Link> link) {
    var live = known().stream().filter(node -> !node.isSilent() && !snapshot.isGone(node)).toList();
    Predicate<String> isLinked =
        local -> live.stream().anyMatch(external -> isOpen(link.apply(local, external.name())));
    return snapshot.groups().stream()
        .filter(side -> side.members().stream().anyMatch(isLinked))
        .toList();
  }

  /// Assigns external nodes to partition sides. An external node joins a side if it has a two-way
  /// link to that side and no open link to any other side.
  public List<Group> addToGroups(List<Group> groups) {
    if (groups.size() < 2) {
      return groups;
    }
    var externals =
        snapshot.nodes().values().stream()
            .filter(node -> node.isExternal() && !snapshot.isGone(node))
            .toList();
    var all = new ArrayList<>(groups);
    for (var external : externals) {
      var linked = groups.stream().filter(group -> openDirections(external, group) > 0).toList();
      if (linked.size() == 1 && openDirections(external, linked.getFirst()) == 2) {
        var place = groups.indexOf(linked.getFirst());
        all.set(place, all.get(place).with(external.name()));
      }
    }
    return List.copyOf(all);
  }

  /// Returns 2 if the node has a two-way link to the group, 1 if it has only one-way links, and 0
  /// if it has no open link.
  private long openDirections(NodeSnapshot external, Group group) {
    return group.members().stream()
        .map(own -> new Link(own, external.name()))
        .mapToLong(link -> Stream.of(link, link.reversed()).filter(this::isOpen).count())
        .max()
        .orElse(0);
  }

  private boolean isOpen(Link link) {
    return snapshot.link(link).filter(LinkSnapshot::isPassable).isPresent();
  }
}
