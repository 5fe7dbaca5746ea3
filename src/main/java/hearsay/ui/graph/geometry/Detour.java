package hearsay.ui.graph.geometry;

import java.util.ArrayList;
import java.util.Collection;
import java.util.Comparator;
import java.util.HashSet;
import java.util.LinkedHashSet;
import java.util.List;
import java.util.PriorityQueue;
import java.util.Set;
import java.util.stream.Stream;
import org.jspecify.annotations.Nullable;

/// A router that bends lines around cards. A line that passed behind a card would seem to end
/// there. It uses A* on the visibility graph of the cards' corners (Lozano-Pérez and Wesley, 1979),
/// with several lanes around each corner, so that a line can keep apart from the earlier ones.
public final class Detour {
  /// With more than this many cards, lines are drawn straight instead of being routed around cards.
  public static final int MAX_CARDS = 14;

  /// The least distance between a line and a card that it passes, in pixels.
  private static final double CLEARANCE = 4;

  /// The distances of the lanes from their card, as multiples of `spacing`.
  private static final List<Double> LANES = List.of(0.5, 1.2, 2.0, 2.8);

  // What a pixel of a line costs in addition to its length.
  private static final double NEAR_CARD = 4;
  private static final double BESIDE_LINE = 2.5;
  private static final double IN_RESERVED = 3;

  /// What a bend costs, in pixels, and what a right angle costs in addition.
  private static final double BEND = 16;

  private static final double RIGHT_ANGLE = 200;

  /// What it costs to bend where an earlier line does, in pixels.
  private static final double SHARED_BEND = 400;

  /// Lines that cross at 20° are close for this multiple of the distance that counts as close.
  private static final double CROSSING = 5.5;

  private final List<Box> cards;
  private final List<Box> reserved;

  /// The distance that a line should keep from cards, in pixels.
  private final double spacing;

  private final List<Corner> corners = new ArrayList<>();
  private final List<Segment> lines = new ArrayList<>();
  private final Set<Point> taken = new HashSet<>();

  /// A place for a bend.
  ///
  /// @param slope the sign of the slope of the card's diagonal that points here
  private record Corner(Point at, int slope) {
    /// A shortest path only touches a corner, and never heads for the card behind it.
    boolean isTouchedFrom(Point other) {
      return slope * (other.x() - at.x()) * (other.y() - at.y()) <= 0;
    }
  }

  /// A path of the search. Until it `isPriced`, its last leg counts only with its length.
  private record Step(
      @Nullable Step before, Corner end, double cost, double estimate, boolean isPriced) {}

  /// @param area where lines may bend
  /// @param reserved what bent lines should avoid if they can
  public Detour(Collection<Box> cards, Box area, Collection<Box> reserved) {
    this.cards = cards.size() > MAX_CARDS ? List.of() : List.copyOf(cards);
    this.reserved = List.copyOf(reserved);
    var height = this.cards.stream().mapToDouble(Box::height).max().orElse(0);
    spacing = Math.clamp(0.16 * height, 3 * CLEARANCE, 24);
    for (var card : this.cards) {
      for (var lane : LANES) {
        var points = card.grown(lane * spacing).corners();
        for (var i = 0; i < points.size(); i++) {
          if (area.contains(points.get(i))) {
            corners.add(new Corner(points.get(i), i % 2 == 0 ? 1 : -1));
          }
        }
      }
    }
    corners.removeIf(
        it -> this.cards.stream().anyMatch(card -> card.grown(CLEARANCE).contains(it.at())));
  }

  /// Whether the straight line between two cards would touch a third.
  public boolean isBlocked(Box from, Box to) {
    var straight = Segment.between(from, to);
    return cards.stream()
        .anyMatch(card -> !card.equals(from) && !card.equals(to) && touches(straight, card));
  }

  private static boolean touches(Segment leg, Box card) {
    return leg.crosses(card.grown(CLEARANCE));
  }

