package hearsay.journal.verdict;

import hearsay.engine.crdt.Tally;
import hearsay.journal.snapshot.ClusterSnapshot;
import java.math.BigInteger;
import java.util.Comparator;
import java.util.Map;
import java.util.Optional;

/// Several nodes have each written the highest version of a versioned counter. None of their states
/// wins, because a node adopts only a higher version.
///
/// @param writers those nodes, each with its updates that another of the states lacks
/// @param expected the value that counts every update
public record VersionTie(BigInteger version, Map<String, Tally> writers, BigInteger expected) {
  public VersionTie {
    writers = Map.copyOf(writers);
  }

  /// Returns the tie once it has left the nodes with a wrong value, or with different values.
  public static Optional<VersionTie> of(ClusterSnapshot now) {
    if (now.rule().type().hasHistory()) {
      return Optional.empty();
    }
    var lineages = now.operations().lineages();
    return now.running().stream()
        .map(node -> node.state().version())
        .max(Comparator.naturalOrder())
        .map(top -> new VersionTie(top, lineages.writersOf(top), now.operations().value()))
        .filter(tie -> tie.writers.size() > 1 && hasDoneHarm(Verdict.shown(now)));
  }

  private static boolean hasDoneHarm(Verdict verdict) {
    return verdict instanceof Verdict.AgreeButWrong || verdict instanceof Verdict.Stuck;
  }
}
