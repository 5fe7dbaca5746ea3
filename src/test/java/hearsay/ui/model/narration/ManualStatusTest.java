package hearsay.ui.model.narration;

import static org.assertj.core.api.Assertions.assertThat;

import hearsay.cluster.Cluster;
import hearsay.cluster.settings.ClusterSettings;
import hearsay.engine.crdt.Item;
import hearsay.engine.crdt.Operation;
import hearsay.engine.crdt.Rule;
import hearsay.engine.crdt.Tally;
import hearsay.journal.event.ClientRequest;
import hearsay.journal.event.Consistency;
import hearsay.journal.event.Link;
import hearsay.journal.event.Step;
import hearsay.journal.event.Topology;
import hearsay.journal.verdict.Verdict;
import hearsay.story.Stories;
import hearsay.ui.model.narration.cart.CartClaim;
import hearsay.ui.model.narration.claim.Audience;
import hearsay.ui.model.narration.claim.ClusterClaim;
import hearsay.ui.model.narration.claim.Kind;
import hearsay.ui.model.narration.manual.ManualClaim;
import hearsay.ui.model.pulse.ShownMoment;
import java.util.ArrayList;
import java.util.List;
import java.util.Optional;
import java.util.Set;
import org.junit.jupiter.api.Test;

/// What the message bar says after the textbook examples of manual delivery.
class ManualStatusTest {
  private static final ClusterSettings THREE =
      new ClusterSettings(3, Rule.PN, Topology.MESH, 0, 1).withManual(true);

  private static Status after(Rule rule, String story, int steps) throws Exception {
    var session = Stories.record(rule, story);
    return StatusFollower.at(
        session.journal(), session.bookmarks().get(steps - 1).position(), Optional.empty());
  }

  private static Status status(Cluster cluster) {
    return StatusFollower.at(cluster.journal(), cluster.journal().end(), Optional.empty());
  }

  @Test
  void deltaThatOvertakesItsCauseIsNamedButAWholeStateCannot() throws Exception {
    var story = "n1+1>m1 m1>n2 n2-1>m2 m2>n3";
    var status = after(Rule.PN, story + " m1>n3", 4);

    var effect =
        new ManualClaim.EffectBeforeCause("n3", "n2", new Tally(0, 1), "n1", new Tally(1, 0), true);
    assertThat(status.headline()).isEqualTo(effect);
    assertThat(status.line()).contains(new ManualClaim.Cause(effect));
    assertThat(status.announcement()).contains(effect.text(), status.text().detail());
    assertThat(WhyText.NONE.withStep(status).lines())
        .hasSize(2)
        .first()
        .asString()
        .contains(effect.text(), status.text().detail());
    assertThat(after(Rule.PN, story, 4).headline())
        .isInstanceOfSatisfying(
            ManualClaim.EffectBeforeCause.class, it -> assertThat(it.isOnItsWay()).isFalse());
    assertThat(after(Rule.PN, "n1+1 n1>n2 n2-1 n2>n3", 4).headline())
        .isInstanceOf(ManualClaim.Received.class);
  }

  @Test
  void onlySomeoneWhoCanClickIsToldToAndOnlyOfTheFirstWaitingMessages() throws Exception {
    var session = Stories.record(Rule.PN, "n1+1>m1 n2+1>m2 m1>n2");
    var free = new Audience(true, Set.of(), Optional.empty());
    var invitation = new ManualClaim.Invitation().text();
    var lines = new ArrayList<String>();
    for (var bookmark : session.bookmarks()) {
      var now = session.journal().snapshotAt(bookmark.position());
      var jump = new ShownMoment(now, now, List.of(), true, true, now.atNanos(), 0);
      lines.add(new StatusFollower(session::journal).onFrame(jump, free).text().detail());
    }

    assertThat(lines).map(line -> line.contains(invitation)).containsExactly(true, false, false);
    assertThat(after(Rule.PN, "n1+1>m1 m1>n2", 1).text().detail()).doesNotContain(invitation);
  }

  @Test
  void lateMessageIsOutdatedAndItsSecondCopyIsADuplicate() throws Exception {
    var link = new Link("n1", "n2");
    // A later operation does not contain an earlier one. See OperationStatusTest.
    for (var rule : Rule.BUILT_IN.stream().filter(it -> !it.isOperationBased()).toList()) {
      var updates = rule.type().isCounter() ? "n1+1>m1 n1+2>m2" : "n1+milk>m1 n1+eggs>m2";
      var story = updates + " m2>n2 m1>n2 m1>n2";

      assertThat(after(rule, story, 4).headline()).isEqualTo(new ManualClaim.Outdated("m1", link));
      assertThat(after(rule, story, 5).headline()).isEqualTo(new ManualClaim.Duplicate("m1", link));
    }
  }

