package hearsay.ui.graph.layout;

import hearsay.journal.event.Link;
import hearsay.journal.snapshot.ClusterSnapshot;
import hearsay.journal.snapshot.Group;
import hearsay.ui.draw.TextSize;
import hearsay.ui.graph.geometry.Box;
import hearsay.ui.graph.geometry.Clearance;
import hearsay.ui.graph.geometry.Point;
import hearsay.ui.graph.model.CardForm;
import hearsay.ui.graph.model.CardMetrics;
import hearsay.ui.graph.model.CardPlan;
import hearsay.ui.graph.model.Island;
import java.util.ArrayList;
import java.util.Collections;
import java.util.Comparator;
import java.util.HashMap;
import java.util.HashSet;
import java.util.List;
import java.util.Locale;
import java.util.Map;
import java.util.Set;

/// Why cards leave their usual places for a while: to stand on the islands of a partition, or to
/// leave room above them. The cards keep their neighbours, and never grow.
///
/// @param sides the cards on each island, by the side's index; empty for no islands
/// @param order the sides' indices from left to right or top to bottom; empty to follow the cards
/// @param notes the number of lines that each island needs under its name
/// @param top the height to leave free above the cards, in pixels
public record Arrangement(
    Map<Integer, Set<String>> sides, List<Integer> order, int notes, double top) {
  static final Arrangement USUAL = new Arrangement(Map.of(), List.of(), 0, 0);

  /// Cards stand one above the other unless a slant makes their link longer by this factor.
  private static final double UPRIGHT_BONUS = 1.6;

  /// Returns the arrangement of the cards in `usual` for a snapshot.
  public static Arrangement of(ClusterSnapshot snapshot, CardPlan usual, double top) {
    var count = snapshot.groups().size();
    if (count < 2 || count > Island.MAX_SIDES || !usual.collapsed().members().isEmpty()) {
      return new Arrangement(Map.of(), List.of(), 0, top);
    }
    var groups = snapshot.external().addToGroups(snapshot.groups());
    var sides = new HashMap<Integer, Set<String>>();
    for (var card : usual.boxes().keySet()) {
      sides.computeIfAbsent(sideOf(card, groups, snapshot).index(), _ -> new HashSet<>()).add(card);
    }
    var isOneWay = groups.stream().anyMatch(side -> !side.reachableFrom().isEmpty());
    var notes = 1 + (isOneWay ? 1 : 0) + (snapshot.consistency().isEventual() ? 0 : 1);
    return new Arrangement(Map.copyOf(sides), snapshot.sideOrder(), notes, top);
  }

  /// A node of no side, such as a crashed one, stands with the side from which it is not cut off.
  private static Group sideOf(String node, List<Group> sides, ClusterSnapshot snapshot) {
    for (var side : sides) {
      if (side.members().contains(node)) {
        return side;
      }
    }
    return sides.stream()
        .max(Comparator.comparingLong(side -> uncutLinks(node, side, snapshot)))
        .orElseThrow();
  }

  private static long uncutLinks(String node, Group side, ClusterSnapshot snapshot) {
    return side.members().stream()
        .flatMap(member -> snapshot.link(new Link(node, member)).stream())
        .filter(link -> !link.faults().isSevered())
        .count();
  }

  boolean isUsual() {
    return isLike(USUAL);
  }

  /// Whether two arrangements differ at most in their sizes.
  boolean isLike(Arrangement other) {
    return sides.equals(other.sides) && order.equals(other.order) && (top > 0) == (other.top > 0);
  }

  /// Rearranges the cards of `usual`, which fill an area of `width` × `height` pixels.
  ///
  /// @param dragged where the user has dragged cards in this arrangement, as fractions of the area
  public CardPlan apply(
      CardPlan usual,
      double width,
      double height,
      ClusterSnapshot snapshot,
      Map<String, double[]> dragged,
      TextSize text) {
    if (isUsual() || usual.boxes().isEmpty()) {
      return usual;
    }
    var area = new Box(0, 0, width, height);
    var free = new Box(0, top, width, Math.max(1, height - top));
    var topology = snapshot.topology().toLowerCase(Locale.ROOT);
    var plans = new ArrayList<CardPlan>();
    for (var islands : IslandFrames.candidates(this, usual, free)) {
      var parts =
          islands.isEmpty()
              ? List.of(whole(usual, free, topology))
              : islands.stream().map(it -> part(it, islands, usual, topology)).toList();
      var plan =
          new CardLayout(area, parts, topology, text, CardForm.of(snapshot))
              .plan(size -> CardMetrics.LARGEST.compare(size, usual.metrics()) >= 0, dragged);
      plans.add(
          new CardPlan(plan.metrics(), plan.boxes(), usual.collapsed(), plan.metrics(), islands));
    }
    return Collections.min(plans, Comparator.comparing(CardPlan::metrics, CardMetrics.LARGEST));
  }

  /// A few cards in a lower area need other places for their links to stay visible.
  private static Part whole(CardPlan usual, Box area, String topology) {
    var names = List.copyOf(usual.boxes().keySet());
    var isFew = names.size() <= CardSizes.MAX_PRESENTED;
    var shape = isFew ? Shape.of(topology, names.size()) : Shape.stretching(centers(names, usual));
    return new Part(area, names, shape);
  }

  private static Part part(Island island, List<Island> all, CardPlan usual, String topology) {
    var names = usual.boxes().keySet().stream().filter(island.cards()::contains).toList();
    var before = centers(names, usual);
    var isCrowd = usual.boxes().size() >= SunflowerLayout.MIN_COUNT && names.size() > CardSizes.FEW;
    Shape shape =
        names.size() <= 3
            ? few(names.size(), all.indexOf(island), all.size()).from(before)
            : switch (topology) {
              case "grid" -> Shape.stretching(before);
              case "ring", "line", "star" -> Shape.of(topology, names.size());
              default ->
                  Shape.of(topology, isCrowd ? usual.boxes().size() : names.size()).from(before);
            };
    return new Part(island.body(), names, shape);
  }

  /// Places up to three cards so that no two links across a gap lie on top of each other.
  ///
  /// @param place the island's position among all `islands`
  private static Shape few(int count, int place, int islands) {
    if (count == 1) {
      return Shape.at(List.of(new Point(0.5, islands == 2 ? 0.5 : place % 2 == 0 ? 0.2 : 0.8)));
    }
    var upright = Shape.at(List.of(new Point(0.5, 0), new Point(0.5, 1)));
    double far = 2 * place < islands ? 0 : 1;
    var slanted = Shape.at(List.of(new Point(far, 0), new Point(1 - far, 1)));
    var triangle =
        Shape.at(List.of(new Point(far, 0.5), new Point(1 - far, 0), new Point(1 - far, 1)));
    var flat =
        Shape.at(
            List.of(new Point(0, 1 - far), new Point(0.5, far), new Point(1, 0.8 - 0.6 * far)));
    return (_, width, height, cell) -> {
      var tall = (count == 2 ? upright : triangle).centers(count, width, height, cell);
      var wide = (count == 2 ? slanted : flat).centers(count, width, height, cell);
      return shortestLink(wide, cell) > UPRIGHT_BONUS * shortestLink(tall, cell) ? wide : tall;
    };
  }

  private static double shortestLink(List<Point> centers, Box cell) {
    var size = cell.grown(-cell.height() / 12);
    return Clearance.shortestLink(
        centers.stream().map(at -> Box.around(at, size.width(), size.height())).toList());
  }

  private static List<Point> centers(List<String> names, CardPlan plan) {
    return names.stream().map(name -> plan.box(name).center()).toList();
  }
}
