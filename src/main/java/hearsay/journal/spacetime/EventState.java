package hearsay.journal.spacetime;

import hearsay.journal.description.Description;
import hearsay.journal.description.Replicas;
import hearsay.journal.event.NodeNames;
import hearsay.journal.snapshot.ClusterSnapshot;
import hearsay.journal.snapshot.Knowledge;
import hearsay.journal.snapshot.NodeSnapshot;
import hearsay.journal.snapshot.UpdateCounts;
import java.util.List;
import java.util.Optional;

/// A node right after one of its events.
public record EventState(ClusterSnapshot cluster, NodeSnapshot node) {
  /// Describes the state as the node's card does. A node of a trace has only a value.
  public Description description() {
    if (node.isTraced()) {
      return new Description(NodeNames.number(node.shownValue()), List.of());
    }
    var buffer = cluster.broadcasts().map(it -> it.buffer(node)).orElse(null);
    return Description.of(node.state(), buffer, Replicas.of(cluster));
  }

  /// Returns how many updates the node has applied from each node, if the journal tells.
  public Optional<UpdateCounts> version() {
    return new Knowledge(cluster).version(node);
  }
}
