package hearsay.story;

import hearsay.engine.crdt.ReplicaState;
import hearsay.engine.fault.LinkFaults;
import hearsay.engine.node.InjectedBug;
import hearsay.journal.Journal;
import hearsay.journal.event.JournalEvent;
import hearsay.journal.event.Step;
import hearsay.journal.snapshot.ClusterSnapshot;
import hearsay.journal.snapshot.LinkSnapshot;
import hearsay.journal.snapshot.NodeSnapshot;
import hearsay.journal.verdict.Settling;

/// Tells whether the outcome of a step may depend on when messages arrive. In doubt, it may.
final class Timing {
  private Timing() {}

  /// Decides from the moments before the step and after its immediate effects.
  static boolean matters(Step step, ClusterSnapshot before, ClusterSnapshot after) {
    if (step instanceof Step.OnTime) {
      return step instanceof Step.Pause && isInMotion(before);
    }
    if (isInMotion(before) || step instanceof Step.Intercept) {
      return true;
    }
    var environment = before.environment();
    if ((step instanceof Step.Crash || step instanceof Step.Reset)
        && environment.isLogged()
        && (!(before.isManual() || before.rounds().isOn())
            || environment.bug() == InjectedBug.EARLY_ACK)) {
      return true; // the log may not yet have all that the node knows
    }
    if (after.isManual()) {
      return false;
    }
    var rule = after.rule();
    boolean releasesMessages = before.isManual() && !before.waiting().isEmpty();
    return rule.isCustom()
        || after.environment().bug().affectsReplication()
        || after.links().values().stream().anyMatch(Timing::isUnreliable)
        || (releasesMessages && (rule.dependsOnArrival() || !before.requests().waiting().isEmpty()))
        || (!rule.hasAntiEntropy() && step.updates().isEmpty())
        || (rule.dependsOnArrival() && hasTie(after));
  }

  /// Whether the run ends, or was continued on new nodes, before its gossip had settled.
  static boolean isCutShort(Journal journal, ClusterSnapshot end) {
    return !Settling.isSettled(end)
        || journal.read(0, (int) end.position()).stream()
            .filter(entry -> entry.event() instanceof JournalEvent.Continued)
            .anyMatch(entry -> isInMotion(journal.snapshotAt(entry.position())));
  }

  /// Between two rounds nothing moves, and a story says after which one a step comes.
  private static boolean isInMotion(ClusterSnapshot cluster) {
    return cluster.rounds().isOn() ? cluster.rounds().isOpen() : !Settling.isSettled(cluster);
  }

  private static boolean isUnreliable(LinkSnapshot link) {
    return link.isPassable() && !link.faults().equals(LinkFaults.NONE);
  }

  /// Of two different states with the same version, a node keeps the one that arrives first.
  private static boolean hasTie(ClusterSnapshot cluster) {
    var states = cluster.running().stream().map(NodeSnapshot::state).distinct().toList();
    return states.stream().map(ReplicaState::version).distinct().count() < states.size();
  }
}
