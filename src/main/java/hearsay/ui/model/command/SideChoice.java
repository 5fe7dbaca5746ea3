package hearsay.ui.model.command;

import hearsay.cluster.link.Partitions;
import hearsay.journal.event.Link;
import hearsay.journal.event.NodeNames;
import hearsay.journal.snapshot.ClusterSnapshot;
import java.util.BitSet;
import java.util.List;
import java.util.Set;
import java.util.stream.Collectors;

/// The nodes that the user picks as one side of a partition. They are numbered from 0, in the order
/// of their IDs. Application thread only.
public final class SideChoice {
  /// What splitting off the picked nodes would do.
  public enum Outcome {
    /// No link leads from a picked node to another node.
    NOTHING,
    ONE_SIDE,
    /// The topology does not connect the picked nodes without the others.
    SEVERAL_SIDES
  }

  private final ClusterSnapshot snapshot;
  private final List<String> nodes;
  private final List<Link> links;
  private final BitSet picked = new BitSet();

  /// The node that was toggled last, at which a range begins; -1 before the first.
  private int anchor = -1;

  /// The picks after the last toggle, so that a range can shrink again.
  private BitSet beforeRange = new BitSet();

  SideChoice(ClusterSnapshot snapshot) {
    this.snapshot = snapshot;
    nodes = NodeNames.sorted(snapshot.nodes().keySet());
    links = List.copyOf(snapshot.links().keySet());
  }

  /// Returns what the window calls each node.
  public List<String> titles() {
    return nodes.stream().map(node -> snapshot.names().name(snapshot.displayName(node))).toList();
  }

  public boolean isPicked(int node) {
    return picked.get(node);
  }

  public void toggle(int node) {
    picked.flip(node);
    anchor = node;
    beforeRange = (BitSet) picked.clone();
  }

  /// Picks every node from the one that was toggled last to this one, or unpicks them if that one
  /// was unpicked. This replaces the previous range from that node.
  public void extendTo(int node) {
    if (anchor < 0) {
      toggle(node);
    } else {
      picked.clear();
      picked.or(beforeRange);
      picked.set(Math.min(anchor, node), Math.max(anchor, node) + 1, picked.get(anchor));
    }
  }

  /// Returns the IDs of the picked nodes.
  public Set<String> side() {
    return picked.stream().mapToObj(nodes::get).collect(Collectors.toUnmodifiableSet());
  }

  public Partitions.Cut cut() {
    return Partitions.apart(side(), links);
  }

  public Outcome outcome() {
    if (cut().links().isEmpty()) {
      return Outcome.NOTHING;
    }
    return Partitions.areConnected(side(), links, _ -> true)
        ? Outcome.ONE_SIDE
        : Outcome.SEVERAL_SIDES;
  }
}
