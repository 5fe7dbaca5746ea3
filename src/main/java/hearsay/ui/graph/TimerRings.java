package hearsay.ui.graph;

import hearsay.engine.protocol.MessageKind;
import hearsay.journal.landing.Landings;
import hearsay.journal.verdict.Lag;
import hearsay.ui.draw.Palette;
import hearsay.ui.draw.Surface;
import hearsay.ui.draw.TextWidth;
import hearsay.ui.graph.flight.LandingStage;
import hearsay.ui.graph.geometry.Box;
import hearsay.ui.graph.inside.NodeTimer;
import hearsay.ui.graph.model.CardPlan;
import hearsay.ui.graph.model.CardSize;
import hearsay.ui.model.pulse.ShownMoment;
import java.util.Comparator;
import java.util.HashMap;
import java.util.HashSet;
import java.util.List;
import java.util.Map;
import java.util.OptionalLong;
import java.util.stream.DoubleStream;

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

  /// Draws each ring in the dock of its card, where the repair will land.
  ///
  /// @param taken the comparisons, which a ring avoids
  void paint(Surface surface, LandingStage stage, List<Box> taken) {
    left.forEach((node, part) -> {
      if (stage.plan().find(node) != null) {
        stage.dock(node).ifPresent(it -> paint(surface, stage.palette(), part, it, taken));
      }
    });
  }

  private void paint(Surface surface, Palette palette, double part, Box dock, List<Box> taken) {
    double radius = dock.height() / 2;
    double font = Math.max(11, Math.floor(1.3 * radius));
    var name = MessageKind.PULL.name();
    double width = 2 * radius + (isPull ? TextWidth.of(name, font) + radius / 2 : 0);
    var box =
        DoubleStream.of(1, 0, 0.5)
            .mapToObj(it ->
                new Box(dock.x() + it * (dock.width() - width), dock.y(), width, dock.height()))
            .min(Comparator.comparingDouble(it -> it.overlapArea(taken)))
            .orElseThrow();
    double x = box.x() + radius;
    double y = box.center().y();
    box.draw(surface, radius, 0, palette.surface());
    surface.wedge(x, y, radius, 1 - part, 1, palette.muted());
    surface.disc(x, y, radius / 2, palette.surface());
    surface.ring(x, y, radius - 0.75, 1.5, palette.muted());
    if (isPull) {
      surface.centred(name, box.center().x() + radius, y, font, true, palette.ink());
    }
  }
}
