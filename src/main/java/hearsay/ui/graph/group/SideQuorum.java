package hearsay.ui.graph.group;

import hearsay.base.text.Texts;
import hearsay.journal.event.Link;
import hearsay.journal.sides.Group;
import hearsay.journal.snapshot.ClusterSnapshot;
import java.util.Collections;
import java.util.HashMap;
import java.util.List;
import java.util.Locale;
import java.util.Map;
import java.util.stream.Collectors;

/// The requests that the nodes on one side of a partition can complete under the current W and R.
/// Requests are not relayed, so each node counts only itself and its direct neighbours.
public enum SideQuorum {
  /// Every node reaches both W and R replicas.
  ALL,
  /// Only the better connected nodes reach both.
  SOME,
  WRITES_ONLY,
  READS_ONLY,
  NONE;

  private static final Texts TEXTS = Texts.of(SideQuorum.class);

  /// Judges each side, by its index. Empty if there is no partition or no request needs a quorum.
  public static Map<Integer, SideQuorum> ofSides(ClusterSnapshot now) {
    if (now.consistency().isEventual() || now.groups().size() < 2) {
      return Map.of();
    }
    var neighbours =
        now.answeringLinks(now.nodes().keySet())
            .collect(Collectors.groupingBy(Link::from, Collectors.counting()));
    var w = now.consistency().writeQuorum(now.replicaCount());
    var r = now.consistency().readQuorum(now.replicaCount());
    var sides = new HashMap<Integer, SideQuorum>();
    for (var side : now.groups()) {
      var reach =
          side.members().stream()
              .mapToLong(node -> 1 + neighbours.getOrDefault(node, 0L))
              .summaryStatistics();
      sides.put(side.index(), of(reach.getMin(), reach.getMax(), w, r));
    }
    return Collections.unmodifiableMap(sides);
  }

  private static SideQuorum of(long leastReach, long mostReach, int w, int r) {
    if (mostReach >= Math.max(w, r)) {
      return leastReach >= Math.max(w, r) ? ALL : SOME;
    }
    return mostReach >= w ? WRITES_ONLY : mostReach >= r ? READS_ONLY : NONE;
  }

  /// Returns the titles "2 of 5: cannot confirm" and, for when space is short, "cannot confirm".
  /// External nodes are not counted, because they are not replicas.
  public List<String> titles(ClusterSnapshot now, Group side) {
    var size =
        side.members().stream()
            .filter(name -> now.node(name).filter(node -> !node.isExternal()).isPresent())
            .count();
    var verdict =
        this == NONE && hasRead(now, side)
            ? TEXTS.get("side.quorum.no_new_read")
            : TEXTS.get("side.quorum." + name().toLowerCase(Locale.ROOT));
    return List.of(TEXTS.get("side.quorum", size, now.replicaCount(), verdict), verdict);
  }

  /// A read counts the answers that it got before the links changed, so it can still succeed.
  private static boolean hasRead(ClusterSnapshot now, Group side) {
    return side.members().stream()
        .flatMap(node -> now.requests().latest(node).stream())
        .anyMatch(it -> it.value().isPresent());
  }
}
