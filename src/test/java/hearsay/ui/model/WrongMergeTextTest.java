package hearsay.ui.model;

import static hearsay.base.text.Wording.EVENT;
import static hearsay.base.text.Wording.LAB;
import static hearsay.base.text.Wording.VERDICT;
import static org.assertj.core.api.Assertions.assertThat;

import hearsay.base.text.Detail;
import hearsay.engine.crdt.ActorId;
import hearsay.engine.crdt.PnCounter;
import hearsay.engine.crdt.Rule;
import hearsay.engine.crdt.Tally;
import hearsay.engine.node.InjectedBug;
import hearsay.engine.node.peer.Reception;
import hearsay.engine.protocol.Message;
import hearsay.engine.protocol.MessageKind;
import hearsay.journal.Story;
import hearsay.journal.event.JournalEvent;
import hearsay.journal.event.Link;
import hearsay.journal.verdict.Verdict;
import hearsay.ui.model.narration.StatusFollower;
import hearsay.ui.model.narration.UpdateSummaryTest;
import hearsay.ui.model.narration.claim.ClusterClaim;
import java.util.Optional;
import java.util.Set;
import org.junit.jupiter.api.Test;

/// Story and advice go by the rule that runs, however wrong that is.
class WrongMergeTextTest {
  private static Story three(InjectedBug mistake) {
    return Story.of(Rule.PN)
        .happens(
            new JournalEvent.ClusterStarted(
                Rule.PN, "mesh", 0, 1, mistake.appliesTo(Rule.PN, true), mistake, null, null, null))
        .happens(new JournalEvent.TopologyChanged("mesh", Story.mesh("n1", "n2", "n3")))
        .start("n1")
        .start("n2")
        .start("n3");
  }

  @Test
  void aClickThatWasOverwrittenIsLostThoughFramesThatNobodyWillTakeStillCarryIt() {
    var story = three(InjectedBug.SUMS).click("n2", 2).click("n1", 1).tell("n2", "n3");
    story.send("n1", "n2");

    story.happens(
        new JournalEvent.FrameDelivered(
            story.send("n2", "n1"),
            new Link("n2", "n1"),
            MessageKind.STATE,
            Reception.CHANGED,
            Detail.NONE,
            story.node("n1").state(),
            story.node("n2").state()));

    assertThat(UpdateSummaryTest.told(story))
        .isEqualTo(
            LAB.text(
                "story.lost",
                EVENT.text("list.and", "n1", "n2"),
                LAB.text("whose", "n1", "+1"),
                1));
    assertThat(story.verdict()).isInstanceOf(Verdict.AgreeButWrong.class);
    assertThat(UpdateSummaryTest.told(story.click("n3", 1)))
        .isEqualTo(LAB.text("story.counted", "n3"));
  }

  @Test
  void whereNobodyForwardsNodesDoNotDifferForGoodWhileALogHasWhatTheyLack() {
    var story = three(InjectedBug.SILENCE).click("n1", 1).tell("n1", "n2").crash("n1");

    assertThat(story.verdict()).isInstanceOf(Verdict.Partitioned.class);
  }

  @Test
  void sidesThatMayNeverAgreeAreNotSaidToBringAnything() {
    var story =
        three(InjectedBug.SILENCE).partition(Set.of("n1", "n2"), Set.of("n3")).click("n1", 1);

    story.heal("n2", "n3").heal("n3", "n2");

    var status = StatusFollower.at(story.spread(1), story.snapshot().position(), Optional.empty());
    assertThat(status.line().orElseThrow().text())
        .doesNotContain(new ClusterClaim.Reconnected().text());
  }

  @Test
  void whereNobodyForwardsOnlyALinkWithWhoCountedIsWorthHealing() {
    var story =
        three(InjectedBug.SILENCE).partition(Set.of("n1", "n2"), Set.of("n3")).click("n2", 1);

    assertThat(story.verdict().text()).isEqualTo(VERDICT.text("cut", "n2–n3"));
  }

  @Test
  void whatALogBringsBackUnacknowledgedIsNotCountedTooOften() {
    var story = three(InjectedBug.SILENCE);
    var old = story.crash("n1").node("n1");
    var written = PnCounter.of(old.actor(), new Tally(1, 0));

    // As after a loss of power: a new actor, with the log of the old one.
    story.happens(
        new JournalEvent.NodeStarted("n1", old.address(), new ActorId("n1", 99), written, false));

    assertThat(story.verdict()).isNotInstanceOf(Verdict.Overcounted.class);
  }

  @Test
  void sidesMeetThoughAFrameToldOfTwoLivesOfOneNodeAtTheLimit() {
    var full = new Tally(Tally.MAX, Tally.MAX);
    var lives =
        PnCounter.of(new ActorId("n1", 7), full).merge(PnCounter.of(new ActorId("n1", 8), full));
    var story = three(InjectedBug.NONE).partition(Set.of("n1", "n2"), Set.of("n3"));
    story.deliver(story.send("n1", "n2", new Message.State(lives)));

    story.heal("n2", "n3").heal("n3", "n2");

    assertThat(story.snapshot().groups()).hasSize(1);
  }
}
