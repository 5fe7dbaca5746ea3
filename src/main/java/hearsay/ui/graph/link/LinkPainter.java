package hearsay.ui.graph.link;

import hearsay.base.text.ProcessNames;
import hearsay.base.text.Texts;
import hearsay.ui.draw.Argb;
import hearsay.ui.draw.Palette;
import hearsay.ui.draw.Surface;
import hearsay.ui.graph.geometry.Box;
import hearsay.ui.graph.geometry.Route;
import hearsay.ui.graph.geometry.Segment;
import hearsay.ui.graph.model.LinkWeight;
import java.util.ArrayList;
import java.util.Collection;
import java.util.Comparator;
import java.util.HashSet;
import java.util.List;
import java.util.Objects;
import java.util.stream.Collectors;
import java.util.stream.Stream;
import org.jspecify.annotations.Nullable;

/// The painter of links. An open link is solid, with a padlock if encrypted. A cut link is dashed,
/// and has a gap with a round mark. A one-way cut is a parallel dashed line that ends in a bar. A
/// link to a crashed node is dotted. A cut link between two sides has no mark: it is faint, or left
/// out if a crack between their islands stands for it.
public final class LinkPainter {
  private static final Texts TEXTS = Texts.of(LinkPainter.class);

  private static final double FAINT_OPACITY = 0.45;

  /// If the mean link length is below this many pixels, links rarely overlap and are drawn darker.
  private static final double SHORT_LINK = 100;

  private static final double MAX_SHORT_BOOST = 3;

  /// The edge count above which the broadcast tree is drawn paler, so that its edges stay distinct.
  private static final double TREE_OPACITY_BUDGET = 150;

  /// The minimum width of a link in projector mode, in pixels. However a line of this width crosses
  /// the pixel grid, some pixels get its full colour.
  private static final double PROJECTOR_WIDTH = 2;

  /// The minimum unit of marks and labels in projector mode, in pixels.
  private static final double PROJECTOR_THICKNESS = 3.6;

  private static final double BACKDROP_OPACITY = 0.3;
  private static final double BAND_OPACITY = 0.55;
  private static final double BAND_FACTOR = 2.6;

  /// The least width of a bridge, in pixels.
  private static final double BRIDGE_WIDTH = 4;

  private static final double DASH = 6;
  private static final double DASH_GAP = 6;

  /// How far the gap in a cut link reaches from the centre of its mark, in diameters of the mark.
  private static final double GAP_REACH = 1.1;

  /// The least that remains between a card and the centre of the mark, as a fraction of that way.
  private static final double MIN_STUB = 0.35;

  /// The gap between a link and the parallel line that shows a one-way fault, in `thickness` units.
  private static final double LANE = 3.4;

  /// The total opacity shared among cut links that are too many for marks.
  private static final double CUT_OPACITY_BUDGET = 48;

  /// The total opacity shared among the cut links between sides, and the most that one gets.
  private static final double GAP_OPACITY_BUDGET = 14;

  private static final double MAX_GAP_OPACITY = 0.6;

  private final Palette palette;
  private final boolean isProjector;

  /// The unit of the marks and labels on links, in pixels.
  private final double thickness;

  /// The width of an ordinary link, as a fraction of `thickness`.
  private final double thin;

  /// Creates a painter whose line width is scaled to the cards' font size `em`.
  public LinkPainter(Palette palette, double em) {
    this(palette, em, false);
  }

  public LinkPainter(Palette palette, double em, boolean isProjector) {
    this.palette = palette;
    this.isProjector = isProjector;
    // Both sizes level off, and grow again only on very large screens.
    var scaled = Math.clamp(em * 0.18, 1, Math.max(3.2, em * 0.1));
    this.thickness = isProjector ? Math.max(PROJECTOR_THICKNESS, scaled) : scaled;
    var least = isProjector ? PROJECTOR_WIDTH : 1.25;
    this.thin = Math.clamp(em / 8, least, Math.max(2.25, em * 0.07)) / thickness;
  }

  public void paint(Surface surface, LinkFrame frame) {
    paintLines(surface, frame, ProcessNames.NONE);
    paintMarks(surface, frame, List.of());
  }

