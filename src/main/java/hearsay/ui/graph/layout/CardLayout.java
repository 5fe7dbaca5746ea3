package hearsay.ui.graph.layout;

import hearsay.journal.event.NodeNames;
import hearsay.ui.draw.TextSize;
import hearsay.ui.graph.geometry.Box;
import hearsay.ui.graph.geometry.Clearance;
import hearsay.ui.graph.geometry.Point;
import hearsay.ui.graph.geometry.Segment;
import hearsay.ui.graph.geometry.Separation;
import hearsay.ui.graph.model.CardFit;
import hearsay.ui.graph.model.CardForm;
import hearsay.ui.graph.model.CardMetrics;
import hearsay.ui.graph.model.CardPlan;
import hearsay.ui.graph.model.CardSize;
import java.util.ArrayList;
import java.util.Collection;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Locale;
import java.util.Map;
import java.util.Optional;

/// The layout that picks card positions and the largest of the [CardSizes] that fits without
/// overlap. A few cards also leave room for messages on their links, and up to twelve for a cut.
public final class CardLayout {
  private static final double MARGIN = 14;

  /// The minimum gap, in pixels, between a link and a card it passes.
  private static final double LINK_CLEARANCE = 6;

  /// The length of a link that has room for a message with one entry: in pixels, and in em if the
  /// font is large.
  private static final double MESSAGE_ROOM = 80;

  private static final double MESSAGE_EMS = 3.3;

  /// The same for a message with a cart, in em. Among more than three carts, badges move aside.
  private static final double CART_MESSAGE_EMS = 9;

  /// Two carts have a single link, on which a message waits in each direction.
  private static final double TWO_CART_MESSAGES_EMS = 11;

  /// Below this fraction of the smallest font, a cart's legibility outweighs room for messages.
  private static final double BARELY_LEGIBLE = 0.9;

  /// What a small card is worth beside a full one. That of a counter still shows its entries.
  private static final double SMALL_WEIGHT = 0.25;

  private static final double SMALL_COUNTER_WEIGHT = 0.45;

  /// The length of a link that shows on both sides of a cut's mark, in pixels.
  static final double CUT_ROOM = 54;

  /// Cards do not shrink for `CUT_ROOM` below this font size, or this fraction of the area.
  private static final double MIN_EM_FOR_CUTS = 14;

