package hearsay.ui.model.narration.rounds;

import hearsay.engine.node.gossip.GossipMode;
import hearsay.engine.node.gossip.GossipStyle;
import hearsay.journal.snapshot.ClusterSnapshot;
import hearsay.journal.snapshot.GossipRounds;
import hearsay.journal.snapshot.NodeSnapshot;
import java.util.stream.Collectors;

/// Something that a round of gossip teaches.
public enum Principle {
  PUSH,
  PUSH_UNTIL_STOPPED,
  PULL,
  PUSH_PULL,
  /// A round multiplies the up-to-date nodes by at most the fan-out plus one.
  PUSH_GROWS,
  /// Nodes that are behind push an earlier update.
  PUSH_OLD_STATES,
  PUSH_ENDS_SLOWLY,
  PULL_ENDS_QUICKLY,
  /// Nodes that are behind have updates to give each other.
  CONCURRENT,
  LOSS,
  PULL_LOSS,
  /// Calls also go to nodes that are down or cut off.
  BLIND_CALLS;

  /// Returns the definition of a mode that works in rounds.
  static Principle of(GossipMode mode) {
    return switch (mode.style()) {
      case PUSH -> mode.stops() ? PUSH_UNTIL_STOPPED : PUSH;
      case PULL -> PULL;
      case PUSH_PULL -> PUSH_PULL;
      case TREE -> throw new IllegalArgumentException("the tree has no rounds");
    };
  }

  /// Returns what best explains the rounds at this moment, if nodes never stop. It ignores the luck
  /// of single calls, so that the sentence stays long enough to be read.
  static Principle at(ClusterSnapshot now) {
    var style = now.rounds().mode().style();
    if (now.rounds().shownRound() == 0) {
      return of(now.rounds().mode());
    }
    if (!now.down().isEmpty()) {
      return BLIND_CALLS;
    }
    // A large mesh has thousands of links, so they are visited at most once.
    boolean hasLoss = false;
    for (var link : now.links().values()) {
      if (!link.isPassable()) {
        return BLIND_CALLS;
      }
      hasLoss |= link.faults().loss() > 0;
    }
    if (hasLoss) {
      return style == GossipStyle.PULL ? PULL_LOSS : LOSS;
    }
    return withoutFaults(style, now);
  }

  private static Principle withoutFaults(GossipStyle style, ClusterSnapshot now) {
    var running = now.running();
    var upToDate =
        GossipRounds.upToDate(running).stream().map(NodeSnapshot::name).collect(Collectors.toSet());
    var behind = running.stream().filter(it -> !upToDate.contains(it.name())).toList();
    if (!behind.isEmpty() && GossipRounds.upToDate(behind).isEmpty()) {
      return CONCURRENT;
    }
    boolean isLate = upToDate.size() > behind.size();
    if (style != GossipStyle.PUSH) {
      boolean isMesh = now.links().size() == running.size() * (running.size() - 1);
      return style == GossipStyle.PULL && isLate && isMesh
          ? PULL_ENDS_QUICKLY
          : of(now.rounds().mode());
    } else if (isLate) {
      return PUSH_ENDS_SLOWLY;
    }
    return behind.stream().anyMatch(now.rounds()::isSpreading) ? PUSH_OLD_STATES : PUSH_GROWS;
  }
}
