package hearsay.ui.graph.layout;

import hearsay.journal.event.Link;
import hearsay.journal.event.NodeNames;
import hearsay.journal.sides.Group;
import hearsay.journal.sides.Seat;
import hearsay.journal.snapshot.ClusterSnapshot;
import hearsay.journal.text.SideNames;
import hearsay.ui.draw.TextSize;
import hearsay.ui.graph.geometry.Box;
import hearsay.ui.graph.geometry.Point;
import hearsay.ui.graph.merge.MergeRoom;
import hearsay.ui.graph.model.CardForm;
import hearsay.ui.graph.model.CardMetrics;
import hearsay.ui.graph.model.CardPlan;
import hearsay.ui.graph.model.Island;
import java.util.ArrayList;
import java.util.Collections;
import java.util.Comparator;
import java.util.HashMap;
import java.util.List;
import java.util.Locale;
import java.util.Map;
import java.util.Set;
import java.util.stream.Collectors;

/// Why cards leave their usual places for a while: to stand on the islands of a partition, or to
/// leave room for a merge table. The cards keep their neighbours, and never grow.
///
/// @param seats the islands with their cards, from left to right or top to bottom; empty for none
/// @param notes the number of lines that each island needs under its name
/// @param top the height to leave free above the cards, in pixels
/// @param right the width to leave free beside them
public record Arrangement(List<Seat> seats, int notes, double top, double right) {
  static final Arrangement USUAL = new Arrangement(List.of(), 0, 0, 0);

  /// How far the loudest badge rises above its card, in the card's em.
  private static final double BADGE_EMS = 1.1;

  /// The ratio of width to height up to which the links may form a flatter figure than usual.
  private static final double FLATTEST = 3;

  /// Whether the cards of a snapshot form a figure that a lower area would flatten. Islands need
  /// the width more.
  public static boolean needsHeight(ClusterSnapshot snapshot) {
    return snapshot.nodes().size() > 2 && snapshot.groups().size() < 2;
  }

  /// Returns the arrangement that leaves `top` pixels free above the cards.
  public static Arrangement of(ClusterSnapshot snapshot, CardPlan usual, double top) {
    return of(snapshot, usual, new MergeRoom(top, 0));
  }

  /// Returns the arrangement of the cards in `usual` for a snapshot. Their order depends only on
  /// the snapshot, and not on where they stand in `usual`.
  public static Arrangement of(ClusterSnapshot snapshot, CardPlan usual, MergeRoom room) {
    var top = room.top();
    var count = snapshot.groups().size();
    if (count < 2
        || count > Island.MAX_SIDES
        || !usual.collapsed().members().isEmpty()
        || snapshot.down().stream().anyMatch(it -> fitsNoIsland(it.name(), snapshot))) {
      var hasNames =
          count > 1
              && snapshot.groups().stream()
                  .anyMatch(it -> SideNames.given(it, snapshot).isPresent());
      return new Arrangement(List.of(), 0, hasNames ? top + Island.NAME_TAB : top, room.right());
    }
    var groups = snapshot.external().addToGroups(snapshot.groups());
    var seats = snapshot.seats();
    var cards = new HashMap<Integer, List<String>>();
    var side = seats.getFirst().index();
    for (var card : NodeNames.sorted(usual.boxes().keySet())) {
      side = sideOf(card, groups, seats, side, snapshot);
      cards.computeIfAbsent(side, _ -> new ArrayList<>()).add(card);
    }
    var isOneWay = groups.stream().anyMatch(it -> !it.reachableFrom().isEmpty());
    var notes = 1 + (isOneWay ? 1 : 0) + (snapshot.consistency().isEventual() ? 0 : 1);
    return new Arrangement(
        seats.stream()
            .map(seat -> seat.with(cards.getOrDefault(seat.index(), List.of())))
            .filter(seat -> !seat.nodes().isEmpty())
            .toList(),
        notes,
        top,
        room.right());
  }

  /// Whether a crashed node stands between three or more sides, or is on a side of its own on which
  /// no node runs.
  private static boolean fitsNoIsland(String node, ClusterSnapshot snapshot) {
    long linked = snapshot.groups().stream().filter(it -> isLinked(node, it, snapshot)).count();
    return linked > 2
        || (linked == 0 && snapshot.seats().stream().noneMatch(it -> it.nodes().contains(node)));
  }

