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
import java.util.stream.Collectors;

/// The links of a row of opened cards, as nested arcs above it. The further apart two cards are,
/// the higher their arc rises. Neighbours keep a straight link if it has room for messages.
public final class Arcs {
  /// The length of a straight link on which a named message fits in each direction, in em.
  public static final double STRAIGHT_EMS = 11;

  /// The room above the highest arc, for a message on it, in em.
  private static final double HEADROOM_EMS = 1.3;

  /// The greatest height per level of nesting, in em.
  private static final double MAX_LEVEL_EMS = 4;

  /// The distance between the ends of two arcs on one card, in em.
  private static final double FOOT_EMS = 1.3;

  /// An arc starts this far above its card, in pixels, so that rounding cannot hide its foot.
  private static final double LIFT = 2;

  /// The exponent that flattens an arc: 1 gives half an ellipse, and 0 three sides of a rectangle.
  private static final double ROUNDNESS = 0.7;

  private static final int LEGS = 24;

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
    var ceiling = plan.islands().stream().mapToDouble(it -> it.body().y()).max().orElse(area.y());
    var arcs = new Arcs(plan);
    var shapes = new HashMap<Link, Route>();
    // The links within islands use the whole height, and do not share it with those between them.
    pairs.stream()
        .collect(
            Collectors.partitioningBy(it -> plan.islandOf(it.from()) == plan.islandOf(it.to())))
        .values()
        .forEach(some -> shapes.putAll(arcs.shapes(some, ceiling)));
    return new Bends(shapes);
  }

  private Map<Link, Route> shapes(List<Link> pairs, double ceiling) {
    var arcs = pairs.stream().filter(pair -> !isStraight(pair)).toList();
    var spans = arcs.stream().map(this::span).distinct().sorted().toList();
    var room = plan.box(row.getFirst()).y() - LIFT - ceiling;
    var highest =
        Math.min(room - Math.min(HEADROOM_EMS * em, room / 5), spans.size() * MAX_LEVEL_EMS * em);
    var shapes = new HashMap<Link, Route>();
    for (var pair : arcs) {
      // The lowest arc gets half a level more, to clear the badges of the cards.
      var height = highest * (spans.indexOf(span(pair)) + 1.5) / (spans.size() + 0.5);
      var from = plan.box(pair.from());
      var to = plan.box(pair.to());
      var points = new ArrayList<>(List.of(from.center()));
      points.addAll(arc(foot(pair), foot(pair.reversed()), height));
      points.add(to.center());
      shapes.put(pair, Bends.shape(from, Route.through(points), to));
    }
    return shapes;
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
    return new Point(
        card.center().x() + (place - row.size() / 2.0) * FOOT_EMS * em, card.y() - LIFT);
  }

  private static List<Point> arc(Point start, Point end, double height) {
    var points = new ArrayList<Point>();
    for (var step = 0; step <= LEGS; step++) {
      var angle = Math.PI * step / LEGS;
      var across = Math.copySign(Math.pow(Math.abs(Math.cos(angle)), ROUNDNESS), Math.cos(angle));
      var base = start.toward(end, (1 - across) / 2);
      points.add(new Point(base.x(), base.y() - height * Math.pow(Math.sin(angle), ROUNDNESS)));
    }
    return points;
  }
}
