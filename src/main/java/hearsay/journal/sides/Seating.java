package hearsay.journal.sides;

import java.util.ArrayList;
import java.util.Comparator;
import java.util.HashMap;
import java.util.HashSet;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.Set;
import java.util.stream.IntStream;

/// The letters and the order of a partition's sides, and how new sides inherit them.
///
/// @param seats from left to right, with ascending indices; a side keeps its seat even while all
///   its nodes are down
record Seating(List<Seat> seats) {
  static final Seating NONE = new Seating(List.of());

  /// What a side has in common with a seat.
  ///
  /// @param shown how many of the `shared` nodes are shown with the seat's letter
  private record Claim(int side, int seat, int shown, int shared, int size) {}

  private static final Comparator<Claim> STRONGEST_FIRST =
      Comparator.comparingInt(Claim::shown)
          .thenComparingInt(Claim::shared)
          .thenComparingInt(Claim::size)
          .reversed()
          .thenComparingInt(Claim::side)
          .thenComparingInt(Claim::seat);

  Seating {
    seats = List.copyOf(seats);
  }

  /// Letters and seats groups of nodes in the order in which they are listed.
  static Seating inOrder(List<Set<String>> groups, UsualPlaces usual) {
    return new Seating(
        usual.facing(
            IntStream.range(0, groups.size())
                .filter(i -> !groups.get(i).isEmpty())
                .mapToObj(i -> new Seat(i, groups.get(i), true, ""))
                .toList()));
  }

  /// Letters seats from A on, in the order in which they are listed.
  static Seating lettered(List<Seat> seats) {
    var lettered = new ArrayList<Seat>();
    for (var seat : seats) {
      lettered.add(new Seat(lettered.size(), seat.nodes(), seat.opensRight(), seat.first()));
    }
    return new Seating(lettered);
  }

  /// Returns the position of each node's set in a list.
  static Map<String, Integer> positions(List<Set<String>> sets) {
    var positions = new HashMap<String, Integer>();
    for (int i = 0; i < sets.size(); i++) {
      for (var node : sets.get(i)) {
        positions.put(node, i);
      }
    }
    return positions;
  }

  /// Whether any of the sets has nodes in more than one of the `others`.
  static boolean isAnySpread(List<Set<String>> sets, List<Set<String>> others) {
    var positions = positions(others);
    return sets.stream()
        .anyMatch(set ->
            set.stream().map(positions::get).filter(Objects::nonNull).distinct().count() > 1);
  }

  List<Set<String>> nodes() {
    return seats.stream().map(Seat::nodes).toList();
  }

  /// Forgets the nodes that have left the cluster.
  Seating among(Set<String> names) {
    return new Seating(
        seats.stream()
            .map(seat -> seat.with(seat.nodes().stream().filter(names::contains).toList()))
            .filter(seat -> !seat.nodes().isEmpty())
            .toList());
  }

  /// Seats the given sides. Sides that have joined take the seat of the largest. If a side has
  /// divided, its fragments share its place in the order in which they usually stand. Letters
  /// change only if there is a new side, and then all are reassigned.
  ///
  /// @param shown the index of each node's side until now; if empty, the largest fragment stands
  ///   first
  Seating next(List<Set<String>> sides, Map<String, Integer> shown, UsualPlaces usual) {
    var claims = claims(sides, shown);
    var heirs = new HashMap<Integer, Integer>();
    var parents = new HashMap<Integer, Integer>();
    for (var claim : claims) {
      if (!heirs.containsKey(claim.seat())
          && parents.putIfAbsent(claim.side(), claim.seat()) == null) {
        heirs.put(claim.seat(), claim.side());
      }
    }
    var seated = Set.copyOf(heirs.values());
    claims.forEach(claim -> parents.putIfAbsent(claim.side(), claim.seat()));

    // One row for each seat, and a last one for sides of new nodes only.
    var rows = new ArrayList<List<Seat>>();
    var running = positions(sides).keySet();
    for (var seat : seats) {
      var nodes = new HashSet<>(seat.nodes());
      nodes.removeIf(running::contains);
      var heir = heirs.get(rows.size());
      nodes.addAll(heir == null ? Set.of() : sides.get(heir));
      rows.add(new ArrayList<>(nodes.isEmpty() ? List.of() : List.of(seat.with(nodes))));
    }
    rows.add(new ArrayList<>());
    for (int side : largestFirst(sides).stream().filter(it -> !seated.contains(it)).toList()) {
      int row = parents.getOrDefault(side, seats.size());
      var parent = row < seats.size() ? seats.get(row) : new Seat(0, Set.of(), false, "");
      rows.get(row).add(parent.with(sides.get(side)));
    }
    var wasWhole = Set.copyOf(shown.values()).size() == 1;
    var next = new ArrayList<Seat>();
    for (var row : rows) {
      if (!shown.isEmpty()) {
        row.sort(Comparator.comparingLong(seat -> usual.across(seat.nodes())));
      }
      next.addAll(wasWhole && row.size() > 1 ? usual.facing(row) : row);
    }
    var turned = withJoinedTurned(next, shown, usual);
    return seated.size() < sides.size() ? lettered(turned) : new Seating(turned);
  }

  /// Sides that have joined stand as a new side would, because one part's place suits no other.
  private static List<Seat> withJoinedTurned(
      List<Seat> seats, Map<String, Integer> shown, UsualPlaces usual) {
    var turned = usual.facing(seats);
    return IntStream.range(0, seats.size())
        .mapToObj(i -> {
          var parts = seats.get(i).nodes().stream().map(shown::get).filter(Objects::nonNull);
          return parts.distinct().count() > 1 ? turned.get(i) : seats.get(i);
        })
        .toList();
  }

  private List<Claim> claims(List<Set<String>> sides, Map<String, Integer> shown) {
    var seatOf = positions(nodes());
    var claims = new ArrayList<Claim>();
    for (int side = 0; side < sides.size(); side++) {
      var shares = new HashMap<Integer, List<String>>();
      for (var node : sides.get(side)) {
        var seat = seatOf.get(node);
        if (seat != null) {
          shares.computeIfAbsent(seat, _ -> new ArrayList<>()).add(node);
        }
      }
      for (var share : shares.entrySet()) {
        int index = seats.get(share.getKey()).index();
        var nodes = share.getValue();
        int same = (int) nodes.stream().filter(it -> shown.getOrDefault(it, -1) == index).count();
        claims.add(new Claim(side, share.getKey(), same, nodes.size(), sides.get(side).size()));
      }
    }
    claims.sort(STRONGEST_FIRST);
    return claims;
  }

  private static List<Integer> largestFirst(List<Set<String>> sides) {
    return IntStream.range(0, sides.size())
        .boxed()
        .sorted(Comparator.comparingInt(side -> -sides.get(side).size()))
        .toList();
  }
}
