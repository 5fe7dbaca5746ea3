package hearsay.ui.graph.layout;

import hearsay.journal.event.NodeNames;
import hearsay.ui.draw.TextSize;
import hearsay.ui.graph.geometry.Box;
import hearsay.ui.graph.geometry.Clearance;
import hearsay.ui.graph.geometry.Point;
import hearsay.ui.graph.geometry.Separation;
import hearsay.ui.graph.model.CardFit;
import hearsay.ui.graph.model.CardForm;
import hearsay.ui.graph.model.CardMetrics;
import hearsay.ui.graph.model.CardPlan;
import hearsay.ui.graph.model.CardSize;
import java.util.ArrayList;
import java.util.Collection;
import java.util.Comparator;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Locale;
import java.util.Map;
import java.util.Optional;
import java.util.stream.DoubleStream;
import java.util.stream.Stream;

/// The layout that picks card positions and the largest card size that fits without overlap. Full
/// cards are used if they cover at most [#MAX_FULL_COVERAGE] of the graph area. Otherwise, nodes
/// are drawn as small cards or, if those do not fit either, as discs.
public final class CardLayout {
  /// The fraction of the graph area that full cards may cover without hiding the links.
  static final double MAX_FULL_COVERAGE = 0.30;

  /// The fraction of the graph area that `TIGHT` or `DENSE` cards may cover in a cluster of up to
  /// `FEW` nodes. The limit is high because these cards are easier to read than small cards.
  static final double MAX_FEW_COVERAGE = 0.40;

  static final int FEW = 6;

  /// The fraction of the graph area that cards may cover if their font exceeds the preferred size,
  /// except on a projector.
  private static final double MAX_GROWN_COVERAGE = 0.27;

  private static final double MAX_SMALL_COVERAGE = 0.40;

  /// Clusters of up to this size accept a smaller font to keep their + buttons or, on discs, their
  /// names, which the narration uses.
  private static final int MAX_ALWAYS_NAMED = 12;

  private static final double SMALLEST_NAME = 12;
  private static final double MIN_LECTURE_EM = 16;

  /// The smallest fonts of cards with a buffer, in pixels. They are low because a disc has none.
  private static final double MIN_BUFFER_EM = 14;

  private static final double MIN_SMALL_BUFFER_EM = 11;

  private static final double SMALLEST_DISC = 5;
  private static final double MARGIN = 14;

  /// The minimum gap, in pixels, between a link and a card it passes. A cut symbol fits in the gap.
  private static final double LINK_CLEARANCE = 6;

  /// The length, in pixels, of a link that has room for a message with one entry.
  private static final double MESSAGE_ROOM = 80;

  /// The same for a message with a cart, in em. Among more than three carts, badges move aside.
  private static final double CART_MESSAGE_EMS = 7;

  /// The same on a projector, where the cards matter more.
  private static final double PROJECTOR_CART_MESSAGE_EMS = 5;

  /// Below this fraction of the smallest font, a cart's legibility outweighs room for messages.
  private static final double BARELY_LEGIBLE = 0.8;

  /// The length, in em, that links between barely legible carts keep.
  private static final double MIN_CART_LINK_EMS = 2;

  private CardLayout() {}

  /// Lays out the cards of counters.
  public static CardPlan plan(
      double width,
      double height,
      Collection<String> nodes,
      String topology,
      Map<String, double[]> positions,
      TextSize text) {
    return plan(width, height, nodes, topology, positions, text, CardForm.COUNTER);
  }

  /// Lays out the nodes in an area of `width` × `height` pixels.
  ///
  /// @param positions the positions of dragged nodes, as fractions (x, y) of the area
  public static CardPlan plan(
      double width,
      double height,
      Collection<String> nodes,
      String topology,
      Map<String, double[]> positions,
      TextSize text,
      CardForm form) {
    var names = NodeNames.sorted(nodes);
    var area = new Box(0, 0, Math.max(1, width), Math.max(1, height));
    var shape = topology.toLowerCase(Locale.ROOT);
    var sizes = sizes(names.size(), area.width() * area.height(), text, form).toList();
    var isSmallMesh = names.size() <= FEW && (shape.equals("mesh") || shape.equals("random"));
    return sizes.stream()
        .skip(isSmallMesh ? sizesHidingLinks(sizes, area, names, text, form) : 0)
        .map(metrics -> place(area, names, shape, positions, metrics))
        .flatMap(Optional::stream)
        .findFirst()
        .orElseGet(() -> fallbackGrid(area, names));
  }

