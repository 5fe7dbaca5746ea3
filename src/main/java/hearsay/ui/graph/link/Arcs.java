package hearsay.ui.graph.link;

import hearsay.journal.event.Link;
import hearsay.ui.graph.geometry.Box;
import hearsay.ui.graph.geometry.Point;
import hearsay.ui.graph.geometry.Route;
import hearsay.ui.graph.model.Bends;
import hearsay.ui.graph.model.CardPlan;
import java.util.ArrayList;
import java.util.Comparator;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Objects;

/// The links of a row of opened cards, as nested arcs above it. The further apart two cards are,
/// the higher their arc rises. Neighbours keep a straight link if it has room for messages.
public final class Arcs {
  /// The length of a straight link on which a named message fits in each direction, in em.
  public static final double STRAIGHT_EMS = 11;

  /// The room above the highest arc, for a message on it, in em.
  private static final double HEADROOM_EMS = 1;

  /// The greatest height per level of nesting, in em.
  private static final double MAX_LEVEL_EMS = 4;

  /// The distance between the ends of two arcs on one card, in em.
  private static final double FOOT_EMS = 1.3;

  /// The most that all the ends on one card take, in em. It keeps the lowest arcs long enough.
  private static final double FEET_EMS = 7;

  /// An arc starts this far above its card, in pixels, so that rounding cannot hide its foot.
  private static final double LIFT = 2;

  /// The exponent that flattens an arc: 1 gives half an ellipse, and 0 three sides of a rectangle.
  private static final double ROUNDNESS = 0.7;

  private static final int LEGS = 36;

  /// The height below the lowest level, which lifts it above the badges of the cards, in levels.
  private static final double BASE = 0.5;

  /// The arcs of one height. Those between islands are cut, so they lie close together on top.
  ///
  /// @param span 1 for neighbours, 2 for cards with one between them, and so on
  private record Level(boolean isBetweenIslands, int span) {
    static final Comparator<Level> UPWARD =
        Comparator.comparing(Level::isBetweenIslands).thenComparingInt(Level::span);

    double share() {
      return isBetweenIslands ? 0.3 : 1;
    }
  }

  private final CardPlan plan;
  private final List<String> row;
  private final double em;

  private Arcs(CardPlan plan) {
    this.plan = plan;
    row =
        plan.boxes().keySet().stream()
            .sorted(Comparator.comparingDouble(card -> plan.box(card).x()))
            .toList();
    em = plan.metrics().em();
  }

  /// Whether a plan has its cards in one row.
  static boolean isRow(CardPlan plan) {
    return plan.boxes().values().stream().mapToDouble(Box::y).distinct().count() == 1;
  }

  /// The shapes of the links between `pairs` of cards, within an area and below any headings.
  static Bends of(CardPlan plan, List<Link> pairs, Box area) {
    return new Arcs(plan).bends(pairs, area);
  }

  private Bends bends(List<Link> pairs, Box area) {
    var arcs = pairs.stream().filter(pair -> !isStraight(pair)).toList();
    var heights = heights(arcs.stream().map(this::level).distinct().toList(), room(area));
    var shapes = new HashMap<Link, Route>();
    for (var pair : arcs) {
      double height = Objects.requireNonNull(heights.get(level(pair)));
      var from = plan.box(pair.from());
      var to = plan.box(pair.to());
      var points = new ArrayList<>(List.of(from.center()));
      points.addAll(arc(foot(pair), foot(pair.reversed()), height));
      points.add(to.center());
      shapes.put(pair, Bends.shape(from, Route.through(points), to));
    }
    return new Bends(shapes);
  }

  /// The height that arcs may take, in pixels.
  private double room(Box area) {
    var ceiling =
        plan.islands().isEmpty()
            ? area.y() + HEADROOM_EMS * em
            : plan.islands().getFirst().body().y() + LIFT;
    return Math.max(1, plan.box(row.getFirst()).y() - LIFT - ceiling);
  }

  private Map<Level, Double> heights(List<Level> levels, double room) {
    var total = BASE + levels.stream().mapToDouble(Level::share).sum();
    var unit = Math.min(room / total, MAX_LEVEL_EMS * em);
    var heights = new HashMap<Level, Double>();
    var height = BASE * unit;
    for (var level : levels.stream().sorted(Level.UPWARD).toList()) {
      height += level.share() * unit;
      heights.put(level, height);
    }
    return heights;
  }

  private Level level(Link pair) {
    return new Level(plan.islandOf(pair.from()) != plan.islandOf(pair.to()), span(pair));
  }

  private int span(Link pair) {
    return Math.abs(row.indexOf(pair.to()) - row.indexOf(pair.from()));
  }

  private boolean isStraight(Link pair) {
    var distance = Math.abs(plan.box(pair.to()).x() - plan.box(pair.from()).x());
    return span(pair) == 1 && distance - plan.metrics().width() >= STRAIGHT_EMS * em;
  }

  /// Where an arc leaves the card of its sender. Every other card has a place there, in an order in
  /// which the arcs of one card do not cross: the nearer the card, the further out on its side.
  private Point foot(Link link) {
    var card = plan.box(link.from());
    var place = Math.floorMod(row.indexOf(link.from()) - row.indexOf(link.to()), row.size());
    var step = Math.min(FOOT_EMS, FEET_EMS / (row.size() - 1)) * em;
    return new Point(card.center().x() + (place - row.size() / 2.0) * step, card.y() - LIFT);
  }

  private static List<Point> arc(Point start, Point end, double height) {
    var points = new ArrayList<Point>();
    for (var step = 0; step <= LEGS; step++) {
      // The legs are shorter near the ends, where the arc bends most.
      var along = (double) step / LEGS;
      var angle = Math.PI * (along + (1 - Math.cos(Math.PI * along)) / 2) / 2;
      var across = Math.copySign(Math.pow(Math.abs(Math.cos(angle)), ROUNDNESS), Math.cos(angle));
      var base = start.toward(end, (1 - across) / 2);
      points.add(new Point(base.x(), base.y() - height * Math.pow(Math.sin(angle), ROUNDNESS)));
    }
    return points;
  }
}
