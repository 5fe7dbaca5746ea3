package hearsay.ui.graph.model;

import hearsay.journal.event.Link;
import hearsay.ui.graph.geometry.Box;
import hearsay.ui.graph.geometry.Route;
import java.util.Collections;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import org.jspecify.annotations.Nullable;

/// The position and size of every card.
///
/// @param boxes the non-overlapping bounds by card name, in natural name order
/// @param collapsed the external nodes that share the card named [CollapsedNodes#NAME]
/// @param collapsedMetrics the dimensions of the shared card, which may be smaller than the others
/// @param islands the sides of a partition in screen order; empty unless they stand apart
/// @param bends the shapes of the links that are not straight
/// @param opened the dimensions of a card that is opened among closed ones, and may cover them
public record CardPlan(
    CardMetrics metrics,
    Map<String, Box> boxes,
    CollapsedNodes collapsed,
    CardMetrics collapsedMetrics,
    List<Island> islands,
    Bends bends,
    Map<String, CardMetrics> opened) {
  public static final CardPlan EMPTY = new CardPlan(CardMetrics.full(16), Map.of());

  private static final double BADGE_WIDTH_EM = 7.7;
  public static final double BADGE_HEIGHT_EM = 1;
  public static final double REQUEST_LABEL_EM = 1.3;

  public CardPlan(CardMetrics metrics, Map<String, Box> boxes) {
    this(metrics, boxes, CollapsedNodes.NONE, metrics, List.of());
  }

  public CardPlan(
      CardMetrics metrics,
      Map<String, Box> boxes,
      CollapsedNodes collapsed,
      CardMetrics collapsedMetrics,
      List<Island> islands) {
    this(metrics, boxes, collapsed, collapsedMetrics, islands, Bends.NONE, Map.of());
  }

  public CardPlan {
    opened = Map.copyOf(opened);
    boxes = Collections.unmodifiableMap(new LinkedHashMap<>(boxes));
    islands = List.copyOf(islands);
  }

  public CardMetrics metrics(String card) {
    return card.equals(CollapsedNodes.NAME) ? collapsedMetrics : opened.getOrDefault(card, metrics);
  }

  /// Returns a plan in which one card is opened, in a larger box.
  public CardPlan withOpened(String card, CardMetrics size, Box box) {
    var all = new LinkedHashMap<>(boxes);
    all.put(card, box);
    return new CardPlan(
        metrics, all, collapsed, collapsedMetrics, islands, bends, Map.of(card, size));
  }

  /// The bounds of the card that represents a node; null if there is none.
  public @Nullable Box find(String node) {
    return boxes.get(collapsed.card(node));
  }

  /// Like [#find], but throws if the node has no card.
  public Box box(String node) {
    var box = find(node);
    if (box == null) {
      throw new IllegalArgumentException(node + " is not in the layout");
    }
    return box;
  }

  /// The position among the islands of the one on which a card stands, or -1.
  public int islandOf(String card) {
    int place = islands.size() - 1;
    while (place >= 0 && !islands.get(place).cards().contains(card)) {
      place--;
    }
    return place;
  }

  /// The visible path of a link, from sender to receiver; null if either has no card.
  public @Nullable Route route(Link link) {
    var from = find(link.from());
    var to = find(link.to());
    return from == null || to == null ? null : bends.route(collapsed.drawn(link), from, to);
  }

  public CardPlan with(Bends others) {
    return new CardPlan(metrics, boxes, collapsed, collapsedMetrics, islands, others, opened);
  }

  /// The room above each full card that a badge such as "lacks 2 updates" may take.
  public List<Box> badges() {
    var width = BADGE_WIDTH_EM * metrics.em();
    var height = BADGE_HEIGHT_EM * metrics.em();
    return boxes.values().stream()
        .filter(_ -> metrics.size() == CardSize.FULL)
        .map(card -> new Box(card.center().x() - width / 2, card.y() - height, width, height))
        .toList();
  }

  /// The middle of a card, with the room that its badge takes above and its [GossipRole] below.
  public Box labelColumn(Box card) {
    var width = BADGE_WIDTH_EM * metrics.em();
    var label = BADGE_HEIGHT_EM * metrics.em();
    return metrics.size() == CardSize.FULL
        ? Box.around(card.center(), width, card.height() + 2 * label)
        : new Box(card.center().x() - width / 2, card.bottom(), width, label);
  }

  /// The room below each card that the label of a request may take, which is a quarter wider.
  public List<Box> requestLabels() {
    var height = REQUEST_LABEL_EM * metrics.em();
    return boxes.values().stream()
        .filter(_ -> metrics.size() != CardSize.TINY)
        .map(card ->
            new Box(card.x() - card.width() / 8, card.bottom(), 1.25 * card.width(), height))
        .toList();
  }

  /// Moves the cards of a plan without islands apart, as if its area were `factor` times as high.
  public CardPlan stretchedDown(double factor) {
    var moved = new LinkedHashMap<String, Box>();
    boxes.forEach((name, box) -> moved.put(name, box.moved(0, (factor - 1) * box.center().y())));
    return new CardPlan(metrics, moved, collapsed, collapsedMetrics, islands, bends, Map.of());
  }

  /// A copy snapped to whole pixels, so that text and edges are sharp.
  public CardPlan snapped() {
    var sharp = new LinkedHashMap<String, Box>();
    boxes.forEach((name, box) -> sharp.put(name, box.snapped()));
    return new CardPlan(metrics, sharp, collapsed, collapsedMetrics, islands, bends, opened);
  }
}