  /// The number of candidate card sizes to skip so that no link passes behind a full card and, if
  /// possible, each link has room for a message. The check ignores where the user has dragged
  /// cards, so dragging never resizes them.
  private static int sizesHidingLinks(
      List<CardMetrics> sizes, Box area, List<String> names, TextSize text, CardForm form) {
    return sizes.stream()
        .filter(metrics -> metrics.size() == CardSize.FULL)
        .flatMap(metrics -> place(area, names, "mesh", Map.of(), metrics).stream())
        .filter(
            plan -> Clearance.haveLineOfSight(List.copyOf(plan.boxes().values()), LINK_CLEARANCE))
        .max(Comparator.comparingDouble(plan -> messageRoom(plan, text, form)))
        .map(plan -> sizes.indexOf(plan.metrics()))
        .orElse(0);
  }

  /// How much of a message fits on the shortest link, from 0 to 1.
  private static double messageRoom(CardPlan plan, TextSize text, CardForm form) {
    var em = plan.metrics().em();
    var usualEms = text.isForProjector() ? PROJECTOR_CART_MESSAGE_EMS : CART_MESSAGE_EMS;
    var cartEms = em < BARELY_LEGIBLE * text.smallest() ? MIN_CART_LINK_EMS : usualEms;
    var needed = form != CardForm.CART || plan.boxes().size() > 3 ? MESSAGE_ROOM : cartEms * em;
    return Math.min(1, Clearance.shortestLink(List.copyOf(plan.boxes().values())) / needed);
  }

  /// The sizes to try for `count` cards in an area of `pixels` square pixels, best first.
  static Stream<CardMetrics> sizes(int count, double pixels, TextSize text, CardForm form) {
    var cards =
        switch (form) {
          case COUNTER -> counterCards(text, count);
          case BUFFER -> bufferCards(text);
          case CART -> CartSizes.of(text, count);
        };
    return Stream.concat(cards, discs(text, count))
        .filter(metrics -> count * metrics.area() <= maxCoverage(metrics, text, count) * pixels);
  }

  private static Stream<CardMetrics> discs(TextSize text, int count) {
    var name =
        count <= MAX_ALWAYS_NAMED
            ? Math.min(SMALLEST_NAME, text.smallestName())
            : text.smallestName();
    return steps(3.7 * text.preferred(), SMALLEST_DISC, 0.95)
        .mapToObj(diameter -> CardMetrics.dot(diameter, name));
  }

  private static Stream<CardMetrics> counterCards(TextSize text, int count) {
    // Finer steps leave less of a projector unused.
    var step = text.isForProjector() && count <= FEW ? 0.99 : 0.96;
    var full = steps(text.largest(), text.smallest(), step).mapToObj(CardMetrics::full);
    var tight = Stream.of(CardMetrics.tight(text.smallest()));
    // A full card shows its entries, which is worth a smaller font.
    var smallestDense =
        count <= FEW ? Math.min(text.smallest(), smallestOfFew(text)) : text.smallest();
    var dense =
        steps(text.smallest(), smallestDense, 0.96)
            .mapToObj(CardMetrics::dense)
            .filter(metrics -> CardMetrics.canBeDense(metrics.em()));
    var small = steps(text.preferred(), text.smallest(), 0.96).mapToObj(CardMetrics::small);
    var least =
        Stream.of(CardMetrics.small(smallestOfFew(text)))
            .filter(metrics -> count <= MAX_ALWAYS_NAMED && metrics.em() < text.smallest());
    return Stream.of(full, tight, dense, small, least).flatMap(sizes -> sizes);
  }

  private static Stream<CardMetrics> bufferCards(TextSize text) {
    var least = text.smallest();
    var roomy = Math.min(text.largest(), 1.25 * least);
    return Stream.of(
            steps(text.largest(), roomy, 0.96).mapToObj(CardMetrics::full),
            steps(roomy, Math.min(least, MIN_BUFFER_EM), 0.96).mapToObj(CardMetrics::dense),
            steps(least, Math.min(least, MIN_SMALL_BUFFER_EM), 0.96).mapToObj(CardMetrics::small))
        .flatMap(sizes -> sizes.map(CardMetrics::withBuffer));
  }

  /// The minimum font size in a small cluster. It is low so that cards with a + button still fit.
  private static double smallestOfFew(TextSize text) {
    return Math.max(MIN_LECTURE_EM, 0.75 * text.smallest());
  }

