package hearsay.ui.model.narration.counter;

import hearsay.engine.crdt.Tally;
import hearsay.journal.event.NodeNames;
import hearsay.journal.merge.Recovery;
import hearsay.journal.snapshot.ClusterSnapshot;
import hearsay.journal.snapshot.NodeSnapshot;
import hearsay.journal.snapshot.PnOperations;
import hearsay.journal.verdict.Anomalies;
import hearsay.journal.verdict.Explanation;
import hearsay.journal.verdict.PendingTie;
import hearsay.journal.verdict.Verdict;
import hearsay.ui.model.narration.claim.Kind;
import hearsay.ui.model.narration.claim.Mentions;
import hearsay.ui.model.narration.claim.RuleValue;
import hearsay.ui.model.narration.claim.VerdictText;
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

  public static Convergence of(ClusterSnapshot now, Recovery recovery) {
    var unconfirmed = Anomalies.unconfirmedLost(now);
    var gone = PnOperations.sum(unconfirmed);
    var total =
        new Total(
            now.operations().increments().subtract(BigInteger.valueOf(gone.increments())),
            now.operations().decrements().subtract(BigInteger.valueOf(gone.decrements())),
            unconfirmed.isEmpty() ? lost(now) : Map.of(),
            now.external().isAllLocal());
    var verdict = verdict(now, !unconfirmed.isEmpty());
    var hasExternalNodes = now.nodes().values().stream().anyMatch(NodeSnapshot::isExternal);
    var wording =
        VerdictText.of(
                verdict, total.increments(), total.decrements(), total.lost(), total.isAlone())
            .withPartition(now, recovery)
            .unlessOutranked(verdict, now)
            .withRemovals(verdict, now.nodes().keySet())
            .withMean(verdict, now)
            .withDissent(hasExternalNodes ? Explanation.disagreementText(now) : "")
            .withBug(now.environment().bug());
    var concerned =
        Stream.of(
            Mentions.of(verdict, now),
            total.nodes(),
            hasExternalNodes ? Mentions.listed(Explanation.dissenters(now)) : List.<String>of());
    return new Convergence(verdict, wording, total, unconfirmed, Mentions.all(concerned));
  }

  /// Mentions the nodes that are joining, while an update spreads.
  Convergence withJoining(List<String> nodes) {
    if (!(verdict instanceof Verdict.Spreading)) {
      return this;
    }
    var named = Mentions.all(Stream.of(concerned, nodes.size() == 1 ? nodes : List.<String>of()));
    return new Convergence(verdict, wording.withJoining(nodes), total, unconfirmedLost, named);
  }

  @Override
  public Kind kind() {
    return wording.kind();
  }

  /// Returns the verdict, counting external nodes as converged if they agree with the local nodes.
  private static Verdict verdict(ClusterSnapshot now, boolean isLossUnconfirmed) {
    var own = Verdict.shown(now);
    if (own instanceof Verdict.HeldOnlyByCrashed(var held, _) && isLossUnconfirmed) {
      return new Verdict.HeldOnlyByCrashed(held);
    }
    if (own instanceof Verdict.Converged
        || (own instanceof Verdict.LostWithCrash && isLossUnconfirmed)) {
      var running = now.running();
      return new Verdict.Converged(
          running.size() + Explanation.countAgreeingExternal(now),
          RuleValue.number(running.getFirst().state()));
    }
    return own;
  }

  /// Each node's snapshot records its lost updates, which saves the search unless one was removed.
  private static Map<String, Tally> lost(ClusterSnapshot now) {
    var tie = PendingTie.of(now);
    if (tie.exists()) {
      var lineages = now.operations().lineages();
      return lineages.countByOrigin(tie.lostApart(lineages));
    } else if (now.operations().acknowledged().keySet().stream()
        .anyMatch(actor -> !now.nodes().containsKey(actor.name()))) {
      return Anomalies.lostUpdates(now);
    }
    var lost = new TreeMap<String, Tally>(NodeNames.ORDER);
    for (var node : now.nodes().values()) {
      if (!node.lost().equals(Tally.ZERO)) {
        lost.put(node.name(), node.lost());
      }
    }
    return lost;
  }
}
