package hearsay.ui.model.narration;

import static org.assertj.core.api.Assertions.assertThat;

import hearsay.engine.protocol.MessageKind;
import hearsay.journal.Journal;
import hearsay.journal.JournalPages;
import hearsay.journal.event.JournalEntry;
import hearsay.journal.event.JournalEvent;
import hearsay.journal.event.JournalEvent.FrameDelivered;
import hearsay.journal.fold.ClusterFold;
import hearsay.journal.snapshot.ClusterSnapshot;
import hearsay.journal.snapshot.NodeSnapshot;
import hearsay.journal.spread.Exchange;
import hearsay.journal.verdict.Verdict;
import hearsay.story.Cue;
import hearsay.ui.model.narration.claim.Audience;
import hearsay.ui.model.narration.claim.Claim;
import hearsay.ui.model.narration.claim.NewcomerClaim;
import hearsay.ui.model.narration.counter.CounterClaim;
import hearsay.ui.model.narration.inside.InsideClaim;
import hearsay.ui.model.narration.manual.ManualClaim;
import hearsay.ui.model.pulse.ShownMoment;
import java.util.HashSet;
import java.util.List;
import java.util.Set;
import java.util.stream.Stream;

/// Follows a journal on the *Inside* stage, and checks the claims of that stage against it.
final class InsideClaimChecker {
  static final Audience INSIDE = Audience.VIEWER.at(Cue.Stage.INSIDE);

  private static final int SEEK_EVERY = 101;

  private final Journal journal;
  private final Set<Class<?>> seen = new HashSet<>();
  private ClusterSnapshot now = ClusterSnapshot.EMPTY;

  private InsideClaimChecker(Journal journal) {
    this.journal = journal;
  }

  static Status jump(Journal journal, ClusterSnapshot now, Audience audience) {
    var moment = new ShownMoment(now, now, List.of(), true, true, now.atNanos(), 0);
    return new StatusFollower(() -> journal).onFrame(moment, audience);
  }

  /// Checks the status after each entry, and returns the types of the claims that were made.
  static Set<Class<?>> checkAll(Journal journal) {
    var checker = new InsideClaimChecker(journal);
    var follower = new StatusFollower(() -> journal);
    JournalPages.forward(journal, 0, journal.end()).forEach(it -> checker.follow(it, follower));
    return checker.seen;
  }

  private void follow(JournalEntry entry, StatusFollower follower) {
    var before = now;
    now = ClusterFold.apply(now, entry);
    var moment = new ShownMoment(before, now, List.of(entry), false, true, now.atNanos(), 0);
    var status = follower.onFrame(moment, INSIDE);
    try {
      if (status.headline() instanceof InsideClaim) {
        HeadlineTest.assertFits(status);
        assertThat(Verdict.of(now))
            .as("trouble keeps the headline")
            .isInstanceOfAny(
                Verdict.Converged.class, Verdict.CartConverged.class, Verdict.Spreading.class);
        assertThat(now.groups().size() < 2 || !Verdict.of(now).isConverged()).isTrue();
      }
      ClaimChecker.claims(status)
          .filter(it -> it instanceof InsideClaim || it instanceof NewcomerClaim)
          .forEach(this::check);
      if (entry.position() % SEEK_EVERY == 0) {
        assertThat(jump(journal, now, INSIDE)).isEqualTo(status);
      }
    } catch (AssertionError e) {
      throw new AssertionError("after %s: %s".formatted(entry, status.text().spoken()), e);
    }
  }

  private void check(Claim claim) {
    seen.add(claim.getClass());
    ClaimChecker.checkNodes(claim);
    switch (claim) {
      case InsideClaim it -> checkInside(it);
      case NewcomerClaim.Alone(var nodes, var obstacle) -> {
        assertThat(nodes).isNotEmpty().allMatch(now::awaitsPeers);
        var server = now.environment().discovery();
        assertThat(server != null && !server.isRunning())
            .isEqualTo(obstacle == NewcomerClaim.Obstacle.SERVER_STOPPED);
      }
      case NewcomerClaim.Meanwhile(int count) -> assertThat(now.awaitingPeers()).hasSize(count);
      case NewcomerClaim.Introduced it -> assertThat(now.awaitsPeers(it.node())).isFalse();
      case CounterClaim.Arrival it -> checkIsShown(it.delivery());
      case ManualClaim.NotHigher(var node, var own, var received) ->
          assertThat(own).isEqualTo(node(node).state().version()).isGreaterThanOrEqualTo(received);
      case ManualClaim.Waits(var name, var to) ->
          assertThat(now.waiting())
              .filteredOn(it -> name.equals(it.name()))
              .map(it -> it.link().to())
              .containsAll(to);
      default -> throw new AssertionError("unknown: " + claim);
    }
  }

