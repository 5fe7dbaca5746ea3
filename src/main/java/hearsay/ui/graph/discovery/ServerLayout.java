package hearsay.ui.graph.discovery;

import hearsay.ui.draw.TextSize;
import hearsay.ui.graph.geometry.Box;
import hearsay.ui.graph.geometry.Detour;
import hearsay.ui.graph.geometry.Point;
import hearsay.ui.graph.geometry.Route;
import hearsay.ui.graph.layout.CardLayout;
import hearsay.ui.graph.model.CardMetrics;
import java.util.Collection;
import java.util.Comparator;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.function.ToDoubleFunction;

/// The placement of the discovery server above or left of the node cards, whichever allows larger
/// cards. The server is drawn outside the cluster because it carries no gossip.
final class ServerLayout {
  /// The width of the wide server card, which fits the icon and "127.0.0.1:8000 · 60 registered".
  private static final double WIDE_WIDTH_EM = 20.5;

  private static final double WIDE_HEIGHT_EM = 3.9;

  /// The width of the tall server card, which stacks its texts vertically.
  private static final double TALL_WIDTH_EM = 10.5;

  private static final double TALL_HEIGHT_EM = 9.6;

  /// The width reserved for a two-line caption beside the wide server card.
  private static final double CAPTION_WIDTH_EM = 10;

  private static final double GAP_EM = 0.8;

  /// The margin without lines at each end of the server card's edge, as a fraction of that edge.
  private static final double EDGE = 0.06;

  /// The preferred distance between lines where they meet the server card, in pixels.
  private static final double PORT_STEP = 20;

  private ServerLayout() {}

  /// The bounds of the server and of the node cards. If `isUpright`, the server is on the left.
  record Place(Box server, Box cards, boolean isUpright, double em) {}

  static Place place(Box area, Collection<String> nodes, String topology, TextSize text) {
    var above = above(area, text.preferred());
    var beside = beside(area, text.preferred());
    var ifAbove = metrics(above, nodes, topology, text);
    var ifBeside = metrics(beside, nodes, topology, text);
    return CardMetrics.LARGEST.compare(ifAbove, ifBeside) <= 0 ? above : beside;
  }

  private static CardMetrics metrics(
      Place place, Collection<String> nodes, String topology, TextSize text) {
    var cards = place.cards();
    return CardLayout.plan(cards.width(), cards.height(), nodes, topology, Map.of(), text)
        .metrics();
  }

  private static Place above(Box area, double preferredEm) {
    var used = WIDE_HEIGHT_EM + 2 * GAP_EM;
    var em =
        Math.min(
            preferredEm,
            Math.min(area.height() / 2 / used, area.width() / (WIDE_WIDTH_EM + 2 * GAP_EM)));
    // Centred, unless the caption would not fit on its right.
    var centered = (area.width() - WIDE_WIDTH_EM * em) / 2;
    var withCaption = area.width() - (WIDE_WIDTH_EM + CAPTION_WIDTH_EM) * em;
    var x = area.x() + Math.max(GAP_EM * em, Math.min(centered, withCaption));
    var server = new Box(x, area.y() + GAP_EM * em, WIDE_WIDTH_EM * em, WIDE_HEIGHT_EM * em);
    var left = area.height() - used * em;
    return new Place(
        server.snapped(), new Box(area.x(), area.bottom() - left, area.width(), left), false, em);
  }

  private static Place beside(Box area, double preferredEm) {
    var used = TALL_WIDTH_EM + 2 * GAP_EM;
    var em =
        Math.min(preferredEm, Math.min(area.width() / 2 / used, area.height() / TALL_HEIGHT_EM));
    var y = area.center().y() - TALL_HEIGHT_EM * em / 2;
    var server = new Box(area.x() + GAP_EM * em, y, TALL_WIDTH_EM * em, TALL_HEIGHT_EM * em);
    var left = area.width() - used * em;
    return new Place(
        server.snapped(), new Box(area.right() - left, area.y(), left, area.height()), true, em);
  }

  /// Routes a line from each card to the server. Attachment points are sorted by the cards' angles,
  /// to reduce crossings.
  static ServerPlan connect(Place place, Map<String, Box> cards) {
    var server = place.server();
    var seen =
        cards.entrySet().stream()
            .sorted(Comparator.comparingDouble(card -> angle(place, card.getValue().center())))
            .toList();
    var ports =
        place.isUpright()
            ? ports(seen, server.y(), server.height(), Point::y)
            : ports(seen, server.x(), server.width(), Point::x);
    var routes = new LinkedHashMap<String, Route>();
    var detour = new Detour(cards.values(), place.cards(), List.of());
    for (var i = 0; i < seen.size(); i++) {
      var port =
          place.isUpright()
              ? new Point(server.right(), ports[i])
              : new Point(ports[i], server.bottom());
      routes.put(seen.get(i).getKey(), detour.add(seen.get(i).getValue(), Box.around(port, 0, 0)));
    }
    return new ServerPlan(server, routes);
  }

  private static double[] ports(
      List<Map.Entry<String, Box>> seen,
      double start,
      double length,
      ToDoubleFunction<Point> along) {
    var first = start + EDGE * length;
    var last = start + (1 - EDGE) * length;
    var step = Math.min(PORT_STEP, (last - first) / Math.max(1, seen.size() - 1));
    var ports = new double[seen.size()];
    for (var i = 0; i < ports.length; i++) {
      var nearest = along.applyAsDouble(seen.get(i).getValue().center());
      var earliest = i == 0 ? first : ports[i - 1] + step;
      ports[i] = Math.max(earliest, nearest);
    }
    for (var i = 0; i < ports.length; i++) {
      ports[i] = Math.min(ports[i], last - (ports.length - 1 - i) * step);
    }
    return ports;
  }

  private static double angle(Place place, Point card) {
    var dx = card.x() - place.server().center().x();
    var dy = card.y() - place.server().center().y();
    return place.isUpright() ? Math.atan2(dy, dx) : Math.atan2(dx, dy);
  }
}