  /// Paints the links without their labels and marks.
  public void paintLines(Surface surface, LinkFrame frame, ProcessNames names) {
    var shown = frame.lines().stream().filter(line -> !frame.isFaintCut(line)).toList();
    paintFaintCuts(surface, frame, names);
    var length =
        shown.stream().mapToDouble(line -> line.route().length()).average().orElse(SHORT_LINK);
    var clear = Math.clamp(SHORT_LINK / Math.max(1, length), 1, MAX_SHORT_BOOST);
    var branches = frame.lines().stream().filter(line -> line.weight() == LinkWeight.TREE).toList();
    frame.lines().stream()
        .filter(line -> line.weight() == LinkWeight.FAINT)
        .forEach(line -> line.route().draw(surface, 1, Argb.faded(palette.link(), FAINT_OPACITY)));
    // A projector washes out pale lines.
    var idle = Argb.faded(palette.link(), Math.pow(frame.idleOpacity(), isProjector ? 0.7 : 1));
    var tree =
        Argb.faded(palette.muted(), clear * TREE_OPACITY_BUDGET / Math.max(1, branches.size()));
    var cuts = shown.stream().filter(LinkLine::isCut).toList();
    var areCutsMany = cuts.size() > LinkFrame.MAX_DETAILED_CUTS;
    if (areCutsMany) {
      var pale = Argb.faded(palette.cut(), Math.clamp(CUT_OPACITY_BUDGET / cuts.size(), 0.03, 0.4));
      cuts.forEach(line -> line.route().draw(surface, 1, pale));
    }
    // The tree can use a link that is cut in the opposite direction.
    branches.stream()
        .filter(line -> frame.isFaintCut(line) || (areCutsMany && line.isCut()))
        .forEach(line -> line.route().draw(surface, 1.25 * thickness, tree));
    shown.stream()
        .filter(line -> line.isStrong() && !(areCutsMany && line.isCut()))
        .sorted(Comparator.comparing(line -> line.weight() == LinkWeight.BRIDGE))
        .forEach(line ->
            surface.named(
                () -> names.in(name(line)), () -> line(surface, line, idle, tree, frame)));
  }

  private void paintFaintCuts(Surface surface, LinkFrame frame, ProcessNames names) {
    var cuts = frame.lines().stream().filter(it -> frame.isFaintCut(it) && !it.isHidden()).toList();
    int count = cuts.size();
    var opacity = Math.clamp(GAP_OPACITY_BUDGET / Math.max(1, count), 0.1, MAX_GAP_OPACITY);
    var colour = Argb.faded(palette.cut(), opacity);
    for (var line : cuts) {
      if (count > LinkFrame.MAX_DETAILED_CUTS) {
        line.route().draw(surface, 1, colour);
      } else {
        surface.named(
            () -> names.in(name(line)),
            () -> line.route().dashes(surface, thin * thickness, DASH / 2, DASH_GAP, colour));
      }
    }
  }

  /// Paints what no line may cross: cut marks, and delay labels, which keep clear of `cards`.
  public void paintMarks(Surface surface, LinkFrame frame, Collection<Box> cards) {
    paintDelays(surface, frame, cards);
    frame.lines().stream()
        .map(line -> frame.marks().get(line.pair()))
        .filter(Objects::nonNull)
        .forEach(mark -> paintMark(surface, palette, mark));
  }

  /// Paints the delay labels. A label is omitted if it repeats another and has no free position.
  private void paintDelays(Surface surface, LinkFrame frame, Collection<Box> cards) {
    var taken = new ArrayList<>(cards);
    taken.addAll(frame.marks().values());
    var labelled = new HashSet<String>();
    var crowded = new ArrayList<LinkLine>();
    for (var line : frame.lines()) {
      if (line.degradation().directions() == LinkDegradation.Directions.BOTH
          && line.isStrong()
          && !(line.isCut() || line.isDown())) {
        var strokes = new LinkStrokes(surface, line.degradation(), thickness);
        var free =
            strokes
                .labelPositions(line.route())
                .filter(place -> taken.stream().noneMatch(place::overlaps))
                .findFirst();
        if (free.isPresent()) {
          strokes.paintDelay(free.get(), palette);
          taken.add(free.get());
          labelled.add(line.degradation().delay());
        } else {
          crowded.add(line);
        }
      }
    }
    crowded.sort(Comparator.comparingDouble(line -> -line.route().length()));
    for (var line : crowded) {
      if (labelled.add(line.degradation().delay())) {
        new LinkStrokes(surface, line.degradation(), thickness).paintDelay(line.route(), palette);
      }
    }
  }

  private static String name(LinkLine line) {
    return Stream.of(
            line.pair().toString(),
            line.isCut() ? TEXTS.get("line.cut") : line.isDown() ? TEXTS.get("line.down") : "",
            line.isEncrypted() ? TEXTS.get("line.encrypted") : "")
        .filter(text -> !text.isEmpty())
        .collect(Collectors.joining(", "));
  }

  private void line(Surface surface, LinkLine line, int idle, int tree, LinkFrame frame) {
    if (line.route().length() == 0) {
      return;
    }
    if (line.isSevered()) {
      var color = Argb.faded(palette.cut(), 0.92);
      for (var stub : stubs(line.route(), frame.marks().get(line.pair()))) {
        stub.dashes(surface, Math.max(1.4, thickness), DASH, DASH_GAP, color);
      }
    } else if (line.isOneWay()) {
      var isForwardCut = line.forward() == LinkState.SEVERED;
      oneWay(surface, line.degradation(), isForwardCut ? line.route() : line.route().reversed());
    } else if (line.isDown()) {
      line.route().dashes(surface, thickness * 0.6, 1.5, 7, palette.link());
    } else {
      open(surface, line, idle, tree, thin * (frame.isThinned() ? 1.25 : 2.4));
    }
  }