  /// A node of no side, such as a crashed one, stands with a side from which it is not cut off: the
  /// one that it was on, or else that of the `previous` card.
  private static int sideOf(
      String node, List<Group> sides, List<Seat> seats, int previous, ClusterSnapshot snapshot) {
    for (var side : sides) {
      if (side.members().contains(node)) {
        return side.index();
      }
    }
    var home = seats.stream().filter(it -> it.nodes().contains(node)).map(Seat::index).toList();
    return Collections.max(
            sides,
            Comparator.comparing((Group side) -> isLinked(node, side, snapshot))
                .thenComparing(side -> home.contains(side.index()))
                .thenComparing(side -> side.index() == previous))
        .index();
  }

  private static boolean isLinked(String node, Group side, ClusterSnapshot snapshot) {
    return side.members().stream()
        .flatMap(member -> snapshot.link(new Link(node, member)).stream())
        .anyMatch(link -> !link.faults().isSevered());
  }

  /// Returns the cards on each island, by the side's index.
  public Map<Integer, Set<String>> sides() {
    return seats.stream().collect(Collectors.toMap(Seat::index, Seat::nodes));
  }

  /// Returns the sides' indices from left to right or top to bottom.
  public List<Integer> order() {
    return seats.stream().map(Seat::index).toList();
  }

  boolean isUsual() {
    return isLike(USUAL);
  }

  /// Whether two arrangements differ at most in their sizes.
  boolean isLike(Arrangement other) {
    return seats.equals(other.seats)
        && (top > 0) == (other.top > 0)
        && (right > 0) == (other.right > 0);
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
    var free = new MergeRoom(top, right).rest(area);
    if (usual.metrics().isOpened()) {
      return OpenedLayout.rearranged(usual, this, free, CardForm.of(snapshot));
    }
    var topology = snapshot.topology().toLowerCase(Locale.ROOT);
    var plans = new ArrayList<CardPlan>();
    var isStacked = height > width;
    var shapes = new IslandShapes(seats, snapshot, isStacked);
    for (var islands : IslandFrames.candidates(this, free, isStacked)) {
      var parts = islands.isEmpty() ? List.of(whole(usual, free, topology)) : shapes.parts(islands);
      if (top > 0 || !islands.isEmpty()) {
        parts = parts.stream().map(it -> belowBadges(it, usual.metrics())).toList();
      }
      var plan =
          new CardLayout(area, parts, topology, text, CardForm.of(snapshot))
              .plan(size -> CardMetrics.LARGEST.compare(size, usual.metrics()) >= 0, dragged);
      plans.add(
          new CardPlan(plan.metrics(), plan.boxes(), usual.collapsed(), plan.metrics(), islands));
    }
    return Collections.min(plans, Comparator.comparing(CardPlan::metrics, CardMetrics.LARGEST));
  }

  /// Keeps the badges of the topmost cards out of the table or the heading above a part.
  private static Part belowBadges(Part part, CardMetrics largest) {
    var area = part.area();
    var badge = Math.min(BADGE_EMS * largest.em(), area.height() / 6);
    return new Part(new MergeRoom(badge, 0).rest(area), part.names(), part.shape());
  }

  /// A few cards in a smaller area need other places for their links to stay visible.
  private static Part whole(CardPlan usual, Box area, String topology) {
    var names = List.copyOf(usual.boxes().keySet());
    var isFew = names.size() <= CardSizes.MAX_PRESENTED;
    var centers = centers(names, usual);
    var shape = isFew ? Shape.of(topology, names.size()) : Shape.stretching(centers);
    var xs = centers.stream().mapToDouble(Point::x).summaryStatistics();
    var ys = centers.stream().mapToDouble(Point::y).summaryStatistics();
    var flatness = (xs.getMax() - xs.getMin()) / Math.max(1, ys.getMax() - ys.getMin());
    return new Part(
        area, names, noFlatter(shape, Math.max(FLATTEST, flatness), usual.metrics().dockHeight()));
  }

  /// Narrows a shape until its centres span at most `flatness` times as much width as height.
  ///
  /// @param dock how far the lowest cards may move up afterwards
  private static Shape noFlatter(Shape shape, double flatness, double dock) {
    return (count, width, height, cell) -> {
      var used =
          Math.min(width, cell.width() + flatness * Math.max(1, height - cell.height() - dock));
      return shape.centers(count, used, height, cell).stream()
          .map(at -> new Point(at.x() + (width - used) / 2, at.y()))
          .toList();
    };
  }

  private static List<Point> centers(List<String> names, CardPlan plan) {
    return names.stream().map(name -> plan.box(name).center()).toList();
  }
}
