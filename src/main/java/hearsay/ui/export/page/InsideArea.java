package hearsay.ui.export.page;

import hearsay.journal.event.NodeNames;
import hearsay.journal.snapshot.ClusterSnapshot;
import hearsay.ui.draw.Surface;
import hearsay.ui.graph.geometry.Box;
import hearsay.ui.graph.inside.Band;
import hearsay.ui.graph.inside.Panel;
import hearsay.ui.graph.layout.Arrangement;
import hearsay.ui.graph.layout.ClusterLayout;
import hearsay.ui.graph.link.LinkRouter;
import hearsay.ui.graph.model.CardFit;
import hearsay.ui.graph.model.CardForm;
import hearsay.ui.graph.model.CardMetrics;
import hearsay.ui.graph.model.CardPlan;
import hearsay.ui.graph.model.CardSize;
import hearsay.ui.graph.model.OpenedForm;
import hearsay.ui.model.presentation.InsideSubject;
import java.util.Collection;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.function.Consumer;

/// A shape of the *Inside* stage on a page, in pixels. The cards' area starts at the origin, so the
/// band lies above it.
///
/// A slide has the window's layout. A phone has one row of compact cards, in an area that is low
/// enough for a question to fit below it, so that the picture is the same in every press.
record InsideArea(Band band, boolean isPhone) {
  /// The most that a phone has room for. All shapes share the contents of their cards.
  static final int MAX_OPENED = 5;

  private static final Box SLIDE = new Box(0, 0, 1080, 400);

  /// What a screen of 390 × 664 pixels has left beside a question or an answer: usually, and if
  /// that is long.
  static final Box PHONE = new Box(0, 0, 374, 346);

  static final Box LOW_PHONE = new Box(0, 0, 374, 304);

  // The rest of a phone's layout.
  private static final double SMALLEST_FONT = PageCards.SMALLEST_ON_PHONE;
  private static final double EM = 12;
  private static final double BYTES_HEIGHT = 60;
  private static final double SERVER_HEIGHT = 37;
  private static final double LONE_SERVER_HEIGHT = 84;
  private static final double FACE_HEIGHT = 60;
  private static final double MAX_CARD_WIDTH = 170;
  private static final double GAP = 4;

  /// The room below a card for a remark, such as "crashed".
  private static final double REMARK_HEIGHT = 15;

  /// The share of the room above the cards that links leave free, for the mark on a cut one.
  private static final double MARK_SHARE = 0.1;

  static InsideArea slide(InsideSubject subject, boolean hasServer) {
    var band = Band.of(SLIDE, subject, hasServer, PageGraph.TEXT.notes());
    double up = -band.rest().y() - 2 * GAP;
    return new InsideArea(
        new Band(
            band.bytes().moved(0, up),
            band.server().moved(0, up),
            band.rest().moved(0, -band.rest().y())),
        /* isPhone= */ false);
  }

  static InsideArea phone(Box stage, boolean hasBytes, boolean hasServer) {
    double width = stage.width() - 2;
    double height = hasBytes ? SERVER_HEIGHT : LONE_SERVER_HEIGHT;
    var server = hasServer ? new Box(1, -height, width, height) : new Box(0, 0, 0, 0);
    var bytes =
        hasBytes
            ? new Box(1, (hasServer ? server.y() - GAP : 0) - BYTES_HEIGHT, width, BYTES_HEIGHT)
            : new Box(0, server.y(), 0, 0);
    var rest = new Box(0, 0, stage.width(), stage.height() + bytes.y());
    return new InsideArea(new Band(bytes, server, rest), /* isPhone= */ true);
  }

  Box cards() {
    return band.rest();
  }

  /// Returns the drawing of a panel in a box of this area.
  Consumer<Surface> drawing(Panel panel, Box box) {
    return surface -> panel.paint(surface, box, PagePictures.PALETTE, isPhone ? SMALLEST_FONT : 0);
  }

  /// The font size of the label on a newcomer's call.
  double callEm() {
    return isPhone ? SMALLEST_FONT : PageGraph.TEXT.notes();
  }

  /// Lays out the nodes of a moment, which are opened unless there are too many. On a phone, a cart
  /// or a buffer needs its whole card.
  CardPlan plan(Collection<String> names, ClusterSnapshot now) {
    if (isPhone && names.size() <= MAX_OPENED && CardForm.of(now).isPlainCounter()) {
      return row(NodeNames.sorted(names));
    }
    double width = cards().width();
    double height = cards().height();
    boolean isOpened = !isPhone && names.size() <= MAX_OPENED;
    var usual = ClusterLayout.plan(width, height, names, now, Map.of(), PageGraph.TEXT, isOpened);
    return Arrangement.of(now, usual, 0).apply(usual, width, height, now, Map.of(), PageGraph.TEXT);
  }

  /// Returns a plan of this area with the shapes of its links.
  CardPlan routed(CardPlan plan, ClusterSnapshot now, LinkRouter router) {
    double above = plan.boxes().values().stream().mapToDouble(Box::y).min().orElse(0);
    double top = isPhone ? MARK_SHARE * above : 0;
    return router.route(plan, now, new Box(0, top, cards().width(), cards().height() - top));
  }

  /// The links become arcs in the room above the row.
  private CardPlan row(List<String> names) {
    double column = cards().width() / Math.max(1, names.size());
    double width = Math.min(MAX_CARD_WIDTH, Math.floor(column - GAP));
    double height = FACE_HEIGHT + OpenedForm.TALL.heightEms() * EM;
    var card = new CardMetrics(CardSize.FULL, EM, CardFit.DENSE, width, height, true);
    double y = cards().bottom() - REMARK_HEIGHT - height;
    var boxes = new LinkedHashMap<String, Box>();
    for (var name : names) {
      boxes.put(name, new Box((boxes.size() + 0.5) * column - width / 2, y, width, height));
    }
    return new CardPlan(card, boxes);
  }
}
