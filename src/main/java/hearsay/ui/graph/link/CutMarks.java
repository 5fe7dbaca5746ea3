package hearsay.ui.graph.link;

import hearsay.journal.event.Link;
import hearsay.ui.graph.geometry.Box;
import hearsay.ui.graph.geometry.Route;
import hearsay.ui.graph.model.CardMetrics;
import hearsay.ui.graph.model.CardPlan;
import hearsay.ui.graph.model.CardSize;
import java.util.ArrayList;
import java.util.Collections;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Set;

/// The placement of the round marks on links that are cut in both directions. A mark stands near
/// the middle of its link, clear of cards, other marks and, if possible, other links and the labels
/// of requests.
final class CutMarks {
  /// The diameter of a mark beside cards: in em, and at least in pixels.
  private static final double DIAMETER_EMS = 1.4;

  private static final double MIN_DIAMETER = 28;

  /// The larger sizes that a mark takes where it has room, as multiples of that diameter.
  private static final List<Double> ENLARGEMENTS = List.of(1.9, 1.6, 1.3);

  /// The diameter of a mark as a fraction of a tiny card's, and the least that shows a cross, in
  /// pixels.
  private static final double TINY_FRACTION = 0.5;

  private static final double TINY_DIAMETER = 10;

  /// The number of equal parts into which the candidate positions divide a link.
  private static final int STEPS = 30;

  /// The cost of being covered entirely, where lying on another link costs 1.
  private static final double COVERED = 100;

  /// The cost below which other links pass an enlarged mark at a visible distance.
  private static final double FREE = 0.12;

  private record Place(Box mark, double cost) {
    /// Whether the mark covers nothing, and its link shows on both sides.
    boolean isRoomy(Route link, List<Box> labels) {
      var at = mark.center();
      return cost < FREE
          && mark.overlapArea(labels) == 0
          && Math.min(at.distance(link.start()), at.distance(link.end())) >= mark.width();
    }
  }

  private CutMarks() {}

  /// Returns the bounds of the marks on the `lines` that cross no `gap`; none if too many are cut.
  static Map<Link, Box> of(List<LinkLine> lines, Set<Link> gap, CardPlan plan, boolean isThinned) {
    var cuts = lines.stream().filter(line -> line.isCut() && !gap.contains(line.pair())).toList();
    if (cuts.isEmpty() || cuts.size() > LinkFrame.MAX_DETAILED_CUTS) {
      return Map.of();
    }
    var taken = new ArrayList<>(plan.boxes().values());
    taken.addAll(plan.badges());
    var labels = plan.requestLabels();
    var marks = new HashMap<Link, Box>();
    for (var cut : cuts) {
      if (cut.isSevered() && cut.route().length() > 0) {
        var size =
            Math.max(TINY_DIAMETER, Math.min(diameter(plan.metrics()), cut.route().length()));
        var others = isThinned ? List.<LinkLine>of() : lines;
        var mark =
            ENLARGEMENTS.stream()
                .filter(_ -> !isThinned)
                .map(factor -> place(cut, size, factor, taken, labels, others))
                .filter(place -> place.isRoomy(cut.route(), labels))
                .findFirst()
                .orElseGet(() -> place(cut, size, 1, taken, labels, others))
                .mark();
        marks.put(cut.pair(), mark);
        taken.add(mark);
      }
    }
    return Collections.unmodifiableMap(marks);
  }

  private static double diameter(CardMetrics metrics) {
    return metrics.size() == CardSize.TINY
        ? Math.min(MIN_DIAMETER, TINY_FRACTION * metrics.width())
        : Math.max(MIN_DIAMETER, DIAMETER_EMS * metrics.em());
  }

  private static Place place(
      LinkLine cut,
      double usual,
      double factor,
      List<Box> taken,
      List<Box> labels,
      List<LinkLine> lines) {
    var size = factor * usual;
    var best = Box.around(cut.route().at(0.5), size, size);
    var least = Double.MAX_VALUE;
    for (var step = 1; step < STEPS && least > 0; step++) {
      var fromMiddle = (step % 2 == 0 ? step : 1 - step) / (2.0 * STEPS);
      var at = cut.route().at(0.5 + fromMiddle);
      var mark = Box.around(at, size, size);
      var cost = (COVERED * mark.overlapArea(taken) + mark.overlapArea(labels)) / (size * size);
      for (var other : lines) {
        if (cost < least && !other.pair().equals(cut.pair())) {
          cost += Math.max(0, 1 - other.route().distance(at) / ((size + usual) / 2));
        }
      }
      if (cost < least) {
        best = mark;
        least = cost;
      }
    }
    return new Place(best, least);
  }
}
