package hearsay.journal.verdict;

import hearsay.engine.crdt.PnCounter;
import hearsay.engine.crdt.Tally;
import hearsay.engine.node.InjectedBug;
import hearsay.journal.event.Link;
import hearsay.journal.snapshot.ClusterSnapshot;
import hearsay.journal.snapshot.LinkSnapshot;
import hearsay.journal.snapshot.NodeSnapshot;
import hearsay.journal.snapshot.PnOperations;
import java.math.BigInteger;
import java.util.Collections;
import java.util.List;
import java.util.stream.Stream;

/// The convergence check for a cluster with an injected bug. An injected bug can make replicas
/// overcount, or diverge although all links are open.
///
/// @param withoutBug the verdict that the same node states would get without the injected bug
record InjectedBugConvergenceCheck(
    ClusterSnapshot snapshot, List<NodeSnapshot> running, Verdict withoutBug) {
  Verdict check() {
    // Under other bugs, an excess only means that a write became durable just before a crash.
    var bug = snapshot.environment().bug();
    boolean isOvercounted =
        (bug == InjectedBug.ADDITION || bug == InjectedBug.EARLY_ACK)
            && running.stream().anyMatch(this::isOvercounted);
    if (!snapshot.isAgreed()) {
      return isOvercounted
          ? new Verdict.Overcounted(
              sortedValues().getFirst(), sortedValues().getLast(), snapshot.operations().value())
          : checkDifference();
    }
    return switch (withoutBug) {
      // The nodes agree, but a message in flight will change a state again.
      case Verdict.Converged _ when !isOvercounted && isUpdateInFlight() -> spreading();
      case Verdict.Converged _ when !isOvercounted -> withoutBug;
      // These two bugs never discard a received update.
      case Verdict.LostWithCrash _
          when (bug == InjectedBug.SILENCE || bug == InjectedBug.ADDITION) && !isOvercounted ->
          withoutBug;
      // Removing the node would have lost these updates even without early acknowledgement.
      case Verdict.LostWithCrash(var lost)
          when bug == InjectedBug.EARLY_ACK
              && Collections.disjoint(lost.keySet(), snapshot.nodes().keySet()) ->
          withoutBug;
      case Verdict.Converged _, Verdict.LostWithCrash _, Verdict.LostToAmnesia _ ->
          new Verdict.AgreeButWrong(
              running.getFirst().state().asCounter().value(),
              snapshot.operations().value(),
              PnOperations.byNode(PnOperations.lost(snapshot)));
      case Verdict other -> other;
    };
  }

  private boolean isOvercounted(NodeSnapshot node) {
    var acknowledged = snapshot.operations().acknowledged();
    var state = node.state().history();
    for (int i = 0; i < state.size(); i++) {
      if (!acknowledged.getOrDefault(state.actorAt(i), Tally.ZERO).covers(state.tallyAt(i))) {
        return true;
      }
    }
    return false;
  }

  /// Returns the verdict for nodes whose states differ. Only the injected no-forwarding bug needs
  /// special handling, because under every other bug the nodes eventually reach a common state.
  private Verdict checkDifference() {
    if (snapshot.environment().bug() != InjectedBug.SILENCE) {
      return withoutBug;
    }
    var isMoving =
        isUpdateInFlight() || linksWithPendingUpdates(running).anyMatch(LinkSnapshot::isPassable);
    if (isMoving && !(withoutBug instanceof Verdict.Partitioned)) {
      return withoutBug;
    }
    var cut =
        linksWithPendingUpdates(running)
            .filter(link -> !link.isPassable())
            .map(link -> link.link().undirected())
            .distinct()
            .toList();
    if (!cut.isEmpty()) {
      return new Verdict.Partitioned(cut, List.of());
    }
    if (isMoving) {
      return spreading();
    }
    var mayRestartHelp = linksWithPendingUpdates(snapshot.recoverable()).findAny().isPresent();
    return mayRestartHelp ? new Verdict.Partitioned(List.of(), List.of()) : diverged();
  }

  private boolean isUpdateInFlight() {
    return snapshot.flights().values().stream()
        .anyMatch(flight -> snapshot.canArrive(flight) && snapshot.wouldChangeReceiver(flight));
  }

  private Verdict spreading() {
    return Lag.of(snapshot, running).spreading();
  }

  /// Returns each link whose receiver is missing updates made by its sender. Cut links are
  /// included.
  private Stream<LinkSnapshot> linksWithPendingUpdates(List<NodeSnapshot> senders) {
    return senders.stream()
        .flatMap(from ->
            running.stream()
                .filter(to -> !hasUpdatesOf(to, from))
                .flatMap(to -> snapshot.link(new Link(from.name(), to.name())).stream()));
  }

  private static boolean hasUpdatesOf(NodeSnapshot node, NodeSnapshot sender) {
    return node.state()
        .history()
        .covers(PnCounter.of(sender.actor(), sender.state().history().tally(sender.actor())));
  }

  private Verdict diverged() {
    return new Verdict.Diverged(
        sortedValues().getFirst(), sortedValues().getLast(), snapshot.operations().value());
  }

  private List<BigInteger> sortedValues() {
    return running.stream().map(node -> node.state().asCounter().value()).sorted().toList();
  }
}
