package hearsay.ui.export.page;

import hearsay.journal.event.Link;
import hearsay.journal.event.NodeNames;
import hearsay.journal.snapshot.ClusterSnapshot;
import hearsay.ui.graph.geometry.Box;
import hearsay.ui.graph.geometry.Point;
import hearsay.ui.graph.geometry.Route;
import hearsay.ui.graph.inside.Band;
import hearsay.ui.graph.layout.Arrangement;
import hearsay.ui.graph.layout.ClusterLayout;
import hearsay.ui.graph.link.LinkRouter;
import hearsay.ui.graph.model.Bends;
import hearsay.ui.graph.model.CardFit;
import hearsay.ui.graph.model.CardForm;
import hearsay.ui.graph.model.CardMetrics;
import hearsay.ui.graph.model.CardPlan;
import hearsay.ui.graph.model.CardSize;
import java.util.ArrayList;
import java.util.Collection;
import java.util.HashMap;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;

/// A shape of the *Inside* stage on a page, in pixels. The cards' area starts at the origin, so the
/// band lies above it.
///
/// A slide has the window's layout. On a phone, that layout's text would be too small, so the cards
/// have a fixed size and the stage is as high as they need.
record InsideArea(Band band) {
  static final int MAX_OPENED = 5;

  private static final Box SLIDE = new Box(0, 0, 1080, 400);

  /// At this width and font size, no text of a panel is smaller than 9 pixels.
  private static final double PHONE_WIDTH = 350;

  private static final double EM = 13.5;
  private static final double PANEL_HEIGHT = 76;
  private static final double GAP = 4;

  /// A page's card has no buttons, so its face is lower than the window's.
  private static final CardMetrics CARD =
      new CardMetrics(CardSize.FULL, EM, CardFit.DENSE, 162, 62).opened();

  /// The room for messages between two rows, and for a newcomer's call above the first.
  private static final double ROW_GAP = 72;

  private static final double CALL_HEIGHT = 62;
  private static final double REMARK_HEIGHT = 20;

  /// The last row's cards are too close for a message, so their link hangs below them.
  private static final double BOTTOM_HEIGHT = 40;

  private static final double HANG = 22;
  private static final int LEGS = 12;

  /// The indexes of the cards in each row, by their number. The newest is nearest to the server.
  private static final List<List<List<Integer>>> ROWS =
      List.of(
          List.of(List.of()),
          List.of(List.of(0)),
          List.of(List.of(0), List.of(1)),
          List.of(List.of(0), List.of(1, 2)),
          List.of(List.of(0, 3), List.of(1, 2)),
          List.of(List.of(4), List.of(0, 3), List.of(1, 2)));

  static InsideArea slide(boolean hasServer) {
    var band = Band.of(SLIDE, hasServer, PageGraph.TEXT.notes());
    double up = -band.rest().y() - 2 * GAP;
    return new InsideArea(
        new Band(
            band.bytes().moved(0, up),
            band.server().moved(0, up),
            band.rest().moved(0, -band.rest().y())));
  }

  /// @param nodes the most nodes that exist at one time
  static InsideArea phone(boolean hasServer, int nodes) {
    var panel = new Box(1, -PANEL_HEIGHT, PHONE_WIDTH - 2, PANEL_HEIGHT);
    int rows = ROWS.get(Math.min(nodes, MAX_OPENED)).size();
    double height =
        (hasServer ? CALL_HEIGHT : REMARK_HEIGHT)
            + rows * (CARD.height() + ROW_GAP)
            - ROW_GAP
            + BOTTOM_HEIGHT;
    return new InsideArea(
        new Band(
            hasServer ? panel.moved(0, -PANEL_HEIGHT - GAP) : panel,
            hasServer ? panel : new Box(0, 0, 0, 0),
            new Box(0, 0, PHONE_WIDTH, height)));
  }

  Box cards() {
    return band.rest();
  }

  /// Lays out the nodes of a moment, which are opened unless there are too many.
  CardPlan plan(Collection<String> names, ClusterSnapshot now) {
    double width = cards().width();
    double height = cards().height();
    if (width == PHONE_WIDTH && names.size() <= MAX_OPENED && CardForm.of(now).isPlainCounter()) {
      return stacked(NodeNames.sorted(names));
    }
    var usual = ClusterLayout.plan(width, height, names, now, Map.of(), PageGraph.TEXT, true);
    return Arrangement.of(now, usual, 0).apply(usual, width, height, now, Map.of(), PageGraph.TEXT);
  }

  /// Returns a plan of this area with the shapes of its links.
  CardPlan routed(CardPlan plan, ClusterSnapshot now, LinkRouter router) {
    var routed = router.route(plan, now, cards());
    var names = List.copyOf(plan.boxes().keySet());
    if (!plan.metrics().equals(CARD) || names.size() < 3) {
      return routed;
    }
    var pair = new Link(names.get(1), names.get(2)).undirected();
    var from = plan.box(pair.from());
    var to = plan.box(pair.to());
    double reach = (from.center().x() - to.center().x()) / 4;
    var points = new ArrayList<>(List.of(from.center()));
    for (int leg = 0; leg <= LEGS; leg++) {
      double angle = Math.PI * leg / LEGS;
      points.add(
          new Point(
              PHONE_WIDTH / 2 + reach * Math.cos(angle),
              from.bottom() + 2 + HANG * Math.sin(angle)));
    }
    points.add(to.center());
    var shapes = new HashMap<>(routed.bends().shapes());
    shapes.put(pair, Bends.shape(from, Route.through(points), to));
    return plan.with(new Bends(shapes));
  }

  private CardPlan stacked(List<String> names) {
    var boxes = new LinkedHashMap<String, Box>();
    names.forEach(name -> boxes.put(name, cards())); // fixes the order
    double y = cards().bottom() - BOTTOM_HEIGHT - CARD.height();
    double spare = PHONE_WIDTH - CARD.width() - 2;
    for (var row : ROWS.get(names.size()).reversed()) {
      for (int index : row) {
        double x = 1 + (row.size() == 1 ? spare / 2 : row.indexOf(index) * spare);
        boxes.put(names.get(index), new Box(x, y, CARD.width(), CARD.height()));
      }
      y -= CARD.height() + ROW_GAP;
    }
    return new CardPlan(CARD, boxes);
  }
}
