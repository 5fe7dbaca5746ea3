package hearsay.journal.sides;

import hearsay.journal.event.NodeNames;
import java.util.ArrayList;
import java.util.Collection;
import java.util.Collections;
import java.util.List;
import java.util.Set;

/// How one side of a partition stands in a picture of any size. Its nodes stand clockwise in the
/// order of their names, beginning and ending at the gap.
///
/// @param index that of the side's [Group]
/// @param nodes the side's members, and the nodes that were members when they stopped
/// @param opensRight whether the gap was to the right when the side formed
/// @param first the name at which the nodes begin; that node may have left the side since
public record Seat(int index, Set<String> nodes, boolean opensRight, String first) {
  public Seat {
    nodes = Set.copyOf(nodes);
  }

  public Seat with(Collection<String> others) {
    return new Seat(index, Set.copyOf(others), opensRight, first);
  }

  public List<String> clockwise() {
    var names = new ArrayList<>(NodeNames.sorted(nodes));
    var earlier = names.stream().filter(name -> NodeNames.ORDER.compare(name, first) < 0).count();
    Collections.rotate(names, (int) -earlier);
    return names;
  }
}
