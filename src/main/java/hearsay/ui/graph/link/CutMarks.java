package hearsay.ui.graph.link;

import hearsay.journal.event.Link;
import hearsay.ui.graph.geometry.Box;
import hearsay.ui.graph.model.CardMetrics;
import hearsay.ui.graph.model.CardPlan;
import hearsay.ui.graph.model.CardSize;
import java.util.ArrayList;
import java.util.Collections;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Set;

/// The placement of the round marks on links that are cut in both directions. All have one size. A
/// mark stands near the middle of its link, clear of cards, other marks and, if possible, other
/// links and the labels of requests.
final class CutMarks {
  /// The diameter of a mark beside cards: in em, and at least in pixels.
  private static final double DIAMETER_EMS = 1.2;

  private static final double MIN_DIAMETER = 28;

  /// The diameter of a mark as a fraction of a tiny card's, and the least that shows a cross, in
  /// pixels.
  private static final double TINY_FRACTION = 0.4;

  private static final double TINY_DIAMETER = 10;

  /// The fractions of that diameter to which all marks shrink until each fits between the cards.
  private static final List<Double> SCALES = List.of(1.0, 0.8, 0.6);

  /// How far the empty corners of a mark's bounds reach into them, in diameters.
  private static final double CORNER = 0.15;

  /// The number of equal parts into which the candidate positions divide a link.
  private static final int STEPS = 30;

  /// The cost of being covered entirely, where lying on another link costs 1.
  private static final double COVERED = 100;

  /// The distance from which another link no longer seems to have the mark, in diameters.
  private static final double CLEARANCE = 1.5;

  private CutMarks() {}

  /// Returns the bounds of the marks on the `lines` that cross no `gap`; none if too many are cut.
  static Map<Link, Box> of(List<LinkLine> lines, Set<Link> gap, CardPlan plan, boolean isThinned) {
    var cuts = lines.stream().filter(line -> line.isCut() && !gap.contains(line.pair())).toList();
    if (cuts.isEmpty() || cuts.size() > LinkFrame.MAX_DETAILED_CUTS) {
      return Map.of();
    }
    var severed = cuts.stream().filter(it -> it.isSevered() && it.route().length() > 0).toList();
    var others = isThinned ? List.<LinkLine>of() : lines;
    Map<Link, Box> marks = Map.of();
    for (double scale : SCALES) {
      var size = Math.max(TINY_DIAMETER, scale * diameter(plan.metrics()));
      marks = placeAll(severed, size, plan, others);
      if (marks.values().stream()
          .allMatch(it -> it.grown(-CORNER * size).overlapArea(plan.boxes().values()) == 0)) {
        break;
      }
    }
    return marks;
  }

  private static Map<Link, Box> placeAll(
      List<LinkLine> cuts, double size, CardPlan plan, List<LinkLine> lines) {
    var taken = new ArrayList<>(plan.boxes().values());
    taken.addAll(plan.badges());
    var labels = plan.requestLabels();
    var marks = new HashMap<Link, Box>();
    for (var cut : cuts) {
      var mark = place(cut, size, taken, labels, lines);
      marks.put(cut.pair(), mark);
      taken.add(mark);
    }
    return Collections.unmodifiableMap(marks);
  }

  private static double diameter(CardMetrics metrics) {
    return metrics.size() == CardSize.TINY
        ? Math.min(MIN_DIAMETER, TINY_FRACTION * metrics.width())
        : Math.max(MIN_DIAMETER, DIAMETER_EMS * metrics.em());
  }

  private static Box place(
      LinkLine cut, double size, List<Box> taken, List<Box> labels, List<LinkLine> lines) {
    var best = Box.around(cut.route().at(0.5), size, size);
    var least = Double.MAX_VALUE;
    for (var step = 1; step < STEPS && least > 0; step++) {
      var fromMiddle = (step % 2 == 0 ? step : 1 - step) / (2.0 * STEPS);
      var at = cut.route().at(0.5 + fromMiddle);
      var mark = Box.around(at, size, size);
      var cost = (COVERED * mark.overlapArea(taken) + mark.overlapArea(labels)) / (size * size);
      for (var other : lines) {
        if (cost < least && !other.pair().equals(cut.pair())) {
          cost += Math.max(0, 1 - other.route().distance(at) / (CLEARANCE * size));
        }
      }
      if (cost < least) {
        best = mark;
        least = cost;
      }
    }
    return best;
  }
}
