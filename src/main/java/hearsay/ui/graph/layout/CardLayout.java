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
import java.util.List;
import java.util.Locale;
import java.util.Map;
import java.util.Optional;
import java.util.TreeMap;
import java.util.function.Function;
import java.util.function.Predicate;
import java.util.stream.DoubleStream;
import java.util.stream.Stream;

/// The layout that picks card positions and the largest of the [CardSizes] that fits without
/// overlap. A few cards also leave room for messages on their links, and up to twelve for a cut.
///
/// @param topology its name in lower case
public record CardLayout(
    Box area, List<Part> parts, String topology, TextSize text, CardForm form) {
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
    var whole = new Part(area, names, Shape.of(shape, names.size()));
    return new CardLayout(area, List.of(whole), shape, text, form).plan(_ -> true, positions);
  }

  private int count() {
    return parts.stream().mapToInt(part -> part.names().size()).sum();
  }

  /// Lays out all parts with cards of one size. A dragged card stays within its part.
  CardPlan plan(Predicate<CardMetrics> isAllowed, Map<String, double[]> positions) {
    var sizes =
        CardSizes.of(count(), area.width() * area.height(), text.cards(), form)
            .filter(isAllowed)
            .toList();
    var first = count() <= CardSizes.FEW ? sizesHidingLinks(sizes) : sizesHidingCuts(sizes);
    var plan = sizes.stream().skip(first).flatMap(metrics -> place(metrics).stream()).findFirst();
    if (plan.isPresent() && plan.get().boxes().keySet().stream().anyMatch(positions::containsKey)) {
      // Where a dragged card leaves too little room, all cards shrink instead of changing places.
      var undragged = plan.get();
      plan =
          sizes.stream()
              .skip(sizes.indexOf(undragged.metrics()))
              .flatMap(metrics ->
                  planOf(metrics, part -> dragged(part, undragged, positions, metrics)).stream())
              .findFirst();
    }
    return plan.orElseGet(this::fallbackGrid);
  }

  /// The number of candidate card sizes to skip so that no link of a mesh passes behind a card and,
  /// if possible, each link has room for a message.
  private int sizesHidingLinks(List<CardMetrics> sizes) {
    var isMesh = topology.equals("mesh") || topology.equals("random");
    var leastEm = CardSizes.leastFull(text.cards(), count(), form);
    var best = 0;
    var bestScore = 0.0;
    for (var i = 0;
        i < sizes.size() && bestScore < 1 && sizes.get(i).size() != CardSize.TINY;
        i++) {
      var plan = place(sizes.get(i)).orElse(null);
      if (plan != null) {
        var isSmall = plan.metrics().size() == CardSize.SMALL;
        var isHidden =
            isMesh && !boxes(plan).allMatch(it -> Clearance.haveLineOfSight(it, LINK_CLEARANCE));
        var score =
            messageRoom(plan)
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
  private int sizesHidingCuts(List<CardMetrics> sizes) {
    if (count() > CardSizes.MAX_PRESENTED) {
      return 0;
    }
    var leastArea = MIN_COVERAGE_FOR_CUTS * area.width() * area.height() / count();
    var best = 0;
    var longest = 0.0;
    for (var i = 0;
        i < sizes.size() && longest < CUT_ROOM && sizes.get(i).size() != CardSize.TINY;
        i++) {
      var size = sizes.get(i);
      if (longest == 0 || (size.em() >= MIN_EM_FOR_CUTS && size.area() >= leastArea)) {
        double length =
            place(size).stream()
                .flatMap(this::boxes)
                .mapToDouble(this::shortestLink)
                .min()
                .orElse(0);
        best = length > longest ? i : best;
        longest = Math.max(length, longest);
      }
    }
    return best;
  }

  private double shortestLink(List<Box> cards) {
    return topology.equals("star")
        ? cards.stream()
            .skip(1)
            .mapToDouble(leaf -> Segment.between(cards.getFirst(), leaf).length())
            .min()
            .orElse(Double.POSITIVE_INFINITY)
        : Clearance.shortestLink(cards);
  }

  /// How much of a message fits on the shortest link, from 0 to 1.
  private double messageRoom(CardPlan plan) {
    var em = plan.metrics().em();
    var hasCarts =
        form == CardForm.CART
            && plan.boxes().size() <= 3
            && em >= BARELY_LEGIBLE * text.cards().smallest();
    var cartEms = plan.boxes().size() == 2 ? TWO_CART_MESSAGES_EMS : CART_MESSAGE_EMS;
    var needed = Math.max(MESSAGE_ROOM, (hasCarts ? cartEms : MESSAGE_EMS) * em);
    return boxes(plan).mapToDouble(it -> Clearance.shortestLink(it) / needed).reduce(1, Math::min);
  }

  /// The cards of each part.
  private Stream<List<Box>> boxes(CardPlan plan) {
    return parts.stream().map(part -> part.names().stream().map(plan::box).toList());
  }

  private Optional<CardPlan> place(CardMetrics metrics) {
    return planOf(metrics, part -> place(part, metrics));
  }

  /// Returns the cards relative to the part's area; empty if they do not fit.
  private static Optional<List<Box>> place(Part part, CardMetrics metrics) {
    // Most shapes leave room for the docks anyway, and have longer links without wider gaps.
    return DoubleStream.of(gap(metrics), Math.max(gap(metrics), rowGap(metrics)))
        .distinct()
        .mapToObj(rowGap -> place(part, metrics, rowGap))
        .flatMap(Optional::stream)
        .findFirst();
  }

  private static Optional<List<Box>> place(Part part, CardMetrics metrics, double rowGap) {
    var gap = gap(metrics);
    var area = new Box(0, 0, part.area().width(), part.area().height());
    var inner = area.grown(-margin(area));
    var cell = new Box(0, 0, metrics.width() + gap, metrics.height() + rowGap);
    // The wider gap lies only between the cards. The lowest ones then move up for their docks.
    var top = inner.y() - (rowGap - gap) / 2;
    var height = inner.height() + rowGap - gap;
    var boxes =
        part.shape().centers(part.names().size(), inner.width(), height, cell).stream()
            .map(at -> box(area, new Point(inner.x() + at.x(), top + at.y()), metrics))
            .toList();
    return Optional.of(boxes)
        .filter(_ -> metrics.height() + metrics.dockHeight() + margin(area) / 2 <= area.height())
        .filter(_ -> isClear(boxes, area, gap / 2) && haveDocks(boxes, metrics));
  }

  /// The least distance from a card to one below it. A full card may have a lasting badge.
  private static double rowGap(CardMetrics metrics) {
    var badge = metrics.size() == CardSize.FULL ? CardPlan.BADGE_HEIGHT_EM * metrics.em() : 0;
    return metrics.dockHeight() + badge;
  }

  /// Whether no card stands in the dock of another, but for a pixel that rounding may take.
  static boolean haveDocks(Collection<Box> cards, CardMetrics metrics) {
    var below = rowGap(metrics) - 1;
    return below <= 0
        || Clearance.areApart(
            cards.stream()
                .map(it -> new Box(it.x(), it.y(), it.width(), it.height() + below))
                .toList(),
            0);
  }

  /// Moves cards apart, so that each keeps its dock within an area.
  static List<Box> separate(
      List<Box> cards, List<Boolean> isPinned, Box area, double gap, CardMetrics metrics) {
    double dock = metrics.dockHeight();
    var docked =
        cards.stream().map(it -> new Box(it.x(), it.y(), it.width(), it.height() + dock)).toList();
    return Separation.separate(docked, isPinned, area.width(), area.height(), gap).stream()
        .map(it -> new Box(it.x(), it.y(), metrics.width(), metrics.height()))
        .toList();
  }

  /// Moves the dragged cards to their positions, and pushes the others out of their way.
  private Optional<List<Box>> dragged(
      Part part, CardPlan plan, Map<String, double[]> positions, CardMetrics metrics) {
    var own = new Box(0, 0, part.area().width(), part.area().height());
    var boxes = new ArrayList<Box>();
    for (var name : part.names()) {
      var at = positions.get(name);
      var center =
          at == null
              ? plan.box(name).center()
              : new Point(at[0] * area.width(), at[1] * area.height());
      var within = new Point(center.x() - part.area().x(), center.y() - part.area().y());
      boxes.add(box(own, within, metrics));
    }
    var isPinned = part.names().stream().map(positions::containsKey).toList();
    var gap = Math.min(gap(metrics), 8);
    var placed = separate(boxes, isPinned, own, gap, metrics);
    return Optional.of(placed).filter(_ -> isClear(placed, own, 2));
  }

  private static Box box(Box area, Point center, CardMetrics metrics) {
    double margin = margin(area) / 2;
    return Box.around(center, metrics.width(), metrics.height())
        .clampedTo(
            area.width(), area.height() - Math.max(0, metrics.dockHeight() - margin), margin);
  }

  private static double margin(Box area) {
    return Math.min(MARGIN, area.height() / 50);
  }

  /// The gap between cards, in pixels. Between full cards, it is wide enough for clicking a link.
  static double gap(CardMetrics metrics) {
    return switch (metrics.size()) {
      case FULL -> (metrics.fit() == CardFit.DENSE ? 1 : 1.6) * metrics.em();
      case SMALL -> 0.7 * metrics.em();
      case TINY -> Math.max(1.5, metrics.width() * 0.3);
    };
  }

  private static boolean isClear(List<Box> boxes, Box area, double gap) {
    return boxes.stream().allMatch(area::contains) && Clearance.areApart(boxes, gap);
  }

  /// Lays out the nodes in a grid, which always fits. Used when even the smallest cards overlap.
  private CardPlan fallbackGrid() {
    var cell = parts.stream().mapToDouble(CardLayout::gridCell).min().orElseThrow();
    var metrics = CardMetrics.tiny(cell * 0.8, Double.MAX_VALUE);
    return planOf(metrics, part -> Optional.of(grid(part, metrics))).orElseThrow();
  }

  private static List<Box> grid(Part part, CardMetrics metrics) {
    var area = part.area();
    return RowsLayout.rows(part.names().size(), columns(part), area.width(), area.height(), false)
        .stream()
        .map(center -> Box.around(center, metrics.width(), metrics.height()))
        .toList();
  }

  private static int columns(Part part) {
    var aspect = part.area().width() / part.area().height();
    return Math.max(1, (int) Math.ceil(Math.sqrt(part.names().size() * aspect)));
  }

  private static double gridCell(Part part) {
    var rows = Math.ceilDiv(part.names().size(), columns(part));
    return Math.min(part.area().width() / columns(part), part.area().height() / rows);
  }

  /// Joins the cards of all parts; empty if those of some part do not fit.
  private Optional<CardPlan> planOf(
      CardMetrics metrics, Function<Part, Optional<List<Box>>> cards) {
    var placed = new TreeMap<String, Box>(NodeNames.ORDER);
    for (var part : parts) {
      var boxes = cards.apply(part).orElse(null);
      if (boxes == null) {
        return Optional.empty();
      }
      for (var i = 0; i < boxes.size(); i++) {
        placed.put(part.names().get(i), boxes.get(i).moved(part.area().x(), part.area().y()));
      }
    }
    return Optional.of(new CardPlan(metrics, placed));
  }
}
