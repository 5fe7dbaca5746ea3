package hearsay.ui.model.command;

import hearsay.base.text.Texts;
import hearsay.engine.crdt.Tally;
import hearsay.engine.node.InjectedBug;
import hearsay.journal.event.NodeNames;
import hearsay.journal.snapshot.ClusterSnapshot;
import java.util.List;
import java.util.Locale;
import java.util.Optional;
import java.util.Set;

/// Updates that only certain nodes store, and that would be lost with those nodes.
///
/// @param isTwinOnly whether only the comparison cluster is affected
public record UpdatesAtRisk(Tally held, boolean isTwinOnly, Durability durability) {
  private static final Texts TEXTS = Texts.of(UpdatesAtRisk.class);

  /// Whether unreplicated updates would survive a crash of their node, and why.
  enum Durability {
    /// The updates are in the write-ahead log, except possibly some received from peers.
    KEPT,
    /// The updates may not be logged, but messages in flight carry all of them.
    SENT,
    UNLOGGED,
    UNLOGGED_BESIDE,
    /// The node acknowledges updates before it logs them.
    LATE;

    String text() {
      return TEXTS.get("loss." + name().toLowerCase(Locale.ROOT));
    }
  }

  /// Finds the updates that are stored only on `nodes`. The main cluster must be first in
  /// `clusters`.
  public static Optional<UpdatesAtRisk> find(Set<String> nodes, List<ClusterSnapshot> clusters) {
    var losing =
        clusters.stream().filter(its -> !its.heldOnlyBy(nodes).equals(Tally.ZERO)).toList();
    if (losing.isEmpty()) {
      return Optional.empty();
    }
    var held = losing.getFirst().heldOnlyBy(nodes);
    var isTwinOnly = clusters.getFirst().heldOnlyBy(nodes).equals(Tally.ZERO);
    return Optional.of(new UpdatesAtRisk(held, isTwinOnly, durability(nodes, losing)));
  }

  private static Durability durability(Set<String> nodes, List<ClusterSnapshot> losing) {
    var onDisk = onDisk(losing);
    return onDisk != Durability.KEPT
            && losing.stream().allMatch(its -> its.unsentBy(nodes).equals(Tally.ZERO))
        ? Durability.SENT
        : onDisk;
  }

  private static Durability onDisk(List<ClusterSnapshot> losing) {
    if (!losing.getFirst().environment().isLogged()) {
      return Durability.UNLOGGED;
    }
    if (losing.stream().anyMatch(its -> its.environment().bug() == InjectedBug.EARLY_ACK)) {
      return Durability.LATE;
    }
    return losing.getLast().environment().isLogged() ? Durability.KEPT : Durability.UNLOGGED_BESIDE;
  }

  public String text() {
    return isTwinOnly ? TEXTS.get("loss.beside", NodeNames.signed(held)) : NodeNames.signed(held);
  }
}
