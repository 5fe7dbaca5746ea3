package hearsay.ui.model.race;

import hearsay.engine.node.gossip.GossipMode;
import hearsay.engine.node.gossip.GossipStyle;
import hearsay.journal.snapshot.ClusterSnapshot;
import hearsay.journal.snapshot.SpreadCurve.Point;
import hearsay.journal.verdict.Settling;
import hearsay.ui.model.gossip.ShownCurve;
import java.util.Optional;

/// How the latest update has spread in one cluster whose gossip is over.
public record Finish(ShownCurve curve, String topology) {
  /// Returns nothing before the first update, and while the gossip goes on.
  static Optional<Finish> of(ClusterSnapshot now) {
    return now.rounds()
        .curve()
        .filter(_ -> Settling.isGossipOver(now))
        .map(it -> new Finish(ShownCurve.of(it, now.rounds().mode()), now.topology()));
  }

  /// The gossip of the last round.
  public GossipMode mode() {
    return curve.modes().getLast();
  }

  GossipStyle style() {
    return mode().style();
  }

  Point last() {
    return curve.points().getLast();
  }

  boolean hasReachedAll() {
    return last().informed() == last().running();
  }

  /// Counts the rounds until the last node heard. Nodes that stop may push for some more.
  int rounds() {
    return roundOf(last().informed());
  }

  /// Returns the first round after which at least half of the nodes were up to date.
  int roundOfHalf() {
    return roundOf(Math.ceilDiv(last().running(), 2));
  }

  private int roundOf(int informed) {
    return (int) curve.points().stream().takeWhile(it -> it.informed() < informed).count();
  }

  int messages() {
    return last().messages();
  }

  /// Whether nodes that lacked this update pushed from the first round on.
  boolean pushesOtherUpdates() {
    var points = curve.points();
    return style() == GossipStyle.PUSH
        && curve.rounds() > 0
        && points.get(1).calls() > points.getFirst().informed() * mode().fanout();
  }
}
