package hearsay.journal.spacetime;

import hearsay.journal.description.Description;
import hearsay.journal.description.Replicas;
import hearsay.journal.snapshot.ClusterSnapshot;
import hearsay.journal.snapshot.Knowledge;
import hearsay.journal.snapshot.NodeSnapshot;
import hearsay.journal.snapshot.UpdateCounts;
import java.util.List;
import java.util.Optional;

/// A node right after one of its events.
public record EventState(ClusterSnapshot cluster, NodeSnapshot node) {
  /// Describes the state as the node's card does.
  public Description description() {
    return Description.alone(node, Replicas.of(cluster));
  }

  /// Returns the rows of the card as lines of text. `nodes` gives the order of a counter's entries.
  public List<String> detail(List<String> nodes) {
    return EntryVector.of(cluster, nodes, replicas -> replicas.entries(node.state()))
        .map(List::of)
        .orElseGet(() -> description().lines());
  }

  /// Returns how many updates the node has applied from each node, if the journal tells.
  public Optional<UpdateCounts> version() {
    return new Knowledge(cluster).version(node);
  }
}
