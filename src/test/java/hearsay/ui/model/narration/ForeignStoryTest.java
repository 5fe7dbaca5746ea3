package hearsay.ui.model.narration;

import static hearsay.base.text.Wording.ANY;
import static hearsay.base.text.Wording.LAB;
import static org.assertj.core.api.Assertions.assertThat;

import hearsay.engine.crdt.ActorId;
import hearsay.engine.crdt.PnCounter;
import hearsay.engine.crdt.Rule;
import hearsay.engine.crdt.Tally;
import hearsay.engine.protocol.Message;
import hearsay.engine.protocol.PeerAddress;
import hearsay.engine.protocol.StateDigest;
import hearsay.journal.Story;
import hearsay.journal.event.JournalEvent;
import hearsay.journal.event.Link;
import hearsay.journal.spread.LatestUpdates;
import hearsay.journal.text.EventText;
import hearsay.ui.model.narration.spread.CostText;
import hearsay.ui.model.narration.spread.SpreadNarrator;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Test;

/// What is told where a node of another process takes part.
class ForeignStoryTest {
  private static final String ADA = "127.0.0.1:7101";
  private static final ActorId ACTOR = new ActorId("ada", 1);

  private final Story story = Story.of(Rule.PN, "n1", "n2");

  @BeforeEach
  void adaComes() {
    var digest = new Message.Digest(StateDigest.of(ACTOR, PnCounter.empty()));
    story
        .happens(
            new JournalEvent.NodeStarted(
                ADA, PeerAddress.parse(ADA), ACTOR, PnCounter.empty(), true))
        .deliver(story.send(ADA, "n1", digest));
  }

  @Test
  void whatItCountsIsTheLatestNewsUntilOneOfOursCounts() {
    story.click("n1", 1).tell("n1", "n2");

    adaTells("n1", PnCounter.of(ACTOR, new Tally(5, 0)));
    assertThat(
            news()
                .externalUpdates()
                .map(brought -> SpreadNarrator.of(brought, story.snapshot()).text()))
        .contains(LAB.text("story.foreign", "ada", "+5"));

    story.click("n2", 1);
    assertThat(news().externalUpdates()).isEmpty();
  }

  @Test
  void whatItOnlyPassesOnBelongsToTheStoryOfThatClick() {
    story.click("n1", 1);

    adaTells("n2", (PnCounter) story.node("n1").state());

    assertThat(news().externalUpdates()).isEmpty();
    assertThat(news().spreads().getFirst().receipts()).containsKey("n2");
  }

  @Test
  void theCostOfAClickWaitsForNoFrameToAnotherProcess() {
    story.click("n1", 1).tell("n1", "n2").send("n1", ADA);

    assertThat(CostText.of(news().spreads(), story.snapshot()).text())
        .matches(LAB.pattern("cost", 2, 1, ANY, 2, ANY, ANY));
  }

  @Test
  void itsFramesAreToldByItsName() {
    var delivery = story.entries().getLast();

    assertThat(EventText.line(delivery, story::snapshot)).contains("ada").doesNotContain(ADA);
  }

  @Test
  void beyondACutItIsAsDeafAsItsSide() {
    story.heal("n1", ADA).heal(ADA, "n1").cut("n2", ADA).cut("n1", "n2");
    story.happens(new JournalEvent.SocketOpened(new Link(ADA, "n1"), 1, 7000));

    story.click("n2", 1);

    assertThat(SpreadNarrator.of(news().spreads(), story.snapshot()).text())
        .isEqualTo(LAB.text("story.alone", "n2") + LAB.text("story.alone.more"));
  }

  @Test
  void aWayThatWasNotSeenWholeIsNotCounted() {
    story.click("n1", 1);

    adaTells("n2", (PnCounter) story.node("n1").state());

    assertThat(SpreadNarrator.of(news().spreads(), story.snapshot()).text())
        .matches(LAB.pattern("story.unseen", ANY, ANY, 0));
    assertThat(CostText.of(news().spreads(), story.snapshot()).text()).isEmpty();
  }

  private void adaTells(String node, PnCounter entries) {
    story.deliver(story.send(ADA, node, new Message.State(entries)));
  }

  private LatestUpdates news() {
    var journal = story.spread(1);
    return LatestUpdates.before(journal, journal.end());
  }
}
