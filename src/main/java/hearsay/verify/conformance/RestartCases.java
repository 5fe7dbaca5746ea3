package hearsay.verify.conformance;

import static hearsay.verify.conformance.Topic.RESTART;

import hearsay.engine.crdt.ActorId;
import hearsay.engine.crdt.PnCounter;
import hearsay.engine.crdt.Tally;
import java.io.IOException;
import java.util.List;
import java.util.concurrent.TimeUnit;

/// Conformance cases for restarts with or without durable state.
final class RestartCases {
  /// How long to wait for a restarted node to listen. The value allows time for a virtual machine
  /// to start.
  private static final long START_SECONDS = 20;

  private RestartCases() {}

  static List<Case> common() {
    return List.of(
        new Case(
            RESTART,
            "It counts again at its old address",
            "A restarted node must accept updates at its previous address.",
            context -> {
              restart(context);
              context.expectNewUpdateApplied();
            }));
  }

  static List<Case> pn() {
    return List.of(
        new Case(
            RESTART,
            "It never counts again as an actor whose totals it forgot",
            "A node that restarts without its state must use a new incarnation.",
            RestartCases::doesNotForgetItself),
        new Case(
            RESTART,
            "It gets back from a peer what it knew",
            "When digests differ, each node sends the entries that the other is missing.",
            context -> {
              needsRestart(context);
              var known = known(context);
              restart(context);
              context.pn().synchronize(known);
            }));
  }

  private static PnCounter known(CaseContext context) throws IOException, InterruptedException {
    try (var connection = context.dial()) {
      var before = context.pn(context.newPeer(), connection);
      return before.synchronize(PnCounter.of(before.actor(), new Tally(5, 0)));
    }
  }

  private static void doesNotForgetItself(CaseContext context)
      throws IOException, InterruptedException {
    needsRestart(context);
    ActorId actor;
    Tally total;
    try (var connection = context.dial()) {
      var before = context.pn(context.newPeer(), connection);
      long end = System.nanoTime() + context.target().timeout().toNanos();
      do { // a node that has just started may have no updates yet
        total = before.synchronize(PnCounter.empty()).tally(before.digest().actor());
        actor = before.digest().actor();
      } while (total.equals(Tally.ZERO) && System.nanoTime() < end);
    }
    if (total.equals(Tally.ZERO)) {
      throw new CaseSkippedException("the node has made no updates of its own");
    }
    restart(context);
    var remembered = context.pn().synchronize(PnCounter.empty()).tally(actor);
    if (context.pn().digest().actor().equals(actor) && !remembered.covers(total)) {
      throw new CaseFailedException(
          "The node reused replica ID %s, but recovered only +%d −%d of its previous +%d −%d."
              .formatted(
                  actor,
                  remembered.increments(),
                  remembered.decrements(),
                  total.increments(),
                  total.decrements()));
    }
  }

  private static NodeUnderTest.Restart needsRestart(CaseContext context) {
    var restart = context.target().restart();
    if (restart == null) {
      throw new CaseSkippedException("use --restart to specify a command that restarts the node");
    }
    return restart;
  }

  private static void restart(CaseContext context) throws IOException, InterruptedException {
    try {
      needsRestart(context).run();
    } catch (IOException e) {
      throw new CaseFailedException("The node could not be restarted: " + e.getMessage());
    }
    long end = System.nanoTime() + TimeUnit.SECONDS.toNanos(START_SECONDS);
    while (true) {
      try {
        context.dial().close();
        return;
      } catch (IOException e) {
        if (System.nanoTime() > end) {
          throw new CaseFailedException(
              "The node was still not accepting connections after " + START_SECONDS + " s.");
        }
        Thread.sleep(TimeUnit.NANOSECONDS.toMillis(CaseContext.RETRY_NANOS));
      }
    }
  }
}
