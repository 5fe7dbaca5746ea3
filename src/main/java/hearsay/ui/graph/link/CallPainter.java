package hearsay.ui.graph.link;

import hearsay.base.text.ProcessNames;
import hearsay.journal.event.Link;
import hearsay.ui.draw.Argb;
import hearsay.ui.draw.Palette;
import hearsay.ui.draw.Surface;
import hearsay.ui.graph.geometry.Box;
import hearsay.ui.graph.geometry.Point;
import hearsay.ui.graph.geometry.Route;
import hearsay.ui.graph.geometry.Segment;
import hearsay.ui.graph.model.CallArrow;
import hearsay.ui.graph.model.CardPlan;
import hearsay.ui.graph.model.CardSize;
import hearsay.ui.graph.style.LossSign;
import java.util.List;
import java.util.Set;
import java.util.stream.DoubleStream;

/// The painter of [CallArrow]s. A call starts with a dot at the caller. A bold arrow shows which
/// way an update went, a dashed one asked for it, and a lost one has a ✕.
public final class CallPainter {
  /// With more arrows than this, the plain ones get paler, so that the useful ones stand out.
  private static final double OPACITY_BUDGET = 18;

  /// With more arrows than this, all get thinner.
  private static final int MAX_BOLD = 200;

  /// The width of a lane, in widths of a bold arrow.
  private static final double LANE = 3;

  /// The position of the ✕ along a lost message's arrow. It is usually on the sender's side of a
  /// partition.
  private static final double LOSS_AT = 0.35;

  /// The most that an arrow gives up at each end to stay clear of labels, as a fraction of it.
  private static final double MAX_HIDDEN = 0.35;

  private final Palette palette;
  private final CardPlan plan;
  private final List<CallArrow> arrows;
  private final Set<Link> marked;
  private final double bold;
  private final double plainOpacity;

  /// Creates a painter that adds no ✕ on the `marked` links, which have the mark of a cut.
  public CallPainter(Palette palette, CardPlan plan, List<CallArrow> arrows, Set<Link> marked) {
    this.palette = palette;
    this.plan = plan;
    this.arrows = List.copyOf(arrows);
    this.marked = Set.copyOf(marked);
    var metrics = plan.metrics();
    var width = metrics.size() == CardSize.TINY ? metrics.width() / 11 : metrics.em() / 3.5;
    bold = Math.clamp(arrows.size() > MAX_BOLD ? 0.6 * width : width, 1, 8);
    plainOpacity = Math.clamp(Math.sqrt(OPACITY_BUDGET / Math.max(1, arrows.size())), 0.12, 1);
  }

  public void paint(Surface surface, ProcessNames names) {
    for (var arrow : arrows) {
      var link = plan.route(arrow.link());
      if (link != null) {
        var from = plan.box(arrow.link().from());
        var to = plan.box(arrow.link().to());
        var lane = link.lane(from, to, arrow.lane() * LANE * bold);
        var route = lane.part(pastLabels(lane, from), 1 - pastLabels(lane.reversed(), to));
        if (route.length() >= 1) {
          surface.named(() -> names.in(arrow.text()), () -> paint(surface, arrow, route));
        }
      }
    }
  }

  /// Returns where a line that leaves a card comes out from under the labels on its edges.
  private double pastLabels(Route line, Box card) {
    if (plan.metrics().size() == CardSize.TINY) {
      return 0;
    }
    var labels = plan.labelColumn(card);
    return DoubleStream.iterate(MAX_HIDDEN, fraction -> fraction > 0, fraction -> fraction - 0.01)
        .filter(fraction -> labels.contains(line.at(fraction)))
        .findFirst()
        .orElse(0);
  }

  private void paint(Surface surface, CallArrow arrow, Route route) {
    var kind = arrow.kind();
    var colour =
        switch (kind) {
          case PLAIN -> Argb.faded(palette.link(), plainOpacity);
          case LOST -> Argb.faded(palette.cut(), plainOpacity);
          case ASKED -> palette.ink();
          case USEFUL -> palette.spreading();
        };
    var isUseful = kind == CallArrow.Kind.USEFUL;
    var width = isUseful ? bold : Math.max(1, 0.42 * bold);
    var head = Math.min(0.6 * route.length(), 3 + (isUseful ? 4 : 2.6) * bold);
    var shaft = route.part(0, 1 - head / route.length());
    if (kind == CallArrow.Kind.ASKED) {
      shaft.dashes(surface, width, 2 * bold, 1.4 * bold, colour);
    } else {
      shaft.draw(surface, width, colour);
    }
    new Segment(shaft.end(), route.end()).arrowhead(surface, 0.42 * head, colour);
    if (!arrow.isReply()) {
      var radius = 0.5 * width + 0.7 * bold;
      var caller = route.at(Math.min(0.2, radius / route.length()));
      surface.disc(caller.x(), caller.y(), radius, colour);
    }
    if (kind == CallArrow.Kind.LOST && !marked.contains(arrow.link().undirected())) {
      LossSign.paint(surface, palette, lossPosition(shaft), 2 * bold, 0);
    }
  }

  /// Moves the ✕ towards the sender until no node covers it.
  private Point lossPosition(Route shaft) {
    return DoubleStream.iterate(LOSS_AT, fraction -> fraction > 0, fraction -> fraction - 0.05)
        .mapToObj(shaft::at)
        .filter(at -> plan.boxes().values().stream().noneMatch(node -> node.contains(at)))
        .findFirst()
        .orElseGet(() -> shaft.at(LOSS_AT));
  }
}
