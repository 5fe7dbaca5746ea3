package hearsay.verify.conformance;

import static hearsay.verify.conformance.CaseTopic.RESTART;

import hearsay.engine.crdt.ActorId;
import hearsay.engine.crdt.PnCounter;
import hearsay.engine.crdt.Tally;
import java.io.IOException;
import java.util.List;
import java.util.concurrent.TimeUnit;

/// Conformance cases for restarts with or without durable state.
final class RestartCases {
  /// The shortest wait for a restarted node to listen. The value allows time for a virtual machine
  /// to start.
  private static final long START_SECONDS = 20;

  private RestartCases() {}

  static List<Case> common() {
    return List.of(
        new Case(
            RESTART,
            "same-address",
            Requirement.RESTART,
            context -> {
              restart(context);
              context.expectNewUpdateApplied();
            }));
  }

  static List<Case> pn() {
    return List.of(
        new Case(
            RESTART,
            "new-incarnation",
            Requirement.NEW_INCARNATION,
            RestartCases::doesNotForgetItself),
        new Case(
            RESTART,
            "recovers-state",
            Requirement.DIGEST_DIFFERS,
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
      var deadline = new Deadline(context.target().timeout().toNanos());
      do { // a node that has just started may have no updates yet
        total = before.synchronize(PnCounter.empty()).tally(before.digest().actor());
        actor = before.digest().actor();
      } while (total.equals(Tally.ZERO) && deadline.pause());
    }
    if (total.equals(Tally.ZERO)) {
      throw new CaseSkippedException(
          "the node made no update of its own; let it make one at each start, or raise --timeout");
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
    long seconds = Math.max(START_SECONDS, context.target().timeout().toSeconds());
    var deadline = new Deadline(TimeUnit.SECONDS.toNanos(seconds));
    while (true) {
      try {
        context.dial().close();
        return;
      } catch (IOException e) {
        if (!deadline.pause()) {
          throw CaseFailedException.timeout(
              "The node was still not accepting connections after " + seconds + " s.");
        }
      }
    }
  }
}
