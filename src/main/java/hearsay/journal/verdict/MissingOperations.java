package hearsay.journal.verdict;

import hearsay.engine.crdt.ActorId;
import hearsay.engine.crdt.PnCounter;
import hearsay.engine.node.InjectedBug;
import hearsay.journal.event.Acknowledgement;
import hearsay.journal.event.Link;
import hearsay.journal.event.OperationSet;
import hearsay.journal.snapshot.ClusterSnapshot;
import hearsay.journal.snapshot.Knowledge;
import hearsay.journal.snapshot.NodeSnapshot;
import hearsay.journal.snapshot.PnOperations;
import hearsay.journal.snapshot.UpdateSet;
import java.util.ArrayList;
import java.util.Collection;
import java.util.HashMap;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.function.Predicate;
import java.util.stream.IntStream;
import org.jspecify.annotations.Nullable;

/// A search for the operations that each running node is missing.
final class MissingOperations {
  /// The maximum number of results for which timestamps are looked up. A limit is needed because an
  /// external node can inflate the number of results by inventing replica IDs.
  private static final int MAX_DETAILED = 50;

  private final ClusterSnapshot snapshot;
  private final Knowledge knowledge;

  /// What at least one running node has.
  private final UpdateSet total;

  MissingOperations(ClusterSnapshot snapshot) {
    this.snapshot = snapshot;
    knowledge = snapshot.knowledge();
    total = knowledge.applied(snapshot.running());
  }

  /// Lists the operations missing from only some running nodes, followed by those missing from all
  /// running nodes. The search stops once the number of results exceeds `limit`.
  List<Explanation.Missing> find(int limit) {
    // Grouping by operation count would be wrong: equal counts can come from different operations.
    var running = snapshot.running();
    var alike = new LinkedHashMap<UpdateSet, List<NodeSnapshot>>();
    for (var node : running) {
      alike.computeIfAbsent(knowledge.applied(node), _ -> new ArrayList<>()).add(node);
    }
    var results = new ArrayList<Explanation.Missing>();
    var available = available();
    for (var each = alike.entrySet().iterator(); each.hasNext() && results.size() <= limit; ) {
      var group = each.next();
      addTo(results, group.getValue(), group.getKey(), available);
    }
    if (!running.isEmpty() && results.size() <= limit) {
      addTo(results, running, total, knowledge.acknowledged());
    }
    return results;
  }

  int countBehind() {
    var running = snapshot.running();
    if (!total.containsAll(knowledge.acknowledged())) {
      return running.size();
    }
    var available = available();
    return (int)
        running.stream().filter(it -> !knowledge.applied(it).containsAll(available)).count();
  }

  /// Returns what gossip can still deliver. The merge-by-addition bug can inflate the totals, so
  /// each is then limited to the acknowledged count.
  private UpdateSet available() {
    if (snapshot.environment().bug() != InjectedBug.ADDITION) {
      return total;
    }
    var made = new HashMap<>(snapshot.operations().acknowledged());
    made.replaceAll((actor, all) ->
        PnOperations.minus(all, PnOperations.minus(all, total.totals().tally(actor))));
    return UpdateSet.of(PnOperations.of(made));
  }

  private void addTo(
      List<Explanation.Missing> results,
      List<NodeSnapshot> nodes,
      UpdateSet held,
      UpdateSet wanted) {
    var names = nodes.stream().map(NodeSnapshot::name).toList();
    var updates = snapshot.cartLedger().between(held.totals(), wanted.totals());
    for (var missing : knowledge.missing(held, wanted).entrySet()) {
      var origin = missing.getKey();
      var gap = results.size() < MAX_DETAILED ? gap(origin, held, wanted) : null;
      results.add(
          new Explanation.Missing(
              names,
              origin,
              missing.getValue(),
              updates.stream().filter(it -> it.replica().name().equals(origin)).toList(),
              gap == null ? null : since(gap),
              gap == null ? null : lastReceived(names, gap)));
    }
  }

  /// One node's operations that are not in `held`.
  ///
  /// @param replicas its replica IDs whose totals are too low
  /// @param numbers a versioned counter's missing operations
  private record Gap(UpdateSet held, List<ActorId> replicas, OperationSet numbers) {}

  private Gap gap(String origin, UpdateSet held, UpdateSet wanted) {
    var beyond = wanted.beyond(held);
    var made = snapshot.operations().lineages().byOrigin().getOrDefault(origin, OperationSet.EMPTY);
    var replicas =
        IntStream.range(0, beyond.totals().size())
            .mapToObj(beyond.totals()::actorAt)
            .filter(replica -> replica.name().equals(origin));
    return new Gap(held, replicas.toList(), beyond.numbers().intersection(made));
  }

  /// Returns the cluster time at which the first missing operation was acknowledged, if known.
  private @Nullable Long since(Gap gap) {
    if (!gap.numbers().isEmpty()) {
      int first = gap.numbers().first(); // numbers ascend with time
      return timeOfOnly(it -> it.hasNumber(first));
    }
    long first = Long.MAX_VALUE;
    for (var replica : gap.replicas()) {
      var known = gap.held().totals().tally(replica);
      var since = timeOfOnly(it -> it.actor().equals(replica) && it.isFirstBeyond(known));
      // Totals tell which update is the first missing one only if updates are applied in order.
      if (since == null || !snapshot.rule().hasAntiEntropy()) {
        return null;
      }
      first = Math.min(first, since);
    }
    return first;
  }

  /// Several acknowledgements can fit, for example after a restart with the injected amnesia bug.
  private @Nullable Long timeOfOnly(Predicate<Acknowledgement> fits) {
    var found = snapshot.operations().recent().stream().filter(fits).limit(2).toList();
    return found.size() == 1 ? found.getFirst().atNanos() : null;
  }

  private @Nullable Long lastReceived(List<String> nodes, Gap gap) {
    var lineages = snapshot.operations().lineages();
    var holders =
        snapshot.nodes().values().stream()
            .filter(
                aheadOf(gap.held().totals(), gap.replicas())
                    .or(it -> !gap.numbers().intersection(lineages.heldBy(it.name())).isEmpty()))
            .map(NodeSnapshot::name)
            .toList();
    @Nullable Long last = null;
    for (var node : nodes) {
      for (var holder : holders) {
        var link = snapshot.links().get(new Link(holder, node));
        if (link != null && link.traffic().framesDelivered() > 0) {
          long receivedNanos = link.traffic().lastDeliveredAtNanos();
          last = last == null ? (Long) receivedNanos : (Long) Math.max(last, receivedNanos);
        }
      }
    }
    return last;
  }

  static Predicate<NodeSnapshot> aheadOf(PnCounter known, Collection<ActorId> replicas) {
    return node ->
        replicas.stream().anyMatch(it -> !known.tally(it).covers(node.state().history().tally(it)));
  }
}