  /// What remains of a cut link on both sides of the gap around its mark.
  private static List<Route> stubs(Route route, @Nullable Box mark) {
    if (mark == null) {
      return List.of(route);
    }
    var at = route.nearestFraction(mark.center());
    var reach = GAP_REACH * mark.width() / route.length();
    return List.of(
        route.part(0, Math.max(at - reach, MIN_STUB * at)),
        route.reversed().part(0, Math.max(1 - at - reach, MIN_STUB * (1 - at))));
  }

  private void open(Surface surface, LinkLine line, int idle, int tree, double treeFactor) {
    var strokes = new LinkStrokes(surface, line.degradation(), thickness);
    if (line.degradation().directions() != LinkDegradation.Directions.BOTH) {
      var isForward = line.degradation().directions() == LinkDegradation.Directions.FORWARD;
      degradedOneWay(surface, strokes, isForward ? line.route() : line.route().reversed());
      return;
    }
    switch (line.weight()) {
      case HIDDEN, FAINT -> {}
      case LAZY, EAGER ->
          strokes.draw(
              line.route(),
              thin,
              line.degradation().equals(LinkDegradation.NONE) ? idle : palette.link());
      case SELECTED -> strokes.draw(line.route(), thin, palette.link());
      case BACKDROP ->
          strokes.draw(line.route(), thin, Argb.faded(palette.link(), BACKDROP_OPACITY));
      case BAND ->
          strokes.draw(line.route(), BAND_FACTOR, Argb.faded(palette.link(), BAND_OPACITY));
      case BRIDGE -> bridge(surface, strokes, line.route());
      case TREE -> strokes.draw(line.route(), treeFactor, tree);
      case NEXT -> strokes.draw(line.route(), treeFactor, palette.ink());
    }
    if (line.isEncrypted()) {
      padlock(surface, line.route());
    }
  }

  /// The knobs tell the ends of a bridge from the cards that it only passes.
  private void bridge(Surface surface, LinkStrokes strokes, Route route) {
    var width = Math.max(BRIDGE_WIDTH, thickness);
    strokes.draw(route, width / thickness, palette.ink());
    for (var end : List.of(route.start(), route.end())) {
      surface.disc(end.x(), end.y(), 2.2 * width, palette.ink());
    }
  }

  private void degradedOneWay(Surface surface, LinkStrokes strokes, Route route) {
    route.draw(surface, thin * thickness, palette.link());
    var lane = route.offset(LANE * thickness);
    strokes.draw(lane, 1, palette.cut());
    arrow(surface, lane, 0.88, palette.cut());
    strokes.paintDelay(lane, palette);
  }

  /// Draws a cross on a disc, whose halo interrupts the link.
  public static void paintMark(Surface surface, Palette palette, Box mark) {
    var x = mark.center().x();
    var y = mark.center().y();
    var radius = mark.width() / 2;
    var arm = 0.42 * radius;
    surface.disc(x, y, 1.2 * radius, palette.background());
    surface.disc(x, y, radius, palette.cut());
    surface.line(x - arm, y - arm, x + arm, y + arm, radius / 4, palette.background());
    surface.line(x - arm, y + arm, x + arm, y - arm, radius / 4, palette.background());
  }

  /// Draws a one-way cut as two parallel lines, because a bar across a single line would suggest
  /// that both directions are blocked. `route` points in the direction that is cut.
  private void oneWay(Surface surface, LinkDegradation degradation, Route route) {
    var strokes = new LinkStrokes(surface, degradation, thickness);
    strokes.draw(route, thin, palette.link());
    strokes.paintDelay(route.reversed(), palette);
    var lane = route.offset(LANE * thickness);
    var stub = lane.part(0, 0.42);
    stub.dashes(surface, thickness, DASH, DASH_GAP, palette.cut());
    new Segment(stub.offset(-2 * thickness).end(), stub.offset(2.8 * thickness).end())
        .draw(surface, Math.max(2, 1.3 * thickness), palette.cut());
    arrow(surface, route.reversed(), 0.38, palette.muted());
  }

  private void arrow(Surface surface, Route route, double fraction, int color) {
    route.chevron(
        surface, fraction, 3.4 * thickness, 2.4 * thickness, Math.max(1.6, thickness), color);
  }

  /// Draws the padlock of a link that uses mutual TLS, scaled to the link's width.
  private void padlock(Surface surface, Route route) {
    var half = Math.max(3.5, 1.5 * thickness);
    if (route.length() >= 12 * half) {
      // Off-centre, because the links of a mesh cross at their midpoints.
      var at = route.at(0.45);
      var bodyY = at.y() + 0.5 * half;
      surface.disc(at.x(), at.y(), 2.1 * half, palette.background());
      surface.ring(at.x(), bodyY - 0.8 * half, 0.65 * half, 0.32 * half, palette.muted());
      surface.box(at.x(), bodyY, half, 0.75 * half, 0.3 * half, 0, palette.muted());
    }
  }
}
