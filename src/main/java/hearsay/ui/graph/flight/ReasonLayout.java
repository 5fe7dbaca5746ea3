package hearsay.ui.graph.flight;

import hearsay.ui.graph.geometry.Box;
import hearsay.ui.graph.geometry.Point;
import hearsay.ui.graph.model.CardPlan;
import java.util.ArrayList;
import java.util.HashSet;
import java.util.List;
import java.util.Optional;
import java.util.stream.Stream;

/// The selection and placement of labels for lost and rejected messages. To limit clutter, there is
/// at most one label per rejecting node and one per cause of loss. Labels that do not fit are
/// omitted.
final class ReasonLayout {
  /// The maximum number of loss and rejection labels. Users would not have time to read more.
  static final int MAX_REASONS = 6;

  /// The position of a rejection label, as a fraction of the link's length.
  private static final double BOUNCE_AT = 0.8;

  /// The distance between candidate label positions, as a fraction of the link's length.
  private static final double STEP = 0.1;

  private static final double GAP = 3;

  private ReasonLayout() {}

  /// @param effects the effects to label. They must be sorted oldest first, so that a newer label
  ///   cannot displace a label that is already visible.
  static List<ReasonLabel> select(List<MessageEffect> effects, CardPlan plan, long realNanos) {
    var seen = new HashSet<String>();
    var reasons = new ArrayList<ReasonLabel>();
    for (var effect : effects) {
      var route = plan.route(effect.link());
      var isRefusal = effect.kind() != MessageEffect.Kind.LOST;
      var subject = isRefusal ? "at " + effect.link().to() : effect.text();
      if (route != null && !effect.text().isEmpty() && seen.add(subject)) {
        var fraction = isRefusal ? BOUNCE_AT : effect.fraction();
        reasons.add(new ReasonLabel(effect.text(), route, fraction, effect.age(realNanos)));
      }
      if (reasons.size() == MAX_REASONS) {
        break;
      }
    }
    return reasons;
  }

  /// Finds an unoccupied position for a label's centre. The position is `distance` pixels from the
  /// link, so that message dots do not cover the label.
  static Optional<Point> spot(
      ReasonLabel reason, Box size, double distance, List<Box> taken, Box area) {
    return fractions(reason.fraction())
        .flatMap(fraction -> around(reason.route().at(fraction), size, distance))
        .filter(area::contains)
        .filter(box -> taken.stream().noneMatch(box.grown(GAP)::overlaps))
        .findFirst()
        .map(Box::center);
  }

  private static Stream<Double> fractions(double first) {
    var step = first > 0.5 ? -STEP : STEP;
    var count = 1 + (int) Math.floor(Math.abs(first - 0.5) / STEP + 1e-9);
    return Stream.iterate(first, fraction -> fraction + step).limit(count);
  }

  private static Stream<Box> around(Point at, Box size, double distance) {
    var down = distance + size.height() / 2;
    var aside = distance + size.width() / 2;
    return Stream.of(
            new Point(at.x(), at.y() + down),
            new Point(at.x(), at.y() - down),
            new Point(at.x() + aside, at.y()),
            new Point(at.x() - aside, at.y()))
        .map(center -> Box.around(center, size.width(), size.height()));
  }
}
