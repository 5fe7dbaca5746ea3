package hearsay.viz.graph;

import java.util.Collection;
import java.util.Comparator;
import java.util.List;
import java.util.stream.Stream;

/// The way from a card to a point, around other cards: one that runs behind a card seems to end
/// there.
final class Detour {
  /// Among more cards there is no way around, and each is faint.
  private static final int MAX_CARDS = 14;

  /// How far from a card a way bends, in pixels; it passes no nearer than a quarter of that.
  private static final double APART = 7;

  private Detour() {}

  /// The legs of the shortest free way with one bend at most; the straight one if none is free.
  static List<Segment> legs(Box from, Point to, Collection<Box> cards) {
    var straight = List.of(new Segment(from.exitToward(to), to));
    if (cards.size() > MAX_CARDS) {
      return straight;
    }
    var others = cards.stream().filter(card -> !card.equals(from)).toList();
    if (isFree(straight, others)) {
      return straight;
    }
    return others.stream()
        .flatMap(card -> corners(card.grown(APART)))
        .map(bend -> List.of(new Segment(nearest(from, bend), bend), new Segment(bend, to)))
        .filter(legs -> isFree(legs, others))
        .min(Comparator.comparingDouble(legs -> legs.getFirst().length() + legs.getLast().length()))
        .orElse(straight);
  }

  /// A little inside, for the corners of cards are round.
  private static Point nearest(Box card, Point to) {
    var inner = card.grown(-APART / 2);
    return new Point(
        Math.clamp(to.x(), inner.x(), inner.right()),
        Math.clamp(to.y(), inner.y(), inner.bottom()));
  }

  private static boolean isFree(List<Segment> legs, List<Box> cards) {
    return cards.stream()
        .flatMap(card -> diagonals(card.grown(APART / 4)))
        .noneMatch(diagonal -> legs.stream().anyMatch(diagonal::crosses));
  }

  private static Stream<Point> corners(Box box) {
    return diagonals(box).flatMap(diagonal -> Stream.of(diagonal.start(), diagonal.end()));
  }

  private static Stream<Segment> diagonals(Box box) {
    return Stream.of(
        new Segment(new Point(box.x(), box.y()), new Point(box.right(), box.bottom())),
        new Segment(new Point(box.x(), box.bottom()), new Point(box.right(), box.y())));
  }
}
