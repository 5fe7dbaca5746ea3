package hearsay.ui.graph.layout;

import hearsay.journal.event.NodeNames;
import hearsay.journal.sides.Seat;
import hearsay.journal.snapshot.ClusterSnapshot;
import hearsay.ui.graph.geometry.Box;
import hearsay.ui.graph.geometry.Clearance;
import hearsay.ui.graph.geometry.Point;
import hearsay.ui.graph.model.Island;
import java.util.ArrayList;
import java.util.Collections;
import java.util.HashMap;
import java.util.List;
import java.util.Locale;
import java.util.Map;
import java.util.stream.IntStream;

/// The shape in which the cards stand on each island. It follows from the seats and the topology,
/// so a stage of another size stretches it but does not reorder it.
final class IslandShapes {
  /// Cards stand one above the other unless a slant makes their link longer by this factor.
  private static final double UPRIGHT_BONUS = 1.6;

  /// More cards of a ring than this go all around their island, to stay large.
  private static final int MAX_ON_ARC = 7;

  /// The room beside the middle arc of a ring for the link that passes it, in cards.
  private static final double LANE = 0.6;

  private final List<Seat> seats;
  private final String topology;
  private final List<String> all;
  private final Map<String, Integer> placeOf = new HashMap<>();

  /// Where the cards of a grid or of a crowd usually stand; empty for other clusters.
  private final Map<String, Point> usual = new HashMap<>();

  /// The quarter turns by which a ring or a line follows its islands when they are stacked.
  private final int turns;

  /// Cards, in the order of the places of their shape.
  private record Cards(List<String> names, Shape shape) {}

  IslandShapes(List<Seat> seats, ClusterSnapshot snapshot, boolean isStacked) {
    this.seats = seats;
    topology = snapshot.topology().toLowerCase(Locale.ROOT);
    turns = isStacked ? 1 : 0;
    seats.forEach(seat -> seat.nodes().forEach(node -> placeOf.put(node, seats.indexOf(seat))));
    all = NodeNames.sorted(placeOf.keySet());
    List<Point> points =
        switch (topology) {
          case "ring", "line", "star" -> List.of();
          case "grid" -> RowsLayout.grid(all.size(), 1000, 1000);
          default ->
              all.size() < SunflowerLayout.MIN_COUNT
                  ? List.of()
                  : NodePlacement.of(snapshot).preferredPositions(all);
        };
    points.forEach(point -> usual.put(all.get(usual.size()), point));
  }

  /// @param islands one for each seat
  List<Part> parts(List<Island> islands) {
    var parts = new ArrayList<Part>();
    for (var island : islands) {
      var cards = cards(parts.size());
      parts.add(new Part(island.body(), cards.names(), cards.shape()));
    }
    return parts;
  }

  private Cards cards(int place) {
    var seat = seats.get(place);
    var names = NodeNames.sorted(seat.nodes());
    var count = names.size();
    var points = usual.isEmpty() ? List.<Point>of() : names.stream().map(usual::get).toList();
    return switch (topology) {
      case "ring" -> ring(place, names);
      case "line" -> line(place, names);
      case "grid" -> new Cards(names, Shape.stretching(points));
      case String _ when count == 1 -> new Cards(names, single(place));
      case String _ when count <= 3 -> new Cards(seat.clockwise(), few(seat.opensRight()));
      case "star" -> new Cards(names, StarLayout::centers);
      case String _ when !points.isEmpty() && count > CardSizes.FEW ->
          new Cards(names, Shape.of(topology, all.size()).from(points));
      default -> new Cards(seat.clockwise(), round(seat.opensRight()));
    };
  }

