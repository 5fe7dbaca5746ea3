package hearsay.journal.verdict;

import hearsay.crdt.ActorId;
import hearsay.crdt.PnCounter;
import hearsay.crdt.Tally;
import hearsay.journal.event.Acknowledgement;
import hearsay.journal.snapshot.ClusterSnapshot;
import hearsay.journal.snapshot.NodeSnapshot;
import hearsay.journal.snapshot.PnOperations;
import hearsay.node.Mistake;
import java.util.ArrayList;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.stream.Collectors;
import org.jspecify.annotations.Nullable;

/// Under the PN rule states tell which operations they hold.
final class PnHoldings implements Lacks.Holdings {
  private final Lacks.Sought sought;

  /// All that running nodes hold.
  private final PnCounter total;

  private final PnCounter wanted;

  /// By node, and by whose operations they are.
  private final Map<String, Map<String, Set<ActorId>>> missingByNode = new HashMap<>();

  /// By actor, oldest first: asked for each of many lacks.
  private final Map<ActorId, List<Acknowledgement>> recent = new HashMap<>();

  PnHoldings(ClusterSnapshot snapshot, Lacks.Sought sought) {
    var operations = snapshot.operations();
    this.sought = sought;
    this.total = PnOperations.join(snapshot.running());
    this.wanted =
        sought == Lacks.Sought.HELD
            ? made(total, snapshot)
            : PnOperations.of(operations.acknowledged());
    for (var acknowledgement : operations.recent()) {
      recent
          .computeIfAbsent(acknowledgement.actor(), any -> new ArrayList<>())
          .add(acknowledgement);
    }
  }

  /// Nobody lacks what a merge by addition made up.
  private static PnCounter made(PnCounter total, ClusterSnapshot snapshot) {
    if (snapshot.environment().mistake() != Mistake.ADDITION) {
      return total;
    }
    var made = new HashMap<>(snapshot.operations().acknowledged());
    made.replaceAll(
        (actor, all) -> PnOperations.minus(all, PnOperations.minus(all, total.tally(actor))));
    return PnOperations.of(made);
  }

  @Override
  public PnCounter held(NodeSnapshot node) {
    return sought == Lacks.Sought.HELD ? PnOperations.of(node.state()) : total;
  }

  @Override
  public boolean lacksAny(NodeSnapshot node) {
    return !held(node).covers(wanted);
  }

  @Override
  public Map<String, Tally> missing(NodeSnapshot node) {
    return PnOperations.byNode(missingActors(node));
  }

  private Map<ActorId, Tally> missingActors(NodeSnapshot node) {
    return PnOperations.missing(held(node), wanted);
  }

  private Set<ActorId> missingActors(NodeSnapshot node, String of) {
    return missingByNode
        .computeIfAbsent(node.name(), name -> byMaker(missingActors(node).keySet()))
        .getOrDefault(of, Set.of());
  }

  private static Map<String, Set<ActorId>> byMaker(Set<ActorId> missing) {
    return missing.stream().collect(Collectors.groupingBy(ActorId::name, Collectors.toSet()));
  }

  @Override
  public @Nullable Long since(NodeSnapshot node, String of) {
    var state = held(node);
    @Nullable Long first = null;
    for (var actor : missingActors(node, of)) {
      var since = since(actor, state.tally(actor));
      if (since == null) {
        return null;
      }
      first = first == null ? since : (Long) Math.min(first, since);
    }
    return first;
  }

  /// Who has forgotten counts to the same totals again, and then they don't tell which is meant.
  private @Nullable Long since(ActorId actor, Tally known) {
    var found =
        recent.getOrDefault(actor, List.of()).stream()
            .filter(it -> it.isFirstBeyond(known))
            .limit(2)
            .toList();
    return found.size() == 1 ? found.getFirst().atNanos() : null;
  }

  @Override
  public boolean hasSome(NodeSnapshot other, NodeSnapshot node, String of) {
    var its = PnOperations.of(other.state());
    var own = held(node);
    return missingActors(node, of).stream()
        .anyMatch(actor -> !own.tally(actor).covers(its.tally(actor)));
  }
}