  /// Returns the line between two cards, which later lines avoid. It is straight if nothing blocks
  /// it, or if there is no way around. A box without a size stands for a point.
  public Route add(Box from, Box to) {
    var bends = isBlocked(from, to) ? search(from, to) : List.<Point>of();
    var route = Route.between(from, bends, to);
    lines.addAll(route.legs());
    taken.addAll(bends);
    return Rounding.of(
        route, cards.stream().filter(it -> !it.equals(from) && !it.equals(to)).toList(), spacing);
  }

  private List<Point> search(Box from, Box to) {
    var goal = new Corner(to.center(), 0);
    var unreached = new LinkedHashSet<>(corners);
    unreached.add(goal);
    var steps = new PriorityQueue<Step>(Comparator.comparingDouble(Step::estimate));
    extend(new Step(null, new Corner(from.center(), 0), 0, 0, true), unreached, goal, steps);
    while (!steps.isEmpty()) {
      var step = steps.remove();
      var before = step.before();
      if (before == null || !unreached.contains(step.end())) {
        continue;
      }
      var isLast = step.end().equals(goal);
      if (!step.isPriced()) {
        var leg = new Segment(before.end().at(), step.end().at());
        var extra =
            extraCost(leg, before.before() == null ? from : null, isLast ? to : null)
                + turnCost(before, leg)
                + (taken.contains(leg.end()) ? SHARED_BEND : 0);
        if (Double.isFinite(extra)) {
          steps.add(
              new Step(before, step.end(), step.cost() + extra, step.estimate() + extra, true));
        }
      } else if (isLast) {
        return Stream.iterate(before, it -> it.before() != null, Step::before)
            .map(it -> it.end().at())
            .toList()
            .reversed();
      } else {
        unreached.remove(step.end());
        extend(step, unreached, goal, steps);
      }
    }
    return List.of();
  }

  private static void extend(
      Step step, Collection<Corner> ends, Corner goal, Collection<Step> steps) {
    var here = step.end();
    for (var next : ends) {
      if (here.isTouchedFrom(next.at()) && next.isTouchedFrom(here.at())) {
        var cost = step.cost() + BEND + here.at().distance(next.at());
        steps.add(new Step(step, next, cost, cost + next.at().distance(goal.at()), false));
      }
    }
  }

  private static double turnCost(Step step, Segment next) {
    var before = step.before();
    var turn = before == null ? 0 : new Segment(before.end().at(), next.start()).angleTo(next);
    return RIGHT_ANGLE * Math.pow(turn / (Math.PI / 2), 2);
  }

  /// What a leg costs beyond its length; infinite if it touches a card other than the one that it
  /// `leaves` or `enters`.
  private double extraCost(Segment leg, @Nullable Box leaves, @Nullable Box enters) {
    var cost = 0.0;
    for (var card : cards) {
      if (!card.equals(leaves) && !card.equals(enters)) {
        if (touches(leg, card)) {
          return Double.POSITIVE_INFINITY;
        }
        cost += NEAR_CARD * leg.fractionWithin(card.grown(spacing));
      }
    }
    for (var box : reserved) {
      cost += IN_RESERVED * leg.fractionWithin(box);
    }
    var length = leg.length();
    for (var line : lines) {
      cost += BESIDE_LINE * fractionBeside(leg, length, line);
    }
    return cost * length;
  }

  /// The fraction of a leg along which a line runs too close. A clear crossing does not count.
  private double fractionBeside(Segment leg, double length, Segment line) {
    var seen = new Segment(leg.relative(line.start()), leg.relative(line.end()));
    var reach = 0.7 * spacing / length;
    var along = Math.abs(seen.end().x() - seen.start().x());
    if (2 * along < CROSSING * Math.abs(seen.end().y() - seen.start().y())) {
      return 0;
    }
    return Math.max(
        0, along * seen.fractionWithin(new Box(0, -reach, 1, 2 * reach)) - CROSSING * reach);
  }
}
