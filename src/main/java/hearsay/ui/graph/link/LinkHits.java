package hearsay.ui.graph.link;

import hearsay.journal.event.Link;
import hearsay.ui.graph.geometry.Box;
import hearsay.ui.graph.geometry.Point;
import hearsay.ui.graph.geometry.Segment;
import hearsay.ui.graph.model.CardPlan;
import hearsay.ui.graph.model.CollapsedNodes;
import hearsay.ui.graph.model.LinkWeight;
import hearsay.ui.model.narration.FirstHints;
import java.util.Comparator;
import java.util.HashSet;
import java.util.List;
import java.util.Optional;
import java.util.Set;
import java.util.stream.Collectors;
import java.util.stream.Stream;
import org.jspecify.annotations.Nullable;

/// Hit testing for links that the user clicks or drags across. When external nodes share one card,
/// the lines to that card are ignored, because each of them represents many links.
public final class LinkHits {
  /// The hit distance on either side of a link, in pixels.
  static final double HIT_DISTANCE = 12;

  /// The distance from the pointer within which hidden cuts appear, in pixels.
  private static final double REVEAL_DISTANCE = 48;

  private static final int MAX_REVEALED = 6;

  private static final double LONG_STROKE_CARDS = 1.5;
  private static final double BEYOND_GRAPH_PIXELS = 1e6;

  private LinkHits() {}

  /// The link whose cut mark is at a point. Otherwise the nearest drawn link within `HIT_DISTANCE`,
  /// preferring those that are not faint. A hidden cut counts, as it appears near the pointer.
  public static Optional<LinkLine> at(LinkFrame frame, Point point) {
    // Of overlapping marks, the last is on top.
    return links(frame)
        .filter(line -> isOnMark(frame.marks().get(line.pair()), point))
        .reduce((_, later) -> later)
        .or(() -> nearest(frame, point));
  }

  /// The hidden cuts that appear while the pointer is at a point, the nearest first.
  public static List<LinkLine> revealed(LinkFrame frame, Point point) {
    return links(frame)
        .filter(line -> line.isHidden() && line.route().distance(point) <= REVEAL_DISTANCE)
        .sorted(Comparator.comparingDouble(line -> line.route().distance(point)))
        .limit(MAX_REVEALED)
        .toList();
  }

  private static boolean isOnMark(@Nullable Box mark, Point point) {
    return mark != null && mark.center().distance(point) <= mark.width() / 2;
  }

  private static Optional<LinkLine> nearest(LinkFrame frame, Point point) {
    return links(frame)
        .filter(line -> line.route().length() > 0 && line.route().distance(point) <= HIT_DISTANCE)
        .min(
            Comparator.comparing((LinkLine line) -> line.weight() == LinkWeight.FAINT)
                .thenComparingDouble(line -> line.route().distance(point)));
  }

  private static Stream<LinkLine> links(LinkFrame frame) {
    return frame.lines().stream()
        .filter(line -> !line.pair().from().equals(CollapsedNodes.NAME))
        .filter(line -> !line.pair().to().equals(CollapsedNodes.NAME));
  }

  /// Returns the links that the drag line `knife` crosses and that are not fully cut yet. Hidden
  /// links are included, since updates would otherwise cross the intended partition. A straight
  /// link is tested between the centres of its cards, including the parts that cards cover. A long
  /// drag is extended by half a card height at both ends, provided that extending it further would
  /// cross no more links. In a crowd, where nobody sees which links are left, a drag that crosses
  /// most of the links between its two sides cuts them all.
  public static Set<Link> crossed(LinkFrame frame, CardPlan plan, Segment knife) {
    if (FirstHints.isCrowd(plan.boxes().size()) && knife.length() > 0) {
      var between = between(frame, plan, knife.extended(BEYOND_GRAPH_PIXELS));
      if (2 * between.stream().filter(it -> crosses(knife, it, plan)).count() > between.size()) {
        return between;
      }
    }
    var cardHeight = plan.metrics().height();
    if (knife.length() >= LONG_STROKE_CARDS * cardHeight) {
      var nearby = intersected(frame, plan, knife.extended(cardHeight / 2));
      if (nearby.equals(intersected(frame, plan, knife.extended(BEYOND_GRAPH_PIXELS)))) {
        return nearby;
      }
    }
    return intersected(frame, plan, knife);
  }

  /// The uncut links whose cards have their centres on different sides of a line.
  private static Set<Link> between(LinkFrame frame, CardPlan plan, Segment line) {
    var drawn = links(frame).filter(it -> !it.isSevered()).map(LinkLine::pair);
    return Stream.concat(drawn, frame.hidden())
        .filter(pair -> crosses(line, pair, plan))
        .collect(Collectors.toCollection(HashSet::new));
  }

  private static Set<Link> intersected(LinkFrame frame, CardPlan plan, Segment knife) {
    var drawn =
        links(frame)
            .filter(line -> !line.isSevered() && crosses(knife, line, plan))
            .map(LinkLine::pair);
    var idle = frame.hidden().filter(pair -> crosses(knife, pair, plan));
    return Stream.concat(drawn, idle).collect(Collectors.toCollection(HashSet::new));
  }

  private static boolean crosses(Segment knife, LinkLine line, CardPlan plan) {
    return line.route().crosses(knife)
        || (line.route().isStraight() && crosses(knife, line.pair(), plan));
  }

  private static boolean crosses(Segment knife, Link pair, CardPlan plan) {
    var from = plan.boxes().get(pair.from());
    var to = plan.boxes().get(pair.to());
    return from != null
        && to != null
        && !pair.from().equals(CollapsedNodes.NAME)
        && !pair.to().equals(CollapsedNodes.NAME)
        && knife.crosses(new Segment(from.center(), to.center()));
  }
}
