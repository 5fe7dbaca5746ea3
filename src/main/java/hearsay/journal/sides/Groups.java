package hearsay.journal.sides;

import java.util.ArrayList;
import java.util.Comparator;
import java.util.HashMap;
import java.util.HashSet;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.function.ToIntFunction;
import java.util.stream.Stream;
import org.jspecify.annotations.Nullable;
import org.pcollections.PVector;
import org.pcollections.TreePVector;

/// The current partition sides, lettered from left to right. Their order stays as the partition
/// changes, and so do their letters until a side divides.
///
/// Links change one journal entry at a time. A node that joins, for example, first connects all
/// sides, and then its links are cut. So sides that join are remembered, and get their seats back
/// if they part in the same way.
///
/// @param list the partition sides, ordered by index
/// @param indexOf the index of each running node's partition side
/// @param former the seatings from before sides joined, the latest first
/// @param stood the seating at the end of the latest step, or none if there was no partition
record Groups(
    PVector<Group> list,
    Map<String, Integer> indexOf,
    Seating seating,
    List<Seating> former,
    Seating stood) {
  static final Groups NONE = from(Seating.NONE, List.of());

  private static final int MAX_INDEX = 100_000;

  /// Sides that joined more joins ago than this are seated as new ones when they part.
  private static final int MAX_FORMER = 8;

  /// Returns a start for [#next] in which no side has a letter yet.
  private static Groups from(Seating seating, List<Seating> former) {
    return new Groups(TreePVector.empty(), Map.of(), seating, former, Seating.NONE);
  }

  /// Restores groups from a recording, and throws [IllegalArgumentException] for an invalid group.
  /// If it has no `saved` seats, the letters give the order.
  static Groups of(
      PVector<Group> list, Reachability.@Nullable SavedSeats saved, UsualPlaces usual) {
    var indexes = new HashMap<String, Integer>();
    var seats = new ArrayList<Seat>();
    for (var group : list) {
      int least = seats.isEmpty() ? 0 : seats.getLast().index() + 1;
      if (group.index() < least || group.index() > MAX_INDEX || group.members().isEmpty()) {
        throw new IllegalArgumentException("invalid group index: " + group.index());
      }
      group.members().forEach(member -> indexes.put(member, group.index()));
      seats.add(new Seat(group.index(), group.members(), true, ""));
    }
    if (saved == null) {
      var seating = new Seating(usual.facing(seats));
      return new Groups(list, Map.copyOf(indexes), seating, List.of(), Seating.NONE).afterStep();
    } else if (saved.former().size() > MAX_FORMER) {
      throw new IllegalArgumentException("too many former seatings");
    }
    var former = saved.former().stream().map(Groups::checked).toList();
    return new Groups(
        list, Map.copyOf(indexes), checked(saved.seats()), former, checked(saved.stood()));
  }

  private static Seating checked(List<Seat> seats) {
    var indexes = new HashSet<Integer>();
    var nodes = new HashSet<String>();
    for (var seat : seats) {
      if (seat.index() < 0
          || seat.index() > MAX_INDEX
          || !indexes.add(seat.index())
          || seat.nodes().isEmpty()
          || !seat.nodes().stream().allMatch(nodes::add)) {
        throw new IllegalArgumentException("invalid seat: " + seat.index());
      }
    }
    // Earlier releases let the letters stand in any order.
    return new Seating(seats.stream().sorted(Comparator.comparingInt(Seat::index)).toList());
  }

  /// Returns what a recording needs beside the groups; null if all nodes have always been one side.
  Reachability.@Nullable SavedSeats saved() {
    var isPlain =
        former.isEmpty()
            && stood.seats().isEmpty()
            && list.size() < 2
            && seating.nodes().equals(list.stream().map(Group::members).toList());
    return isPlain
        ? null
        : new Reachability.SavedSeats(
            seating.seats(), former.stream().map(Seating::seats).toList(), stood.seats());
  }

  /// Returns the start for [#next] once every link is open, in which the cluster is side A.
  ///
  /// @param remembers whether the sides get their seats back if they part in the same way
  Groups afterHeal(boolean remembers) {
    return from(Seating.NONE, remembers ? former : List.of());
  }

  Groups afterStep() {
    var now = list.size() > 1 ? new Seating(seats()).among(indexOf.keySet()) : Seating.NONE;
    return now.equals(stood) ? this : new Groups(list, indexOf, seating, former, now);
  }

  /// Returns the start for [#next] after the cuts of a `split`, whose groups hold every node.
  ///
  /// The sides get the order and the letters of the groups. But sides that stood before keep their
  /// order, unless the split lists every side and in another order.
  Groups afterSplit(List<Set<String>> split, UsualPlaces usual) {
    var listed = position(split);
    var sorted = seating.seats().stream().sorted(Comparator.comparingInt(listed)).toList();
    var before =
        sorted.stream().filter(this::isShown).map(position(stood.nodes())::applyAsInt).toList();
    if (!stood.seats().isEmpty()) {
      if (before.equals(before.stream().sorted().toList())) {
        return sorted.equals(seating.seats())
            ? this
            : new Groups(list, indexOf, Seating.lettered(sorted), List.of(), stood);
      }
      if (seats().stream().mapToInt(listed).distinct().count() < list.size()) {
        return this;
      }
    }
    return from(Seating.inOrder(split, usual), List.of());
  }

  /// Finds the first of some sets that holds a node of a seat; a running one, if there is any.
  private ToIntFunction<Seat> position(List<Set<String>> sets) {
    var positions = Seating.positions(sets);
    return seat -> {
      var isShown = isShown(seat);
      return seat.nodes().stream()
          .filter(node -> !isShown || indexOf.containsKey(node))
          .mapToInt(node -> positions.getOrDefault(node, sets.size()))
          .min()
          .orElseThrow();
    };
  }

  /// Forgets the nodes that have left the cluster.
  Groups among(Set<String> names) {
    var earlier = former.stream().map(it -> it.among(names)).toList();
    return new Groups(list, indexOf, seating.among(names), earlier, stood);
  }

  /// Returns the seats of the sides in `list`, from left to right.
  List<Seat> seats() {
    return seating.seats().stream().filter(this::isShown).toList();
  }

  private boolean isShown(Seat seat) {
    return seat.nodes().stream().anyMatch(indexOf::containsKey);
  }

  boolean areTogether(String one, String other) {
    var index = indexOf.get(one);
    return index != null && index.equals(indexOf.get(other));
  }

  /// Letters and seats the new partition sides.
  Groups next(List<Reachability.Component> components, UsualPlaces usual) {
    var sides = components.stream().map(Reachability.Component::members).toList();
    var running = Seating.positions(sides).keySet();
    var next = seating.next(sides, indexOf, usual);
    var earlier = former;
    if (Seating.isAnySpread(list.stream().map(Group::members).toList(), sides)) {
      earlier = former.stream().dropWhile(it -> Seating.isAnySpread(it.nodes(), sides)).toList();
      var restored = earlier.isEmpty() ? next : earlier.getFirst().next(sides, indexOf, usual);
      if (list.size() == 1 || keepsSides(restored.among(running))) {
        next = restored;
      } else {
        earlier = List.of();
      }
    } else if (Seating.isAnySpread(sides, seating.nodes())) {
      earlier = Stream.concat(Stream.of(seating), former.stream()).limit(MAX_FORMER).toList();
    }
    var indexes = new HashMap<String, Integer>();
    next.seats().forEach(seat -> seat.nodes().forEach(node -> indexes.put(node, seat.index())));
    indexes.keySet().retainAll(running);
    var groups = groups(components, indexes);
    // Views compare the list by identity to skip redrawing.
    var same = groups.equals(list) ? list : TreePVector.from(groups);
    return new Groups(same, Map.copyOf(indexes), next, earlier, stood);
  }

  /// Whether each side passes its letter to one of its fragments, and these stay in order.
  private boolean keepsSides(Seating next) {
    return next.seats().stream()
        .filter(seat ->
            seat.nodes().stream().anyMatch(it -> indexOf.getOrDefault(it, -1) == seat.index()))
        .map(Seat::index)
        .toList()
        .equals(seats().stream().map(Seat::index).toList());
  }

  private static List<Group> groups(
      List<Reachability.Component> components, Map<String, Integer> indexes) {
    ToIntFunction<Reachability.Component> index =
        component -> indexes.getOrDefault(component.members().iterator().next(), 0);
    var sources = new HashMap<Integer, Set<Integer>>();
    for (var component : components) {
      if (component.reached().size() > component.members().size()) {
        int own = index.applyAsInt(component);
        for (var name : component.reached()) {
          var other = indexes.get(name);
          if (other != null && other != own) {
            sources.computeIfAbsent(other, _ -> new HashSet<>()).add(own);
          }
        }
      }
    }
    return components.stream()
        .sorted(Comparator.comparingInt(index))
        .map(it -> {
          int own = index.applyAsInt(it);
          return new Group(own, it.members(), sources.getOrDefault(own, Set.of()));
        })
        .toList();
  }
}
