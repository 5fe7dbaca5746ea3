package hearsay.ui.graph.layout;

import hearsay.journal.event.NodeNames;
import hearsay.journal.snapshot.ClusterSnapshot;
import hearsay.ui.graph.geometry.Box;
import hearsay.ui.graph.geometry.Clearance;
import hearsay.ui.graph.geometry.Point;
import hearsay.ui.graph.model.CardFit;
import hearsay.ui.graph.model.CardForm;
import hearsay.ui.graph.model.CardMetrics;
import hearsay.ui.graph.model.CardPlan;
import hearsay.ui.graph.model.CardSize;
import hearsay.ui.graph.model.Island;
import java.util.ArrayList;
import java.util.Collection;
import java.util.List;
import java.util.Locale;
import java.util.Optional;
import java.util.TreeMap;
import java.util.stream.Stream;

/// The layout of a few cards on a phone, in its pixels. A page's cards have no buttons and fill any
/// box, so they keep a legible font and become lower, with less detail, where room is short.
public final class NarrowLayout {
  /// The height of a remark above or below a card.
  private static final double REMARK = 15;

  private static final double MARGIN = 4;

  /// The length below which a link no longer looks like one.
  private static final double SHORTEST_LINK = 16;

  /// The most cards that have room for a badge and a version.
  private static final int MAX_FULL = 3;

  /// The length of an upright link that has room for two messages.
  private static final double MESSAGES_ROOM = 110;

  private static final Shape UPRIGHT = Shape.at(List.of(new Point(0.5, 0), new Point(0.5, 1)));

  /// In a low area, two cards stand in opposite corners, where their link is longest.
  private static final Shape DIAGONAL = Shape.at(List.of(new Point(0, 0), new Point(1, 1)));

  /// For three cards that are too wide to stand side by side.
  private static final Shape ZIGZAG =
      Shape.at(List.of(new Point(0, 0), new Point(1, 0.5), new Point(0, 1)));

  private NarrowLayout() {}

  /// Returns the layout with the most detail; empty if the cards are too many.
  public static Optional<CardPlan> plan(
      Box area, Collection<String> names, ClusterSnapshot snapshot, Arrangement arrangement) {
    if (names.isEmpty() || names.size() > CardSizes.MAX_PRESENTED) {
      return Optional.empty();
    }
    var free = new Box(0, arrangement.top(), area.width(), area.height() - arrangement.top());
    return sizes(CardForm.of(snapshot), names.size()).stream()
        .flatMap(size ->
            arrangement.seats().isEmpty()
                ? together(size, free, NodeNames.sorted(names), snapshot)
                : apart(size, free, arrangement, snapshot))
        .findFirst();
  }

  /// The sizes to try, best first. The last counter has no entries, and the last cart no notes.
  private static List<CardMetrics> sizes(CardForm form, int count) {
    var sizes =
        switch (form) {
          case COUNTER, CALLER ->
              List.of(full(14, 128, 72), full(12, 112, 56), small(104, 52), small(68, 30));
          case BUFFER -> List.of(full(13, 140, 100), full(12, 132, 88), small(132, 70));
          case CART ->
              List.of(
                  full(13, 276, 98),
                  full(12, 230, 90),
                  full(12, 230, 77),
                  full(12, 160, 90),
                  small(140, 54));
        };
    return sizes.stream()
        .filter(it -> !form.isPlainCounter() || count <= MAX_FULL || it.size() != CardSize.FULL)
        .toList();
  }

  private static CardMetrics full(double em, double width, double height) {
    return new CardMetrics(CardSize.FULL, em, CardFit.DENSE, width, height);
  }

  private static CardMetrics small(double width, double height) {
    return new CardMetrics(CardSize.SMALL, 12, CardFit.ROOMY, width, height);
  }

  private static Stream<CardPlan> together(
      CardMetrics size, Box free, List<String> names, ClusterSnapshot snapshot) {
    var usual = Shape.of(snapshot.topology().toLowerCase(Locale.ROOT), names.size());
    boolean isUpright =
        2 * size.width() + SHORTEST_LINK + 2 * MARGIN > free.width()
            || 2 * (size.height() + REMARK) + MESSAGES_ROOM <= free.height();
    var shapes =
        switch (names.size()) {
          case 2 -> Stream.of(isUpright ? UPRIGHT : DIAGONAL);
          case 3 -> Stream.of(usual, ZIGZAG);
          default -> Stream.of(usual);
        };
    return shapes.flatMap(
        it -> place(size, List.of(new Part(free, names, it)), List.of()).stream());
  }

  /// Islands stand side by side, as on a wide screen, unless their cards are too wide for that.
  private static Stream<CardPlan> apart(
      CardMetrics size, Box free, Arrangement arrangement, ClusterSnapshot snapshot) {
    return Stream.of(false, true)
        .flatMap(isStacked -> {
          var shapes = new IslandShapes(arrangement.seats(), snapshot, isStacked);
          return IslandFrames.candidates(arrangement, free.grown(MARGIN), isStacked).stream()
              .flatMap(islands -> place(size, shapes.parts(islands), islands).stream());
        });
  }

  private static Optional<CardPlan> place(
      CardMetrics size, List<Part> parts, List<Island> islands) {
    // Under a heading, only a full card's badge needs room.
    double above = islands.isEmpty() || size.size() == CardSize.FULL ? REMARK : MARGIN;
    var cell = new Box(0, 0, size.width() + 2 * MARGIN, size.height() + above + REMARK);
    var placed = new TreeMap<String, Box>(NodeNames.ORDER);
    for (var part : parts) {
      var area = part.area();
      var boxes = new ArrayList<Box>();
      for (var at : part.shape().centers(part.names().size(), area.width(), area.height(), cell)) {
        var room = Box.around(at, cell.width(), cell.height()).moved(area.x(), area.y());
        if (!area.grown(0.5).contains(room)) {
          return Optional.empty();
        }
        boxes.add(new Box(room.x() + MARGIN, room.y() + above, size.width(), size.height()));
        placed.put(part.names().get(boxes.size() - 1), boxes.getLast());
      }
      if (!Clearance.areApart(boxes, SHORTEST_LINK)) {
        return Optional.empty();
      }
    }
    return Optional.of(new CardPlan(size, placed, CardPlan.EMPTY.collapsed(), size, islands));
  }
}
