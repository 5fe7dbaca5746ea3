package hearsay.ui.model.format;

import hearsay.base.text.Texts;
import hearsay.engine.node.quorum.ConsistencyLevel;
import hearsay.journal.event.Consistency;
import hearsay.journal.event.Link;
import hearsay.journal.event.NodeNames;
import hearsay.journal.snapshot.ClusterSnapshot;
import java.util.Optional;
import java.util.stream.Collectors;

/// The display names of consistency levels.
public final class ConsistencyText {
  private static final Texts CONSISTENCY = Texts.of(ConsistencyText.class, "consistency");

  private ConsistencyText() {}

  /// Returns "Eventual", "Majority", "Linearizable", or the quorum sizes for this many replicas.
  public static String name(Consistency consistency, int replicas) {
    if (consistency.isEventual()) {
      return CONSISTENCY.get("eventual");
    }
    if (consistency.equals(
        new Consistency(ConsistencyLevel.MAJORITY, ConsistencyLevel.LINEARIZABLE))) {
      return name(consistency.read());
    }
    return consistency.equals(Consistency.MAJORITY)
        ? CONSISTENCY.get("majority")
        : sizes(consistency, replicas);
  }

  public static String name(ConsistencyLevel level) {
    return switch (level.kind()) {
      case COUNT -> level.toString();
      case MAJORITY -> CONSISTENCY.get("majority");
      case ALL -> CONSISTENCY.get("all");
      case LINEARIZABLE -> CONSISTENCY.get("linearizable");
    };
  }

  public static String sizes(Consistency consistency, int replicas) {
    return CONSISTENCY.get(
        consistency.read().isLinearizable() ? "sizes.linearizable" : "sizes",
        consistency.writeQuorum(replicas),
        consistency.readQuorum(replicas));
  }

  /// States the most important consequence of a level that the user has just chosen.
  public static String effect(Consistency consistency, ClusterSnapshot now) {
    var replicas = now.replicaCount();
    return unreachable(consistency, now)
        .orElse(
            consistency.read().isLinearizable() && consistency.overlaps(replicas)
                ? CONSISTENCY.get("linearizable.effect")
                : overlap(consistency, replicas));
  }

  /// Appends to `change` how a new topology or node count affects the quorums, if it does.
  public static String withEffect(String change, ClusterSnapshot before, ClusterSnapshot now) {
    var sizes = sizes(now.consistency(), now.replicaCount());
    var isSame = sizes.equals(sizes(now.consistency(), before.replicaCount()));
    return unreachable(now.consistency(), now)
        .or(() -> isSame ? Optional.empty() : Optional.of(CONSISTENCY.get("resized", sizes)))
        .map(effect -> change + " · " + effect)
        .orElse(change);
  }

  /// Names the nodes that have too few neighbours for the larger quorum, even without faults.
  private static Optional<String> unreachable(Consistency consistency, ClusterSnapshot now) {
    var w = consistency.writeQuorum(now.replicaCount());
    var r = consistency.readQuorum(now.replicaCount());
    var neighbours =
        now.links().keySet().stream()
            .filter(link -> !NodeNames.isAddress(link.from()) && !NodeNames.isAddress(link.to()))
            .collect(Collectors.groupingBy(Link::from, Collectors.counting()));
    neighbours.values().removeIf(count -> count + 1 >= Math.max(w, r));
    if (neighbours.isEmpty()) {
      return Optional.empty();
    }
    var nodes = NodeNames.namesOrCount(neighbours.keySet(), CONSISTENCY.get("nodes"));
    return Optional.of(CONSISTENCY.get("unreachable", nodes, w >= r ? "W=" + w : "R=" + r));
  }

  /// States whether R + W > N, and what that means for reads.
  public static String overlap(Consistency consistency, int replicas) {
    return CONSISTENCY.get(
        consistency.overlaps(replicas) ? "overlap" : "overlap.none",
        consistency.readQuorum(replicas),
        consistency.writeQuorum(replicas),
        replicas);
  }
}
