package hearsay.journal.snapshot;

import static hearsay.base.contract.Contract.require;

import hearsay.engine.node.gossip.GossipMode;
import java.util.List;
import org.pcollections.PVector;

/// How many nodes were [up to date][GossipRounds#upToDate] at an update, and after each round until
/// the next update.
///
/// @param position where in the journal the curve begins, which identifies it
/// @param points at least one. After [#MAX_POINTS], a new curve begins.
public record SpreadCurve(long position, PVector<Point> points) {
  public static final int MAX_POINTS = 10_000;

  /// The end of a round or, for the first point, the moment of the update. The last three counts
  /// are totals since the update.
  ///
  /// @param mode the gossip of this round
  /// @param messages all calls and replies, including lost ones
  public record Point(
      GossipMode mode, int informed, int running, int calls, int usefulCalls, int messages) {}

  public SpreadCurve {
    require(!points.isEmpty(), "a curve must have a point");
  }

  /// Counts the rounds that have ended since the update.
  public int rounds() {
    return points.size() - 1;
  }

  public Point last() {
    return points.getLast();
  }

  /// Returns the last round after which more nodes were up to date than before; 0 if there is none.
  public int lastUsefulRound() {
    int round = rounds();
    while (round > 0 && points.get(round).informed() <= points.get(round - 1).informed()) {
      round--;
    }
    return round;
  }

  public List<Integer> informed() {
    return points.stream().map(Point::informed).toList();
  }
}
