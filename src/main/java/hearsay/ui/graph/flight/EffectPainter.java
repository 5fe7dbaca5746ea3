package hearsay.ui.graph.flight;

import hearsay.ui.draw.Argb;
import hearsay.ui.draw.Palette;
import hearsay.ui.draw.Surface;
import hearsay.ui.graph.geometry.Route;
import hearsay.ui.graph.model.CardPlan;
import hearsay.ui.graph.style.LossSign;
import java.util.List;

/// The painter of the [MessageEffect] animations that show each message's outcome.
///
/// @param radius that of a dot
record EffectPainter(Palette palette, double radius, boolean isMotionReduced) {
  /// How far a rejected message bounces, in dot radii.
  private static final double BOUNCE = 5;

  void paint(Surface surface, List<MessageEffect> effects, CardPlan plan, long realNanos) {
    for (var effect : effects) {
      var route = plan.route(effect.link());
      if (route != null) {
        paint(surface, effect, route, effect.age(realNanos));
      }
    }
  }

  private void paint(Surface surface, MessageEffect effect, Route route, double age) {
    switch (effect.kind()) {
      case LOST -> LossSign.paint(surface, palette, route.at(effect.fraction()), radius, age);
      case REJECTED -> bounce(surface, route, age);
      case FLASH -> flash(surface, route, age);
    }
  }

  private void bounce(Surface surface, Route route, double age) {
    var flown = isMotionReduced ? 0.5 : 1 - (1 - age) * (1 - age);
    var back = Math.min(0.4, radius * BOUNCE * flown / Math.max(1, route.length()));
    var at = route.at(1 - back);
    var opacity = age < 0.5 ? 1 : (1 - age) / 0.5;
    surface.disc(at.x(), at.y(), radius, Argb.faded(palette.background(), opacity));
    surface.ring(at.x(), at.y(), radius, 2.4, Argb.faded(palette.cut(), opacity));
  }

  private void flash(Surface surface, Route route, double age) {
    route.draw(surface, Math.max(2, radius * 0.4), Argb.faded(palette.ink(), 0.5 * (1 - age)));
  }
}
