package hearsay.ui.spacetime.layout;

import java.util.NavigableMap;
import java.util.TreeMap;

/// Stretches the event-order axis where labels need more room.
///
/// @param places the distance in ems of some coordinates from the first; others are interpolated
/// @param step the ems per event before the first and after the last of them
public record Spacing(NavigableMap<Double, Double> places, double step) {
  static final Spacing EVEN = new Spacing(new TreeMap<>(), 1);

  public boolean isEven() {
    return places.isEmpty();
  }

  double at(double order) {
    var before = places.floorEntry(order);
    var after = places.higherEntry(order);
    if (before != null && after != null) {
      var part = (order - before.getKey()) / (after.getKey() - before.getKey());
      return before.getValue() + part * (after.getValue() - before.getValue());
    }
    var nearest = before == null ? after : before;
    return nearest == null ? order : nearest.getValue() + step * (order - nearest.getKey());
  }

  /// Returns the width in ems that the viewport needs.
  double ems(Viewport viewport) {
    return isEven() ? viewport.span() : at(viewport.to()) - at(viewport.from());
  }

  /// Returns the largest span up to `span` that needs at most `ems`, wherever it is scrolled to.
  double spanWithin(double span, double ems) {
    var fitting = span;
    for (double from : places.keySet()) {
      while (fitting > 2 && at(from + fitting) - at(from) > ems) {
        fitting -= 0.25;
      }
    }
    return fitting;
  }
}
