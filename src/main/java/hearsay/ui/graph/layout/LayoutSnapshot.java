package hearsay.ui.graph.layout;

import hearsay.journal.event.Link;
import hearsay.journal.snapshot.ClusterSnapshot;
import hearsay.journal.snapshot.LinkSnapshot;
import java.util.Set;
import java.util.stream.Collectors;
import java.util.stream.Stream;

/// Chooses the snapshot for which cards are laid out. The sides of a large cluster move apart, but
/// no card may move away under a click. So while links are cut or healed one at a time, the layout
/// stays that of an earlier snapshot.
final class LayoutSnapshot {
  private ClusterSnapshot chosen = ClusterSnapshot.EMPTY;
  private Set<Link> cuts = Set.of();
  private boolean isHeld;

  ClusterSnapshot choose(ClusterSnapshot now) {
    var before = cuts;
    cuts =
        now.links().values().stream()
            .filter(link -> link.faults().isSevered())
            .map(LinkSnapshot::link)
            .collect(Collectors.toSet());
    var changed =
        Stream.concat(before.stream(), cuts.stream())
            .filter(link -> before.contains(link) != cuts.contains(link))
            .map(Link::undirected)
            .distinct()
            .limit(2)
            .count();
    isHeld =
        (changed == 1 || (changed == 0 && isHeld))
            && NodePlacement.isFree(now)
            && now.rounds().isOn() == chosen.rounds().isOn()
            && now.topology().equals(chosen.topology())
            && now.nodes().keySet().equals(chosen.nodes().keySet());
    chosen = isHeld ? chosen : now;
    return chosen;
  }
}