  @Test
  void deltaIsNotOutdatedByAnotherNodesUpdates() throws Exception {
    assertThat(after(Rule.PN, "n1+1>m1 n3+1 n1>n2 n2+1 m1>n2", 5).headline())
        .isEqualTo(new ManualClaim.Received("m1", new Link("n1", "n2")));
  }

  @Test
  void lowerVersionWithAConcurrentUpdateIsIgnoredButNotOutdated() throws Exception {
    var status = after(Rule.VERSIONED, "n1+1 n1-1>m1 n2+3 m1>n2", 4);

    assertThat(status.headline()).isInstanceOf(ManualClaim.Received.class);
    assertThat(((ManualClaim.Account) status.line().orElseThrow()).parts())
        .hasExactlyElementsOfTypes(ManualClaim.NotHigher.class);
  }

  @Test
  void wrongCartIsNamedAtItsNodeAndAgainOnceTheNodesAgree() throws Exception {
    var story = "n1+milk n1>n2 n1-milk n2+eggs n1>n2 n2>n1";

    assertThat(after(Rule.SIBLINGS, story, 5).headline())
        .isEqualTo(new ManualClaim.WrongCart("n2", Set.of(Item.MILK), false));
    var end = after(Rule.SIBLINGS, story, 6);
    assertThat(((CartClaim.Standing) end.headline()).verdict())
        .isInstanceOf(Verdict.CartAnomaly.class);
    assertThat(((ManualClaim.Account) end.line().orElseThrow()).parts())
        .hasExactlyElementsOfTypes(ManualClaim.Received.class, CartClaim.Outcome.class);
    assertThat(after(Rule.LWW, "n1+milk n2+eggs n2>n1", 3).headline())
        .isEqualTo(new ManualClaim.WrongCart("n1", Set.of(Item.MILK), true));
  }

  @Test
  void lostUpdateIsTheHeadline() throws Exception {
    var status = after(Rule.VERSIONED, "n1+1 n2+1 n1>n2 n2>n1", 4);

    assertThat(status.headline().kind()).isEqualTo(Kind.WRONG_RESULT);
  }

  @Test
  void staleReadIsTheHeadlineUntilTheNextStep() throws Exception {
    try (var cluster = Cluster.start(THREE)) {
      cluster.operate("n1", 1).join();
      cluster.read("n2").join();
      assertThat(((ClusterClaim.Unsatisfied) status(cluster).headline()).request().status())
          .isEqualTo(ClientRequest.Status.STALE);

      cluster.manual().play(new Step.Deliver("m1", "n2"));
      assertThat(status(cluster).headline()).isInstanceOf(ManualClaim.Received.class);
    }
  }

  @Test
  void quorumReadsCanReturnNewAndThenOld() throws Exception {
    try (var cluster = Cluster.start(THREE.withConsistency(Consistency.MAJORITY))) {
      cluster.manual().play(new Step.Update("n1", Operation.of(1), 0L, null, List.of()));
      for (var reader : List.of(new Link("n1", "n2"), new Link("n3", "n2"))) {
        var _ = cluster.read(reader.from());
        deliverNewest(cluster, reader);
        deliverNewest(cluster, reader.reversed());
      }

      var reads = (ManualClaim.NewThenOld) status(cluster).headline();
      assertThat(reads.earlier().value().orElseThrow()).isOne();
      assertThat(reads.later().value().orElseThrow()).isZero();
    }
  }

  @Test
  void aLargerValueIsNotCalledOldWhenItLacksAnIncrement() throws Exception {
    try (var cluster = Cluster.start(THREE.withConsistency(Consistency.MAJORITY))) {
      for (var writer : List.of("n1", "n3", "n3")) {
        cluster.manual().play(new Step.Update(writer, Operation.of(1), 0L, null, List.of()));
      }
      for (var reader : List.of(new Link("n1", "n2"), new Link("n3", "n2"))) {
        var _ = cluster.read(reader.from());
        deliverNewest(cluster, reader);
        deliverNewest(cluster, reader.reversed());
      }

      assertThat(status(cluster).headline()).isInstanceOf(ManualClaim.Received.class);
    }
  }

  private static void deliverNewest(Cluster cluster, Link link) {
    var waiting =
        cluster.journal().latest().waiting().stream().filter(it -> it.link().equals(link));
    cluster.manual().deliver(waiting.toList().getLast().frame());
  }
}