  private void checkInside(InsideClaim claim) {
    switch (claim) {
      case InsideClaim.Messages it -> checkLegs(it.exchange());
      case InsideClaim.Reason(var cause, var node) ->
          assertThat(cause == Exchange.Cause.OTHER || past().anyMatch(it -> is(it, cause, node)))
              .isTrue();
      case InsideClaim.Differ() -> assertThat(now.rule().type().hasHistory()).isTrue();
      case InsideClaim.Returned(var leg) ->
          assertThat(leg.message().kind()).isEqualTo(MessageKind.STATE);
      case InsideClaim.Lost(var leg) ->
          assertThat(past())
              .anyMatch(event ->
                  event instanceof JournalEvent.FrameLost it && it.frame().equals(leg.frame()));
      case InsideClaim.Takes(var delivery, var received) -> {
        checkIsShown(delivery);
        assertThat(received)
            .isEqualTo(delivery.after().version())
            .isGreaterThan(delivery.before().version());
      }
      case InsideClaim.Unchanged(var delivery, _) -> {
        checkIsShown(delivery);
        assertThat(delivery.after()).isEqualTo(delivery.before());
      }
      case InsideClaim.Crashed(var nodes) -> assertThat(nodes).allMatch(it -> node(it).isDown());
      case InsideClaim.Remains it ->
          assertThat(
                  it.isLogged()
                      ? now.recoverable()
                      : now.down().stream().filter(down -> !now.keptItsLog(down.name())).toList())
              .isNotEmpty();
      case InsideClaim.Restarted(var node, var records) -> {
        assertThat(node(node).isRunning()).isTrue();
        assertThat(records.isPresent()).isEqualTo(now.environment().isLogged());
      }
      case InsideClaim.Standing it ->
          assertThat(it.version()).isEqualTo(node(it.node()).state().version());
      case InsideClaim.AfterReplay(var then) -> check(then);
      case InsideClaim.LastRound(var summary) -> check(summary);
      case InsideClaim.Sentences(var parts) -> parts.forEach(this::check);
    }
  }

  /// Each message was sent as told, and an answer only after the message that it answers arrived.
  private void checkLegs(Exchange exchange) {
    Exchange.Leg previous = null;
    for (var leg : exchange.legs()) {
      assertThat(journal.entry(leg.position()).event())
          .isInstanceOfSatisfying(
              JournalEvent.FrameSent.class,
              it ->
                  assertThat(List.of(it.frame(), it.link(), it.message()))
                      .containsExactly(leg.frame(), leg.link(), leg.message()));
      if (previous != null) {
        assertThat(previous.delivery()).isNotNull();
        assertThat(leg.link()).isEqualTo(previous.link().reversed());
      }
      previous = leg;
    }
  }

  private static boolean is(JournalEvent event, Exchange.Cause cause, String node) {
    return switch (cause) {
      case TIMER -> event instanceof JournalEvent.RoundStarted it && it.node().equals(node);
      case UPDATE -> event instanceof JournalEvent.OperationsApplied it && it.node().equals(node);
      case FORWARD, OTHER -> event instanceof FrameDelivered it && it.link().to().equals(node);
    };
  }

  private void checkIsShown(FrameDelivered delivery) {
    assertThat(node(delivery.link().to()).state()).isEqualTo(delivery.after());
  }

  private Stream<JournalEvent> past() {
    return JournalPages.backward(journal, now.position()).map(JournalEntry::event);
  }

  private NodeSnapshot node(String name) {
    return now.node(name).orElseThrow();
  }
}
