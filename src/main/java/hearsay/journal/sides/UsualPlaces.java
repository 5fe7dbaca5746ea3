package hearsay.journal.sides;

import hearsay.journal.event.NodeNames;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.Set;

/// Roughly where the nodes stand without a partition, whatever the size of the picture. New sides
/// are seated by it, so that their nodes travel little.
///
/// @param numbers each node's position in [NodeNames#ORDER]
/// @param isRound whether the nodes stand clockwise from the top, rather than from left to right
record UsualPlaces(Map<String, Integer> numbers, boolean isRound) {
  /// Returns how far to the right some nodes stand on average, rounded so that ties are exact.
  long across(Set<String> nodes) {
    var each = nodes.stream().mapToDouble(it -> isRound ? Math.sin(angle(it)) : number(it));
    return Math.round(1000 * each.average().orElse(0));
  }

  /// Turns seats, which are listed from left to right, towards the middle.
  List<Seat> facing(List<Seat> seats) {
    var turned = new ArrayList<Seat>();
    for (var seat : seats) {
      var opensRight = 2 * turned.size() < seats.size();
      turned.add(new Seat(seat.index(), seat.nodes(), opensRight, first(seat.nodes(), opensRight)));
    }
    return turned;
  }

  /// Spreads the nodes evenly around a circle, turned as near to their usual angles as possible,
  /// and returns the one that follows the gap.
  private String first(Set<String> nodes, boolean opensRight) {
    var names = NodeNames.sorted(nodes);
    var step = 2 * Math.PI / names.size();
    var sin = 0.0;
    var cos = 0.0;
    for (var i = 0; i < names.size(); i++) {
      sin += Math.sin(angle(names.get(i)) - i * step);
      cos += Math.cos(angle(names.get(i)) - i * step);
    }
    var gap = (opensRight ? 1 : -1) * Math.PI / 2;
    var steps = (int) Math.ceil((gap - Math.atan2(sin, cos)) / step - 1e-6);
    return names.get(Math.floorMod(steps, names.size()));
  }

  /// In radians, clockwise from the top. Four nodes take the corners.
  private double angle(String node) {
    return 2 * Math.PI * (number(node) - (numbers.size() == 4 ? 0.5 : 0)) / numbers.size();
  }

  private int number(String node) {
    return numbers.getOrDefault(node, 0);
  }
}
