package hearsay.ui.graph.link;

import hearsay.journal.event.Link;
import hearsay.journal.snapshot.Group;
import hearsay.ui.graph.geometry.Point;
import hearsay.ui.graph.geometry.Segment;
import hearsay.ui.graph.model.CardPlan;
import java.util.ArrayList;
import java.util.Comparator;
import java.util.DoubleSummaryStatistics;
import java.util.HashMap;
import java.util.HashSet;
import java.util.List;
import java.util.Set;
import java.util.stream.IntStream;
import org.jspecify.annotations.Nullable;

/// The placement of barriers between partition sides. A [Wall] is drawn only where a straight line
/// separates two sides completely, so that it never appears to divide connected nodes.
///
/// @param walled the cut links that the walls replace
record Walls(List<Wall> walls, Set<Link> walled) {
  /// The number of wall orientations to try.
  private static final int DIRECTIONS = 36;

  /// The minimum and maximum distance from a wall's centre to its ends, in pixels.
  private static final double SHORTEST = 40;

  private static final double LONGEST = 150;

  /// A unit vector that defines a rotated coordinate system.
  private record Axis(double x, double y) {
    double along(Point at) {
      return at.x() * x + at.y() * y;
    }

    double across(Point at) {
      return at.y() * x - at.x() * y;
    }

    Point at(double ahead, double aside) {
      return new Point(ahead * x - aside * y, ahead * y + aside * x);
    }

    DoubleSummaryStatistics along(List<Point> centers) {
      return centers.stream().mapToDouble(this::along).summaryStatistics();
    }

    DoubleSummaryStatistics across(List<Point> centers) {
      return centers.stream().mapToDouble(this::across).summaryStatistics();
    }

    /// The distance between two point sets along this axis; negative if they overlap.
    double gap(List<Point> near, List<Point> far) {
      return along(far).getMin() - along(near).getMax();
    }
  }

  static Walls of(List<LinkLine> lines, List<Group> groups, CardPlan plan) {
    var groupOf = new HashMap<String, Group>();
    groups.forEach(group -> group.members().forEach(node -> groupOf.put(node, group)));
    // Keyed by index, because hashing a group takes time linear in its size.
    var cuts = new HashMap<List<Integer>, List<LinkLine>>();
    var ungrouped = new ArrayList<Link>();
    for (var line : lines.stream().filter(LinkLine::isCut).toList()) {
      var from = groupOf.get(line.pair().from());
      var to = groupOf.get(line.pair().to());
      if (from == null || to == null) {
        ungrouped.add(line.pair());
      } else if (from.index() != to.index()) {
        var key = List.of(Math.min(from.index(), to.index()), Math.max(from.index(), to.index()));
        cuts.computeIfAbsent(key, any -> new ArrayList<>()).add(line);
      }
    }
    var found = new Walls(new ArrayList<>(), new HashSet<>());
    for (var between : cuts.values()) {
      var pair = between.getFirst().pair();
      var one = groupOf.get(pair.from());
      var other = groupOf.get(pair.to());
      if (between.size() > LinkFrame.MAX_CUTS && one != null && other != null) {
        found.add(one, other, between, groups, plan);
      }
    }
    if (found.walls.isEmpty()) {
      found.walled.clear(); // hide cuts only if a wall replaces them
    } else {
      found.walled.addAll(ungrouped); // the wall also replaces cuts to crashed nodes
    }
    return found;
  }

  private void add(Group one, Group other, List<LinkLine> cuts, List<Group> groups, CardPlan plan) {
    var near = centers(one, plan);
    var far = centers(other, plan);
    var axis =
        IntStream.range(0, DIRECTIONS)
            .mapToDouble(turn -> 2 * Math.PI * turn / DIRECTIONS)
            .mapToObj(angle -> new Axis(Math.cos(angle), Math.sin(angle)))
            .max(Comparator.comparingDouble(each -> each.gap(near, far)))
            .orElseThrow();
    if (axis.gap(near, far) <= 0) {
      return;
    }
    var from = axis.along(near).getMax();
    var to = axis.along(far).getMin();
    var ahead = (from + to) / 2;
    var smaller = axis.across(near.size() < far.size() ? near : far);
    var aside = (smaller.getMin() + smaller.getMax()) / 2;
    var half = Math.clamp((smaller.getMax() - smaller.getMin()) / 2, SHORTEST, LONGEST);
    var all = groups.stream().map(group -> centers(group, plan)).toList();
    var isAmidOthers =
        all.stream()
            .flatMap(List::stream)
            .filter(at -> Math.abs(axis.across(at) - aside) < half + plan.metrics().height())
            .anyMatch(at -> axis.along(at) > from && axis.along(at) < to);
    var splitsOthers =
        all.stream().map(axis::along).anyMatch(it -> it.getMin() < ahead && it.getMax() > ahead);
    var open = open(cuts, one, new Segment(axis.at(from, aside), axis.at(to, aside)));
    var fits = !isAmidOthers && !splitsOthers;
    if (fits) {
      var line = new Segment(axis.at(ahead, aside - half), axis.at(ahead, aside + half));
      walls.add(new Wall(line, cuts.size(), open));
    }
    // The walls of a third side in between can replace these cuts, unless they are one-way.
    if (fits || (isAmidOthers && open == null)) {
      cuts.forEach(line -> walled.add(line.pair()));
    }
  }

  private static List<Point> centers(Group group, CardPlan plan) {
    return plan.boxes().entrySet().stream()
        .filter(placed -> group.members().contains(placed.getKey()))
        .map(placed -> placed.getValue().center())
        .toList();
  }

  private static @Nullable Segment open(List<LinkLine> cuts, Group near, Segment across) {
    return cuts.stream()
        .filter(LinkLine::isOneWay)
        .findFirst()
        .map(line -> line.forward() == LinkState.SEVERED ? line.pair().to() : line.pair().from())
        .map(sender -> near.members().contains(sender) ? across : across.reversed())
        .orElse(null);
  }
}