  static DoubleStream steps(double from, double to, double factor) {
    return DoubleStream.concat(
        DoubleStream.iterate(from, size -> size > to, size -> size * factor), DoubleStream.of(to));
  }

  private static Optional<CardPlan> place(
      Box area,
      List<String> names,
      String topology,
      Map<String, double[]> positions,
      CardMetrics metrics) {
    var gap = gap(metrics);
    var margin = Math.min(MARGIN, area.height() / 20);
    var innerWidth = area.width() - 2 * margin;
    var innerHeight = area.height() - 2 * margin;
    var cell = new Box(0, 0, metrics.width() + gap, metrics.height() + gap);
    var centers = centers(innerWidth, innerHeight, names.size(), topology, cell);
    var boxes = new ArrayList<Box>();
    var isPinned = new ArrayList<Boolean>();
    for (var i = 0; i < names.size(); i++) {
      var dragged = positions.get(names.get(i));
      var center =
          dragged == null
              ? new Point(centers.get(i).x() + margin, centers.get(i).y() + margin)
              : new Point(dragged[0] * area.width(), dragged[1] * area.height());
      isPinned.add(dragged != null);
      boxes.add(
          Box.around(center, metrics.width(), metrics.height())
              .clampedTo(area.width(), area.height(), margin / 2));
    }
    var isMoved = isPinned.contains(true);
    var placed =
        isMoved
            ? Separation.separate(boxes, isPinned, area.width(), area.height(), Math.min(gap, 8))
            : boxes;
    return isClear(placed, area, isMoved ? 2 : gap / 2)
        ? Optional.of(planOf(metrics, names, placed))
        : Optional.empty();
  }

  private static double maxCoverage(CardMetrics metrics, TextSize text, int count) {
    return switch (metrics.size()) {
      case FULL -> {
        if (metrics.fit() != CardFit.ROOMY && count <= FEW) {
          yield MAX_FEW_COVERAGE;
        }
        var isGrown = metrics.em() > text.preferred() && !text.isForProjector();
        yield isGrown ? MAX_GROWN_COVERAGE : MAX_FULL_COVERAGE;
      }
      case SMALL -> MAX_SMALL_COVERAGE;
      case DOT -> 1;
    };
  }

  /// The gap between cards, in pixels. Between full cards, it is wide enough for clicking a link.
  static double gap(CardMetrics metrics) {
    return switch (metrics.size()) {
      case FULL -> (metrics.fit() == CardFit.DENSE ? 1 : 1.6) * metrics.em();
      case SMALL -> 0.7 * metrics.em();
      case DOT -> Math.max(1.5, metrics.width() * 0.3);
    };
  }

  private static List<Point> centers(
      double width, double height, int count, String topology, Box cell) {
    return switch (topology) {
      case "grid" -> RowsLayout.grid(count, width, height);
      case "line" -> RowsLayout.line(count, width, height, cell);
      case "star" -> StarLayout.centers(count, width, height, cell);
      case "ring" -> RingLayout.centers(count, width, height, cell);
      default ->
          count < SunflowerLayout.MIN_COUNT
              ? RingLayout.centers(count, width, height, cell)
              : SunflowerLayout.centers(count, width, height, cell);
    };
  }

  private static boolean isClear(List<Box> boxes, Box area, double gap) {
    return boxes.stream().allMatch(area::contains) && Clearance.areApart(boxes, gap);
  }

  /// Lays out the nodes in a grid, which always fits. Used when even the smallest discs overlap.
  private static CardPlan fallbackGrid(Box area, List<String> names) {
    var columns =
        Math.max(1, (int) Math.ceil(Math.sqrt(names.size() * area.width() / area.height())));
    var rows = (names.size() + columns - 1) / columns;
    var cell = Math.min(area.width() / columns, area.height() / rows);
    var metrics = CardMetrics.dot(cell * 0.8, Double.MAX_VALUE);
    var boxes =
        RowsLayout.rows(names.size(), columns, area.width(), area.height(), false).stream()
            .map(center -> Box.around(center, metrics.width(), metrics.height()))
            .toList();
    return planOf(metrics, names, boxes);
  }

  private static CardPlan planOf(CardMetrics metrics, List<String> names, List<Box> boxes) {
    var placed = new LinkedHashMap<String, Box>();
    for (var i = 0; i < names.size(); i++) {
      placed.put(names.get(i), boxes.get(i));
    }
    return new CardPlan(metrics, placed);
  }
}