  /// The outer parts of a ring open towards each other. A part between them runs along the top or
  /// the bottom, whichever keeps the ring clockwise.
  private Cards ring(int place, List<String> sorted) {
    var names = arc(place, sorted);
    var isOuter = place == 0 || place == seats.size() - 1;
    Shape open =
        names.size() <= 3 ? few(true) : names.size() <= MAX_ON_ARC ? RingLayout::arc : round(true);
    if (names.size() == 1 && isOuter) {
      var next = place == 0 ? 1 : place - 1;
      var y = seats.size() == 2 ? 0.5 : isAlongTop(next) ? 1 : 0;
      return new Cards(names, Shape.at(List.of(new Point(0.5, y))).turned(turns));
    }
    if (isOuter) {
      return new Cards(names, open.turned(turns + (place == 0 ? 0 : 2)));
    }
    var inner = names.size() == 1 ? Shape.at(List.of(new Point(0, 0.5))) : open;
    Shape beside =
        (count, width, height, cell) ->
            inner.centers(count, Math.max(cell.width(), width - LANE * cell.width()), height, cell);
    return new Cards(names, beside.turned(turns + (isAlongTop(place) ? 1 : 3)));
  }

  /// Returns an island's part of a ring from one end to the other.
  private List<String> arc(int place, List<String> sorted) {
    var names = new ArrayList<>(sorted);
    var start = IntStream.range(0, names.size()).filter(i -> beside(names.get(i), -1) != place);
    Collections.rotate(names, -start.findFirst().orElse(0));
    return names;
  }

  private boolean isAlongTop(int place) {
    var names = arc(place, NodeNames.sorted(seats.get(place).nodes()));
    return beside(names.getFirst(), -1) < beside(names.getLast(), 1);
  }

  /// Returns the place of the island that holds the previous or the next card of a ring.
  private int beside(String card, int step) {
    var number = Collections.binarySearch(all, card, NodeNames.ORDER);
    return placeOf.getOrDefault(all.get(Math.floorMod(number + step, all.size())), 0);
  }

  /// Each part of a line begins at the gap on its left, and the first part at the gap on its right.
  private Cards line(int place, List<String> names) {
    var runsRight =
        names.getFirst().equals(all.getFirst())
            ? beside(names.getLast(), 1) > place
            : beside(names.getFirst(), -1) < place;
    Shape rows = RowsLayout::line;
    return new Cards(
        runsRight == (place > 0) ? names : names.reversed(),
        rows.turned(turns + (place == 0 ? 2 : 0)));
  }

  /// Single cards alternate between two heights, so that their links pass each other.
  private Shape single(int place) {
    return Shape.at(List.of(new Point(0.5, seats.size() == 2 ? 0.5 : place % 2 == 0 ? 0.2 : 0.8)));
  }

  /// Places two or three cards clockwise from the gap, so that no two links across it lie on top of
  /// each other.
  private static Shape few(boolean opensRight) {
    var upright = Shape.at(List.of(new Point(0.5, 1), new Point(0.5, 0)));
    double inner = opensRight ? 1 : 0;
    var slanted = Shape.at(List.of(new Point(inner, 1), new Point(1 - inner, 0)));
    var triangle = Shape.at(List.of(new Point(1, 1), new Point(0, 0.5), new Point(1, 0)));
    var flat = Shape.at(List.of(new Point(1, 0.8), new Point(0, 1), new Point(0.5, 0)));
    Shape shape =
        (count, width, height, cell) -> {
          var tall = (count == 2 ? upright : triangle).centers(count, width, height, cell);
          var wide = (count == 2 ? slanted : flat).centers(count, width, height, cell);
          return shortestLink(wide, cell) > UPRIGHT_BONUS * shortestLink(tall, cell) ? wide : tall;
        };
    return shape.turned(opensRight ? 0 : 2);
  }

  private static double shortestLink(List<Point> centers, Box cell) {
    var size = cell.grown(-Math.min(cell.width(), cell.height()) / 12);
    return Clearance.shortestLink(
        centers.stream().map(at -> Box.around(at, size.width(), size.height())).toList());
  }

  /// Places cards all around an island, clockwise from the gap.
  private static Shape round(boolean opensRight) {
    return (count, width, height, cell) -> {
      var centers = new ArrayList<>(RingLayout.centers(count, width, height, cell));
      Collections.rotate(centers, -((opensRight ? 1 : 3) * count / 4 + 1));
      return centers;
    };
  }
}
