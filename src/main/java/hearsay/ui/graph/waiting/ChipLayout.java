package hearsay.ui.graph.waiting;

import hearsay.journal.description.Replicas;
import hearsay.journal.event.Link;
import hearsay.ui.graph.geometry.Box;
import hearsay.ui.graph.geometry.Point;
import hearsay.ui.graph.geometry.Route;
import hearsay.ui.graph.geometry.Segment;
import java.util.ArrayList;
import java.util.Collection;
import java.util.Comparator;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.Optional;
import java.util.Set;
import java.util.stream.IntStream;
import java.util.stream.Stream;

/// The places of waiting messages. A message takes a free place behind the older ones on its link
/// when it begins to wait, and keeps it. Replaying the [WaitHistory] therefore always gives the
/// same places, whatever states the messages carry. A cut moves only those that cover its mark.
final class ChipLayout {
  /// The distance between the places that are tried, in em.
  private static final double STEP_EMS = 0.25;

  /// How far a message may stand beside a link that has no room, in em.
  private static final int MAX_ASIDE_EMS = 16;

  /// With more cards, links cross too often to keep the crossings free.
  private static final int MAX_CARDS_WITH_FREE_CROSSINGS = 6;

  /// How far from the middle of its link a named message stands, as a share of the link. At the
  /// steep ends of an arc, its wide box would hide the direction.
  private static final double NAMED_REACH = 0.3;

  /// @param footprint the bounds of the compact message and its arrowhead
  private record Place(Point center, Box size, Box footprint) {}

  private final ChipPlan.Room room;
  private final double em;

  /// The cards and their badges.
  private final List<Box> obstacles;

  private final Box usual;
  private final Replicas replicas;
  private final Map<Chip.Id, Place> places = new LinkedHashMap<>();

  private ChipLayout(ChipPlan.Room room, List<Box> obstacles, Box usual, Replicas replicas) {
    this.replicas = replicas;
    this.room = room;
    this.usual = usual;
    em = room.em();
    this.obstacles = obstacles;
  }

  /// Returns the centres of the messages that still wait. Those beyond the capacity of their link
  /// share the centre of an earlier one.
  ///
  /// @param usual the size of a typical message that shows its content
  static Map<Chip.Id, Point> centers(
      List<WaitHistory.Change> history,
      ChipPlan.Room room,
      List<Box> obstacles,
      Set<Box> cutMarks,
      Box usual,
      Replicas replicas) {
    var layout = new ChipLayout(room, obstacles, usual, replicas);
    for (var change : history) {
      var id = change.id();
      if (change.isStart()) {
        room.route(id.link()).ifPresent(link -> layout.places.put(id, layout.place(change, link)));
      } else {
        layout.places.remove(id);
      }
    }
    for (var id : List.copyOf(layout.places.keySet())) {
      layout.uncover(cutMarks, id);
    }
    var centers = new LinkedHashMap<Chip.Id, Point>();
    layout.places.forEach((id, place) -> centers.put(id, place.center()));
    return centers;
  }

  /// Moves a message that covers a mark, and those that share its place, to the nearest free one.
  private void uncover(Set<Box> marks, Chip.Id id) {
    var old = Objects.requireNonNull(places.get(id));
    if (isFree(old.footprint(), marks)) {
      return;
    }
    var link = room.route(id.link()).orElseThrow();
    var taken = new ArrayList<>(marks);
    places.values().stream().filter(it -> !it.equals(old)).forEach(it -> taken.add(it.footprint()));
    clearOfCards(link, old.size()).stream()
        .map(center -> at(center, old.size(), link))
        .filter(place -> isFree(place.footprint(), taken))
        .min(Comparator.comparingDouble(place -> place.center().distance(old.center())))
        .or(() -> beside(link, old.size(), taken))
        .ifPresent(next -> places.replaceAll((_, place) -> place.equals(old) ? next : place));
  }

  private Place place(WaitHistory.Change start, Route link) {
    var id = start.id();
    var message = room.isContentHidden() ? null : start.message();
    var amount = message == null ? "" : Chip.amountOf(message);
    var label = message == null ? "" : room.label(message, replicas).orElse(amount);
    var compact = ChipPainter.compactSize(Chip.title(id.name(), label), em);
    // Unlike a state, no operation stands for another, so a few never share a place.
    var mayShare = amount.isEmpty() || places.size() >= ChipPlan.MAX_WITH_CONTENT;
    var taken = places.values().stream().map(Place::footprint).toList();
    var clear = clearOfCards(link, compact);
    var newest = newestOnSameLink(id);
    double queueEnd = newest.map(place -> link.nearestFraction(place.center())).orElse(1.0);
    return Stream.concat(slots(link, compact, clear).stream(), clear.stream())
        .filter(center -> link.nearestFraction(center) < queueEnd)
        .map(center -> at(center, compact, link))
        .filter(place -> isFree(place.footprint(), taken) && isFree(place.footprint(), obstacles))
        .findFirst()
        .or(() -> newest.filter(_ -> mayShare))
        .or(() -> beside(link, compact, taken))
        .or(() -> newest)
        .orElseGet(() -> at(link.at(0.5), compact, link));
  }

