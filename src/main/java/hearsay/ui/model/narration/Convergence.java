package hearsay.ui.model.narration;

import hearsay.engine.crdt.ActorId;
import hearsay.engine.crdt.Tally;
import hearsay.engine.node.InjectedBug;
import hearsay.journal.event.NodeNames;
import hearsay.journal.snapshot.ClusterSnapshot;
import hearsay.journal.snapshot.NodeSnapshot;
import hearsay.journal.snapshot.PnOperations;
import hearsay.journal.verdict.Explanation;
import hearsay.journal.verdict.Verdict;
import java.math.BigInteger;
import java.util.List;
import java.util.Map;
import java.util.TreeMap;
import java.util.stream.Stream;

/// The claim of a [Verdict]. Lost writes that were never confirmed break no promise, so they are
/// left out of the verdict and the total.
///
/// @param unconfirmedLost those writes, by node
/// @param concerned the nodes that the verdict or its details name
public record Convergence(
    Verdict verdict,
    VerdictText wording,
    Total total,
    Map<String, Tally> unconfirmedLost,
    List<String> concerned)
    implements CounterClaim {

  public static Convergence of(ClusterSnapshot now) {
    var unconfirmed = unconfirmedLost(now);
    var gone = PnOperations.sum(unconfirmed);
    var total =
        new Total(
            now.operations().increments().subtract(BigInteger.valueOf(gone.increments())),
            now.operations().decrements().subtract(BigInteger.valueOf(gone.decrements())),
            unconfirmed.isEmpty() ? lost(now) : Map.of(),
            now.external().isAllLocal());
    var verdict = verdict(now, !unconfirmed.isEmpty());
    var hasExternalNodes = now.nodes().values().stream().anyMatch(NodeSnapshot::isExternal);
    var joining =
        verdict instanceof Verdict.Spreading && now.rule().hasAntiEntropy()
            ? now.joining()
            : List.<String>of();
    var wording =
        VerdictText.of(
                verdict, total.increments(), total.decrements(), total.lost(), total.isAlone())
            .withPartition(now)
            .unlessOutranked(verdict, now)
            .withRemovals(verdict, now.nodes().keySet())
            .withJoining(joining)
            .withMean(verdict, now)
            .withDissent(hasExternalNodes ? Explanation.disagreementText(now) : "")
            .withBug(now.environment().bug());
    var concerned =
        Stream.of(
            Mentions.of(verdict, now),
            total.nodes(),
            joining.size() == 1 ? joining : List.<String>of(),
            hasExternalNodes ? Mentions.listed(Explanation.dissenters(now)) : List.<String>of());
    return new Convergence(verdict, wording, total, unconfirmed, Mentions.all(concerned));
  }

  @Override
  public Kind kind() {
    return wording.kind();
  }

  /// Returns the lost updates by node, provided that none of them was confirmed.
  static Map<String, Tally> unconfirmedLost(ClusterSnapshot now) {
    if (now.requests().unknown() + now.requests().pending() == 0
        || now.environment().bug() != InjectedBug.NONE) {
      return Map.of();
    }
    Map<ActorId, Tally> lost = PnOperations.lost(now);
    // A replica ID that is still in use has lost its updates to an old copy of its entry.
    var isMasked = now.running().stream().anyMatch(node -> lost.containsKey(node.actor()));
    return !lost.isEmpty()
            && !isMasked
            && PnOperations.stored(now)
                .merge(PnOperations.inFlight(now))
                .covers(PnOperations.of(now.confirmedState()))
        ? PnOperations.byNode(lost)
        : Map.of();
  }

  /// Returns the verdict, counting external nodes as converged if they agree with the local nodes.
  private static Verdict verdict(ClusterSnapshot now, boolean isLossUnconfirmed) {
    var own = Verdict.of(now);
    if (own instanceof Verdict.HeldOnlyByCrashed(var held, _) && isLossUnconfirmed) {
      return new Verdict.HeldOnlyByCrashed(held);
    }
    if (own instanceof Verdict.Converged
        || (own instanceof Verdict.LostWithCrash && isLossUnconfirmed)) {
      var running = now.running();
      return new Verdict.Converged(
          running.size() + Explanation.countAgreeingExternal(now),
          CounterNarrator.value(running.getFirst().state()));
    }
    return own;
  }

  private static Map<String, Tally> lost(ClusterSnapshot now) {
    var lost = new TreeMap<String, Tally>(NodeNames.ORDER);
    // A removed node has no snapshot that records its lost updates.
    if (now.rule().type().hasHistory()
        && now.operations().acknowledged().keySet().stream()
            .anyMatch(actor -> !now.nodes().containsKey(actor.name()))) {
      lost.putAll(PnOperations.byNode(PnOperations.lost(now)));
    }
    for (var node : now.nodes().values()) {
      if (!node.lost().equals(Tally.ZERO)) {
        lost.put(node.name(), node.lost());
      }
    }
    return lost;
  }
}
