package hearsay.ui.model.command;

import hearsay.base.text.Texts;
import hearsay.engine.crdt.PnCounter;
import hearsay.engine.crdt.Tally;
import hearsay.journal.event.CartNames;
import hearsay.journal.event.NodeNames;
import hearsay.journal.snapshot.ClusterSnapshot;
import hearsay.journal.snapshot.PnOperations;
import java.util.List;
import java.util.Optional;
import java.util.Set;
import java.util.stream.Collectors;

/// Updates that only certain nodes store, and that would be lost with those nodes.
///
/// @param cluster the first cluster that would lose updates
/// @param isOtherSideOnly whether only the comparison cluster is affected
public record UpdatesAtRisk(Set<String> nodes, ClusterSnapshot cluster, boolean isOtherSideOnly) {
  private static final Texts TEXTS = Texts.of(UpdatesAtRisk.class);

  /// The most adds and removes that a text names.
  private static final int MAX_NAMED = 3;

  /// Finds the updates that are stored only on `nodes`. The main cluster must be first in
  /// `clusters`.
  public static Optional<UpdatesAtRisk> find(Set<String> nodes, List<ClusterSnapshot> clusters) {
    var losing =
        clusters.stream().filter(its -> !its.heldOnlyBy(nodes).equals(Tally.ZERO)).toList();
    if (losing.isEmpty()) {
      return Optional.empty();
    }

    var isOtherSideOnly = clusters.getFirst().heldOnlyBy(nodes).equals(Tally.ZERO);
    return Optional.of(new UpdatesAtRisk(nodes, losing.getFirst(), isOtherSideOnly));
  }

  public String text() {
    var held =
        switch (cluster.rule().type()) {
          case PN, VERSIONED, CUSTOM_COUNTER -> NodeNames.signed(cluster.heldOnlyBy(nodes));
          case CART -> {
            var isHolder =
                cluster.running().stream()
                    .collect(Collectors.partitioningBy(node -> nodes.contains(node.name())));
            yield cartUpdates(
                cluster,
                PnOperations.join(isHolder.getOrDefault(false, List.of())),
                PnOperations.join(isHolder.getOrDefault(true, List.of())));
          }
        };
    return isOtherSideOnly ? TEXTS.get("loss.beside", held) : held;
  }

  private static String cartUpdates(ClusterSnapshot cluster, PnCounter safe, PnCounter atRisk) {
    var updates = cluster.cartLedger().between(safe, atRisk);
    return updates.stream()
        .limit(MAX_NAMED)
        .map(update -> CartNames.operation(update.operation()))
        .collect(Collectors.joining(" ", "", updates.size() > MAX_NAMED ? " …" : ""));
  }
}
