package hearsay.teach.lesson.expression;

import hearsay.engine.node.gossip.GossipStyle;
import hearsay.journal.snapshot.ClusterSnapshot;
import hearsay.journal.snapshot.GossipRounds;
import hearsay.journal.snapshot.SpreadCurve;

/// The implementations of the [ClusterFunction]s that examine gossip in rounds.
final class RoundQueries {
  private RoundQueries() {}

  /// Counts the up-to-date nodes. Like [#rounds] and [#messages], it ignores a round until that has
  /// ended, so that the three describe the same moment.
  static Value informed(ClusterSnapshot cluster) {
    var rounds = cluster.rounds();
    return ClusterQueries.count(
        rounds
            .curve()
            .filter(_ -> rounds.isOpen())
            .map(curve -> curve.last().informed())
            .orElseGet(() -> GossipRounds.upToDate(cluster.running()).size()));
  }

  static Value rounds(ClusterSnapshot cluster) {
    return ClusterQueries.count(cluster.rounds().curve().map(SpreadCurve::rounds).orElse(0));
  }

  static Value messages(ClusterSnapshot cluster) {
    return ClusterQueries.count(cluster.rounds().curve().map(it -> it.last().messages()).orElse(0));
  }

  static Value spreading(ClusterSnapshot cluster) {
    return ClusterQueries.count(
        cluster.running().stream().filter(cluster.rounds()::isSpreading).count());
  }

  static Value pulling(ClusterSnapshot cluster) {
    var style = cluster.rounds().mode().style();
    return new Value.Bool(style == GossipStyle.PULL || style == GossipStyle.PUSH_PULL);
  }
}