  private static final double MIN_COVERAGE_FOR_CUTS = 0.2;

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
    var sizes =
        CardSizes.of(names.size(), area.width() * area.height(), text.cards(), form).toList();
    var isFew = names.size() <= CardSizes.FEW;
    var first =
        isFew
            ? sizesHidingLinks(sizes, area, names, shape, text, form)
            : sizesHidingCuts(sizes, area, names, shape);
    var plan =
        sizes.stream()
            .skip(first)
            .flatMap(metrics -> place(area, names, shape, metrics).stream())
            .findFirst();
    if (plan.isPresent() && names.stream().anyMatch(positions::containsKey)) {
      // Where a dragged card leaves too little room, all cards shrink instead of changing places.
      var undragged = plan.get();
      plan =
          sizes.stream()
              .skip(sizes.indexOf(undragged.metrics()))
              .flatMap(metrics -> dragged(area, undragged, positions, metrics).stream())
              .findFirst();
    }
    return plan.orElseGet(() -> fallbackGrid(area, names));
  }

  /// The number of candidate card sizes to skip so that no link of a mesh passes behind a card and,
  /// if possible, each link has room for a message.
  private static int sizesHidingLinks(
      List<CardMetrics> sizes,
      Box area,
      List<String> names,
      String topology,
      TextSize text,
      CardForm form) {
    var isMesh = topology.equals("mesh") || topology.equals("random");
    var leastEm = CardSizes.leastFull(text.cards(), names.size(), form);
    var best = 0;
    var bestScore = 0.0;
    for (var i = 0; i < sizes.size() && bestScore < 1 && sizes.get(i).size() != CardSize.DOT; i++) {
      var plan = place(area, names, topology, sizes.get(i)).orElse(null);
      if (plan != null) {
        var isSmall = plan.metrics().size() == CardSize.SMALL;
        var isHidden = isMesh && !Clearance.haveLineOfSight(boxes(plan), LINK_CLEARANCE);
        var score =
            messageRoom(plan, text, form)
                * (isHidden ? RingLayout.HIDDEN_LINK_WEIGHT : 1)
                * (!isSmall ? 1 : form.isPlainCounter() ? SMALL_COUNTER_WEIGHT : SMALL_WEIGHT);
        best = score > bestScore ? i : best;
        bestScore = Math.max(score, bestScore);
        if (isSmall && plan.metrics().em() <= leastEm) {
          break; // links are not worth a font below that of full cards
        }
      }
    }
    return best;
  }

  /// The number of candidate card sizes to skip so that each link has room for a cut, or as much
  /// room as legible cards allow.
  private static int sizesHidingCuts(
      List<CardMetrics> sizes, Box area, List<String> names, String topology) {
    if (names.size() > CardSizes.MAX_PRESENTED) {
      return 0;
    }
    var leastArea = MIN_COVERAGE_FOR_CUTS * area.width() * area.height() / names.size();
    var best = 0;
    var longest = 0.0;
    for (var i = 0;
        i < sizes.size() && longest < CUT_ROOM && sizes.get(i).size() != CardSize.DOT;
        i++) {
      var size = sizes.get(i);
      if (longest == 0 || (size.em() >= MIN_EM_FOR_CUTS && size.area() >= leastArea)) {
        double length =
            place(area, names, topology, size)
                .map(plan -> shortestLink(boxes(plan), topology))
                .orElse(0.0);
        best = length > longest ? i : best;
        longest = Math.max(length, longest);
      }
    }
    return best;
  }

  private static double shortestLink(List<Box> cards, String topology) {
    return topology.equals("star")
        ? cards.stream()
            .skip(1)
            .mapToDouble(leaf -> Segment.between(cards.getFirst(), leaf).length())
            .min()
            .orElseThrow()
        : Clearance.shortestLink(cards);
  }

  /// How much of a message fits on the shortest link, from 0 to 1.
  private static double messageRoom(CardPlan plan, TextSize text, CardForm form) {
    var em = plan.metrics().em();
    var hasCarts =
        form == CardForm.CART
            && plan.boxes().size() <= 3
            && em >= BARELY_LEGIBLE * text.cards().smallest();
    var cartEms = plan.boxes().size() == 2 ? TWO_CART_MESSAGES_EMS : CART_MESSAGE_EMS;
    var needed = Math.max(MESSAGE_ROOM, (hasCarts ? cartEms : MESSAGE_EMS) * em);
    return Math.min(1, Clearance.shortestLink(boxes(plan)) / needed);
  }

  private static List<Box> boxes(CardPlan plan) {
    return List.copyOf(plan.boxes().values());
  }

  private static Optional<CardPlan> place(
      Box area, List<String> names, String topology, CardMetrics metrics) {
    var gap = gap(metrics);
    var inner = area.grown(-margin(area));
    var cell = new Box(0, 0, metrics.width() + gap, metrics.height() + gap);
    var boxes =
        centers(inner.width(), inner.height(), names.size(), topology, cell).stream()
            .map(at -> box(area, new Point(inner.x() + at.x(), inner.y() + at.y()), metrics))
            .toList();
    return isClear(boxes, area, gap / 2)
        ? Optional.of(planOf(metrics, names, boxes))
        : Optional.empty();
  }

  /// Moves the dragged cards to their positions, and pushes the others out of their way.
  private static Optional<CardPlan> dragged(
      Box area, CardPlan plan, Map<String, double[]> positions, CardMetrics metrics) {
    var names = List.copyOf(plan.boxes().keySet());
    var boxes = new ArrayList<Box>();
    for (var name : names) {
      var at = positions.get(name);
      var center =
          at == null
              ? plan.box(name).center()
              : new Point(at[0] * area.width(), at[1] * area.height());
      boxes.add(box(area, center, metrics));
    }
    var isPinned = names.stream().map(positions::containsKey).toList();
    var gap = Math.min(gap(metrics), 8);
    var placed = Separation.separate(boxes, isPinned, area.width(), area.height(), gap);
    return isClear(placed, area, 2)
        ? Optional.of(planOf(metrics, names, placed))
        : Optional.empty();
  }

  private static Box box(Box area, Point center, CardMetrics metrics) {
    return Box.around(center, metrics.width(), metrics.height())
        .clampedTo(area.width(), area.height(), margin(area) / 2);
  }

  private static double margin(Box area) {
    return Math.min(MARGIN, area.height() / 50);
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
