package hearsay.ui.graph.flight;

import hearsay.ui.graph.geometry.Box;
import hearsay.ui.graph.geometry.Route;
import hearsay.ui.graph.geometry.Segment;
import java.util.ArrayList;
import java.util.Collection;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.function.IntFunction;
import java.util.stream.Collectors;

/// Positions message badges so that they do not cover each other. Badges that meet move aside, and
/// a message that still has no room is drawn as a dot. The result depends only on the cluster time,
/// so history and exports match the live view.
final class BadgeLayout {
  /// The fraction of its link that a badge travels even if the cards then cover part of it.
  private static final double MIN_TRAVEL = 0.15;

  /// The space between badges, in pixels.
  private static final double GAP = 4;

  private static final int SEPARATION_PASSES = 8;

  private static final class Badge {
    private final int dot;
    private final Box preferred;
    private Box box;
    private boolean hasMoved;

    Badge(int dot, Box preferred) {
      this.dot = dot;
      this.preferred = preferred;
      this.box = preferred;
    }

    /// Moves out from under a card by the shortest way.
    void leave(Box card) {
      if (box.overlaps(card)) {
        var dx = shorter(card.x() - box.right(), card.right() - box.x());
        var dy = shorter(card.y() - box.bottom(), card.bottom() - box.y());
        var isSideways = Math.abs(dx) < Math.abs(dy);
        move(isSideways ? dx : 0, isSideways ? 0 : dy);
      }
    }

    private static double shorter(double one, double other) {
      return Math.abs(one) < Math.abs(other) ? one : other;
    }

    void move(double dx, double dy) {
      hasMoved |= dx != 0 || dy != 0;
      box = new Box(box.x() + dx, box.y() + dy, box.width(), box.height());
    }
  }

  private BadgeLayout() {}

  /// Returns the bounds of each badge by its index in `flights`.
  static Map<Integer, Box> of(
      FlightTable flights,
      IntFunction<BadgePainter> painters,
      Collection<Box> cards,
      long clusterNanos) {
    var badges = new ArrayList<Badge>();
    var dots = new ArrayList<>(flights.badgeOrder());
    dots.removeIf(dot -> flights.isGone(dot, flights.fraction(dot, clusterNanos)));
    var busy = dots.stream().map(flights::link).collect(Collectors.toSet());
    for (int dot : dots) {
      var link = flights.route(dot);
      var painter = painters.apply(dot);
      var size = painter.bounds(flights.content(dot), flights.hasNewState(dot), link.start());
      var at = along(link, size, painter.arrowLength(), flights.fraction(dot, clusterNanos));
      var centered = Box.around(link.at(at), size.width(), size.height());
      Box box =
          busy.contains(flights.link(dot).reversed())
              ? inRightLane(centered, link.heading(at))
              : centered;
      if (flights.isLeader(dot)) {
        box = besideIfLonger(box, link, cards);
      }
      // Separating a burst on one link would push its messages out of order.
      if (!coversOneOnItsLink(new Badge(dot, box), badges, flights)) {
        badges.add(new Badge(dot, box));
      }
    }
    for (var pass = 0; pass < SEPARATION_PASSES; pass++) {
      badges.forEach(badge -> badge.hasMoved = false);
      badges.forEach(badge -> cards.forEach(badge::leave));
      for (var i = 1; i < badges.size(); i++) {
        for (var earlier : badges.subList(0, i)) {
          var isPeer = flights.rank(earlier.dot) == flights.rank(badges.get(i).dot);
          separate(earlier, badges.get(i), isPeer ? 0.5 : 0);
        }
      }
      if (badges.stream().noneMatch(badge -> badge.hasMoved)) {
        break;
      }
    }
    var placed = new LinkedHashMap<Integer, Box>();
    for (var badge : badges) {
      if (flights.isLeader(badge.dot)
          || (flights.isNamed(badge.dot) && placed.isEmpty())
          || (badge.box.grown(GAP).overlaps(badge.preferred)
              && placed.values().stream().noneMatch(badge.box::overlaps))) {
        placed.put(badge.dot, badge.box);
      }
    }
    return placed;
  }

  private static boolean coversOneOnItsLink(Badge badge, List<Badge> others, FlightTable flights) {
    var link = flights.link(badge.dot);
    return others.stream()
        .anyMatch(it -> it.box.overlaps(badge.box) && flights.link(it.dot).equals(link));
  }

  /// Moves a badge that is wider than its level link to the right of the link, past the cards.
  private static Box besideIfLonger(Box badge, Route link, Collection<Box> cards) {
    var run = link.end().x() - link.start().x();
    if (badge.width() + 2 * GAP <= link.length() || Math.abs(run) < 0.7 * link.length()) {
      return badge;
    }
    var reach = Box.around(link.at(0.5), link.length() + badge.width(), badge.height());
    var ends = cards.stream().filter(reach::overlaps).toList();
    var y =
        run > 0
            ? ends.stream().mapToDouble(Box::bottom).max().orElse(badge.y()) + GAP
            : ends.stream().mapToDouble(Box::y).min().orElse(badge.bottom()) - GAP - badge.height();
    return badge.moved(0, y - badge.y());
  }

  /// Shifts a badge just far enough that badges in opposite directions pass each other.
  private static Box inRightLane(Box badge, Segment heading) {
    var dx = (heading.end().x() - heading.start().x()) / heading.length();
    var dy = (heading.end().y() - heading.start().y()) / heading.length();
    var shift = (GAP + badge.width() * Math.abs(dy) + badge.height() * Math.abs(dx)) / 2;
    return badge.moved(-shift * dy, shift * dx);
  }

  /// The position of a badge on its link. It travels along the part where neither card covers it.
  private static double along(Route link, Box size, double arrow, double fraction) {
    var first = inset(link.heading(0), size) / link.length();
    var last = 1 - (inset(link.heading(1), size) + arrow) / link.length();
    return (first + last) / 2 + Math.max(MIN_TRAVEL, last - first) * (fraction - 0.5);
  }

  /// The distance from the end of a link at which a badge is clear of the card.
  private static double inset(Segment heading, Box size) {
    var badge = Box.around(heading.start(), size.width(), size.height());
    var beyond = heading.extended(size.width() + size.height()).end();
    return badge.exitToward(beyond).distance(heading.start()) + GAP;
  }

  /// Pushes overlapping badges apart along the line between their centres, so that they slide
  /// around each other. `share` is the fraction of the distance that `one` moves.
  private static void separate(Badge one, Badge other, double share) {
    var dx = other.box.center().x() - one.box.center().x();
    var dy = other.box.center().y() - one.box.center().y();
    var clearance =
        Math.max(
            Math.abs(dx) / ((one.box.width() + other.box.width()) / 2 + GAP),
            Math.abs(dy) / ((one.box.height() + other.box.height()) / 2 + GAP));
    if (clearance > 0 && clearance < 1) {
      var push = 1 / clearance - 1;
      one.move(-share * push * dx, -share * push * dy);
      other.move((1 - share) * push * dx, (1 - share) * push * dy);
    }
  }
}
