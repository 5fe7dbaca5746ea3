package hearsay.ui.graph.discovery;

import hearsay.journal.event.JournalEvent.DiscoveryRequest;
import hearsay.ui.draw.Argb;
import hearsay.ui.draw.Palette;
import hearsay.ui.draw.Surface;
import hearsay.ui.graph.geometry.Box;
import hearsay.ui.graph.geometry.Route;
import hearsay.ui.graph.style.LossSign;

/// Paints discovery registrations and requests. Requests are drawn as chevrons, to distinguish them
/// from gossip messages.
public final class ServerPainter {
  private static final double DOT_GAP = 7;

  /// If there are more node-to-server lines than this, they become fainter as their number grows.
  private static final double MAX_OPAQUE_ROUTES = 14;

  private static final double FAINTEST = 0.3;

  /// The positions of the request and response chevrons, as fractions of a node-to-server line.
  private static final double REQUEST_AT = 0.82;

  private static final double RESPONSE_AT = 0.2;

  /// The maximum growth of the ring around the server, in pixels. The limit keeps the ring inside
  /// the window.
  private static final double MAX_GROWTH = 5;

  private final Palette palette;
  private final double dotRadius;
  private final double size;
  private final boolean isMotionReduced;

  public ServerPainter(Palette palette, double dotRadius, double em, boolean isMotionReduced) {
    this.palette = palette;
    this.dotRadius = dotRadius;
    this.size = Math.max(3.5, Math.min(9, 0.42 * em));
    this.isMotionReduced = isMotionReduced;
  }

  void paintRegistered(Surface surface, ServerPlan plan, ServerModel model) {
    var opacity = Math.max(FAINTEST, Math.min(1, MAX_OPAQUE_ROUTES / plan.routes().size()));
    var color = Argb.faded(palette.muted(), opacity);
    plan.routes()
        .forEach(
            (node, route) -> {
              if (model.registered().contains(node)) {
                dotted(surface, route, color);
                var port = route.end();
                surface.square(port.x(), port.y(), 2.5, palette.muted());
              }
            });
  }

  private void dotted(Surface surface, Route route, int color) {
    var length = route.length();
    for (var at = DOT_GAP / 2; at < length; at += DOT_GAP) {
      var dot = route.at(at / length);
      surface.disc(dot.x(), dot.y(), 1.05, color);
    }
  }

  void paint(
      Surface surface, ServerPlan plan, Iterable<DiscoveryExchange> exchanges, long realNanos) {
    for (var exchange : exchanges) {
      var route = plan.routes().get(exchange.node());
      if (route != null && !exchange.isOver(realNanos)) {
        paint(surface, plan, exchange, route, exchange.age(realNanos));
      }
    }
  }

  private void paint(
      Surface surface, ServerPlan plan, DiscoveryExchange exchange, Route route, double age) {
    if (!exchange.isOk()) {
      route.draw(surface, 1.4, Argb.faded(palette.cut(), 0.45 * (1 - age)));
      // Stop short of the server's card, which would cover the sign.
      var before = Math.min(1, (dotRadius + 3) / Math.max(1, route.length()));
      LossSign.paint(surface, palette, route.at(1 - before), dotRadius, age);
    } else if (exchange.isNotable()) {
      route.draw(surface, 2.6, Argb.faded(palette.accent(), 0.8 * (1 - age)));
      paintChevrons(surface, route, palette.accent(), 1.5, age);
      if (exchange.errand() == DiscoveryRequest.REGISTER) {
        ring(surface, plan.box(), age);
      }
    } else {
      paintChevrons(surface, route, palette.muted(), 1, age);
    }
  }

  private void paintChevrons(Surface surface, Route route, int color, double factor, double age) {
    var asked = isMotionReduced ? 1 - age : Math.min(1, 2 * (1 - age));
    chevron(surface, route, REQUEST_AT, 1, factor * size, Argb.faded(color, asked));
    if (age > 0.3 || isMotionReduced) {
      chevron(surface, route, RESPONSE_AT, -1, factor * size, Argb.faded(color, 1 - age));
    }
  }

  /// @param direction 1 toward the server, -1 toward the node
  private static void chevron(
      Surface surface, Route route, double fraction, int direction, double arm, int color) {
    var depth = direction * arm;
    route.chevron(surface, fraction, depth, 0.8 * depth, Math.max(1.6, 0.32 * arm), color);
  }

  private void ring(Surface surface, Box server, double age) {
    var grown = isMotionReduced ? 4 : 3 + MAX_GROWTH * Math.sqrt(age);
    surface.box(
        server.center().x(),
        server.center().y(),
        server.width() / 2 + grown,
        server.height() / 2 + grown,
        6 + grown,
        2.5,
        Argb.faded(palette.accent(), 1 - age));
  }
}
