package hearsay.cluster;

import hearsay.cluster.clock.ClusterClock;
import hearsay.cluster.member.Members;
import hearsay.cluster.observe.FrameMatcher;
import hearsay.cluster.observe.RequestJournaler;
import hearsay.journal.Journal;
import hearsay.journal.event.Link;
import java.util.concurrent.atomic.AtomicBoolean;
import java.util.function.BooleanSupplier;
import java.util.function.Consumer;
import java.util.stream.Stream;

/// The condition that ends a time step: a message has changed a replica, a request has progressed
/// or ended, or nothing remains to be done. In gossip rounds, a step lasts until a round ends.
record StepCondition(
    ClusterClock clock,
    Members members,
    NodeWaits waits,
    FrameMatcher matcher,
    RequestJournaler requests,
    Journal journal) {
  /// Maximum length of a step in cluster time. It allows for two anti-entropy rounds, even when the
  /// interval between rounds has backed off to its maximum.
  static final long LIMIT_NANOS = 4_000_000_000L;

  /// Returns the stop condition for a step that starts now. The clock tests it after each task.
  ///
  /// @param canPropagate tests whether an update can still spread; called repeatedly, because links
  ///   may be cut during the step
  /// @param onTimeout called once if a node stays busy, which ends the step
  BooleanSupplier untilStateChange(
      BooleanSupplier canPropagate, Consumer<ClusterTimeout> onTimeout) {
    var changesBefore = changes();
    var endNanos = clock.nowNanos() + LIMIT_NANOS;
    var hasTimedOut = new AtomicBoolean(); // a Lockstep goes on testing for a few more tasks
    return () -> {
      if (!hasTimedOut.get()) {
        hasTimedOut.set(!awaitNodes(onTimeout));
      }
      return hasTimedOut.get()
          || changes() != changesBefore
          || clock.nowNanos() >= endNanos
          || !canPropagate.getAsBoolean();
    };
  }

  /// Waits for the nodes that handle the latest task's message on another thread.
  boolean awaitNodes(Consumer<ClusterTimeout> onTimeout) {
    var deadline = waits.forCluster();
    var busy = waits.awaitHandled(deadline);
    if (!busy.isEmpty()) {
      onTimeout.accept(deadline.missed("timeout.step", busy));
    }
    return busy.isEmpty();
  }

  private long changes() {
    if (members.gossipMode().hasRounds()) {
      var rounds = journal.latest().rounds();
      return rounds.round() - (rounds.isOpen() ? 1L : 0L);
    }
    return matcher.stateChanges() + requests.changes();
  }

  /// Returns whether any running node has an update that a running neighbour lacks.
  boolean hasUpdatesToSend(Stream<Link> passable) {
    return passable.anyMatch(this::hasUpdates);
  }

  private boolean hasUpdates(Link link) {
    var from = members.find(link.from());
    var to = members.find(link.to());
    return from.isPresent()
        && to.isPresent()
        && from.get().isRunning()
        && to.get().isRunning()
        && to.get().state().lacks(from.get().state());
  }
}
