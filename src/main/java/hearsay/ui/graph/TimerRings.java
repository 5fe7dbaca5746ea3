package hearsay.ui.graph;

import hearsay.engine.protocol.MessageKind;
import hearsay.journal.landing.Landings;
import hearsay.journal.verdict.Lag;
import hearsay.ui.draw.Surface;
import hearsay.ui.graph.flight.LandingStage;
import hearsay.ui.graph.inside.NodeTimer;
import hearsay.ui.graph.model.CardPlan;
import hearsay.ui.graph.model.CardSize;
import hearsay.ui.model.pulse.ShownMoment;
import java.util.HashMap;
import java.util.HashSet;
import java.util.Map;
import java.util.OptionalLong;

/// The timers of the nodes that are behind their side, and that only anti-entropy can repair.
///
/// @param left by node, the part of its ring that has not run out
/// @param isPull whether the rings name the PULL that the versioned counter will send
record TimerRings(Map<String, Double> left, boolean isPull) {
  static final TimerRings NONE = new TimerRings(Map.of(), false);

  /// A node does not wait while news is under way, or while it exchanges messages.
  static TimerRings of(ShownMoment moment, Lag lag, Landings landings, CardPlan plan) {
    var now = moment.snapshot();
    // An opened card shows its timer anyway.
    if (plan.metrics().size() == CardSize.TINY
        || plan.metrics().isOpened()
        || !now.runsAntiEntropy()
        || !landings.moving().isEmpty()) {
      return NONE;
    }
    var busy = new HashSet<String>();
    now.flights().values().forEach(it -> busy.add(it.link().to()));
    now.flights().values().forEach(it -> busy.add(it.link().from()));
    var left = new HashMap<String, Double>();
    for (var node : now.nodes().values()) {
      var name = node.name();
      if (node.isRunning()
          && !busy.contains(name)
          && lag.isBehind(name)
          && lag.onSideOf(name).isBehind(name)) {
        left.put(
            name, NodeTimer.of(now, node, true, OptionalLong.of(moment.clusterNanos())).left());
      }
    }
    return new TimerRings(left, !now.rule().type().hasHistory());
  }

  /// Draws each ring on the upper right corner of its card.
  void paint(Surface surface, LandingStage stage) {
    var plan = stage.plan();
    var palette = stage.palette();
    double em = plan.metrics().em();
    double radius = (isPull ? 1.5 : 0.85) * em;
    double inset = 0.85 * em - 0.75 * radius; // a larger ring grows outwards, to cover no more
    left.forEach((node, part) -> {
      var card = plan.find(node);
      if (card != null) {
        double x = Math.min(card.right() - inset, stage.area().right() - radius - 1);
        double y = Math.max(card.y() + inset, stage.area().y() + radius + 1);
        surface.disc(x, y, radius, palette.surface());
        surface.wedge(x, y, radius, 1 - part, 1, palette.behindEdge());
        surface.disc(x, y, radius - 0.42 * em, palette.surface());
        surface.ring(x, y, radius, 1.5, palette.behindEdge());
        if (isPull) {
          surface.centred(MessageKind.PULL.name(), x, y, 0.76 * em, true, palette.ink());
        }
      }
    });
  }
}
