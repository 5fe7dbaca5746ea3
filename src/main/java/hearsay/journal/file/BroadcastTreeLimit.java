package hearsay.journal.file;

import hearsay.engine.crdt.ActorId;
import hearsay.journal.event.Link;
import hearsay.journal.snapshot.ClusterSnapshot;
import hearsay.journal.snapshot.LinkSnapshot;
import hearsay.journal.snapshot.NodeSnapshot;
import java.util.HashMap;
import java.util.List;
import org.pcollections.HashTreePMap;

/// A size limit for the broadcast trees in a recording's base snapshot.
///
/// A 1,000-node cluster can have one tree per node, and the trees share 8,000 links. If the trees
/// exceed the limit, only those of recently updated nodes are saved. Omitting trees affects neither
/// node states nor convergence.
final class BroadcastTreeLimit {
  /// The maximum total number of tree edges. At this limit, the trees take about 15 MB of JSON.
  private static final int MAX_LINKS = 500_000;

  private BroadcastTreeLimit() {}

  static ClusterSnapshot apply(ClusterSnapshot base) {
    if (base.links().values().stream().mapToLong(link -> link.pushes().size()).sum() <= MAX_LINKS) {
      return base;
    }
    var actors =
        base.operations().recentRequests().stream()
            .flatMap(click -> base.node(click.node()).stream())
            .map(NodeSnapshot::actor)
            .toList();
    var links = new HashMap<Link, LinkSnapshot>();
    base.links().forEach((link, whole) -> links.put(link, only(actors, whole)));
    return base.withLinks(HashTreePMap.from(links));
  }

  private static LinkSnapshot only(List<ActorId> actors, LinkSnapshot link) {
    var pushes = new HashMap<ActorId, Boolean>();
    for (var actor : actors) {
      var isEager = link.pushes().get(actor);
      if (isEager != null) {
        pushes.put(actor, isEager);
      }
    }
    return new LinkSnapshot(
        link.link(), link.faults(), link.sockets(), link.traffic(), HashTreePMap.from(pushes));
  }
}