  private Place at(Point center, Box size, Route link) {
    return new Place(center, size, ChipPainter.footprint(size, center, link, em));
  }

  /// The centres on the link at which a message covers no card, starting at the receiver.
  private List<Point> clearOfCards(Route link, Box size) {
    var steps = (int) (link.length() / (STEP_EMS * em));
    return IntStream.range(1, steps)
        .mapToDouble(step -> 1 - (double) step / steps)
        .filter(at -> !room.areNamed() || Math.abs(at - 0.5) <= NAMED_REACH)
        .mapToObj(link::at)
        .filter(center -> isFree(at(center, size, link).footprint(), obstacles))
        .toList();
  }

  /// Evenly spaced centres, starting at the receiver. They leave room for content and skip
  /// crossings, unless that keeps a second message off the link.
  private List<Point> slots(Route link, Box compact, List<Point> clear) {
    var narrow = spread(clear, compact, link);
    var wide = room.areNamed() ? narrow : spread(clearOfCards(link, usual), usual, link);
    var slots = wide.size() < 2 && (wide.isEmpty() || narrow.size() == 2) ? narrow : wide;
    var uncrossed = slots.stream().filter(slot -> !isOnCrossing(slot)).toList();
    return uncrossed.size() < 2 ? slots : uncrossed;
  }

  private List<Point> spread(List<Point> clear, Box size, Route link) {
    if (clear.size() < 2) {
      return clear;
    }
    var span = new Segment(clear.getFirst(), clear.getLast());
    var footprint = at(span.start(), size, link).footprint();
    // The distance between neighbours that touch, as a fraction of the span.
    var pitch =
        Math.min(
            footprint.width() / Math.abs(span.end().x() - span.start().x()),
            footprint.height() / Math.abs(span.end().y() - span.start().y()));
    var count = 1 + (int) (1 / pitch);
    var stretch =
        link.part(link.nearestFraction(span.end()), link.nearestFraction(span.start())).reversed();
    return IntStream.range(0, count)
        .mapToObj(i -> stretch.at((1 + pitch) * (i + 0.5) / count - pitch / 2))
        .toList();
  }

  /// Whether a second line between cards passes through a message, to which it could belong.
  private boolean isOnCrossing(Point center) {
    var box = Box.around(center, usual.width(), usual.height());
    var names = List.copyOf(room.cards().boxes().keySet());
    var lines = 0;
    for (var i = 0; i < names.size() && names.size() <= MAX_CARDS_WITH_FREE_CROSSINGS; i++) {
      for (var other : names.subList(0, i)) {
        lines += room.route(new Link(other, names.get(i))).orElseThrow().crosses(box) ? 1 : 0;
      }
    }
    return lines > 1;
  }

  private Optional<Place> newestOnSameLink(Chip.Id id) {
    return places.entrySet().stream()
        .filter(other -> other.getKey().link().equals(id.link()))
        .map(Map.Entry::getValue)
        .reduce((_, newer) -> newer);
  }

  /// The nearest free place to the right or left of the middle of a link.
  private Optional<Place> beside(Route link, Box size, List<Box> taken) {
    var candidates = new ArrayList<Place>();
    for (var ems = 0.5; ems <= MAX_ASIDE_EMS && link.length() > 0; ems += 0.5) {
      for (var along : List.of(0.0, 1.0, -1.0, 2.0, -2.0)) {
        for (var side : List.of(1, -1)) {
          var center = link.offset(side * ems * em).at(0.5 + along * em / link.length());
          candidates.add(at(center, size, link));
        }
      }
    }
    return candidates.stream()
        .filter(place -> room.area().contains(place.footprint()))
        .filter(place -> isFree(place.footprint(), taken) && isFree(place.footprint(), obstacles))
        .findFirst();
  }

  static boolean isFree(Box box, Collection<Box> obstacles) {
    for (var obstacle : obstacles) {
      if (box.overlaps(obstacle)) {
        return false;
      }
    }
    return true;
  }
}
