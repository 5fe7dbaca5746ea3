package hearsay.journal.snapshot;

import static hearsay.base.text.Wording.VERDICT;
import static org.assertj.core.api.Assertions.assertThat;

import hearsay.base.text.Detail;
import hearsay.engine.crdt.ActorId;
import hearsay.engine.crdt.PnCounter;
import hearsay.engine.crdt.Rule;
import hearsay.engine.crdt.Tally;
import hearsay.engine.crdt.VersionedCounter;
import hearsay.engine.protocol.Message;
import hearsay.engine.protocol.PeerAddress;
import hearsay.engine.protocol.StateDigest;
import hearsay.journal.Story;
import hearsay.journal.event.JournalEvent;
import hearsay.journal.event.Link;
import hearsay.journal.merge.MergeHistory;
import hearsay.journal.merge.MergeTable;
import hearsay.journal.sides.Group;
import hearsay.journal.verdict.Explanation;
import hearsay.journal.verdict.Verdict;
import java.util.List;
import java.util.Set;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Test;

class ForeignPeersTest {
  private static final String ADA = "127.0.0.1:9001";
  private static final ActorId ACTOR = new ActorId("ada", 1);

  private final Story story = Story.of(Rule.PN, "n1", "n2");

  @BeforeEach
  void adaJoinsBoth() {
    story.happens(
        new JournalEvent.NodeStarted(ADA, PeerAddress.parse(ADA), ACTOR, PnCounter.empty(), true));
    List.of("n1", "n2").forEach(own -> story.heal(own, ADA).heal(ADA, own));
    story.happens(new JournalEvent.SocketOpened(new Link(ADA, "n1"), 1, 7000));
    adaShowsWhatN1Holds();
  }

  private void adaShowsWhatN1Holds() {
    story.deliver(
        story.send(
            ADA,
            "n1",
            new Message.Digest(StateDigest.of(ACTOR, story.node("n1").state().asCounter()))));
  }

  @Test
  void aStrangerIsOfTheOneSideThatItTalksWith() {
    var now = story.cut("n1", "n2").cut("n2", ADA).snapshot();
    assertThat(now.external().addToGroups(now.groups()))
        .extracting(Group::members)
        .containsExactlyInAnyOrder(Set.of("n1", ADA), Set.of("n2"));

    now = story.sever("n1", ADA).snapshot();
    assertThat(now.external().addToGroups(now.groups())).isEqualTo(now.groups());
  }

  @Test
  void whatAStrangerCountedBeforeAForkIsNotOurs() {
    var forked = Story.logged(Rule.PN, "n1").click("n1", 1);
    assertThat(forked.snapshot().external().isAllLocal()).isTrue();

    forked.crash("n1").recover("n1", PnCounter.of(ACTOR, new Tally(5, 0)));

    assertThat(forked.snapshot().external().isAllLocal()).isFalse();
  }

  @Test
  void whoIsGoneCarriesNothing() {
    story
        .cut("n1", "n2")
        .happens(new JournalEvent.SocketClosed(new Link(ADA, "n1"), 1, Detail.literal("reset")));

    assertThat(story.snapshot().external().mayBridge()).isFalse();
  }

  @Test
  void aClickThatAStrangerHoldsIsLostOnlyWithThatOne() {
    story.cut("n1", "n2").cut("n2", ADA).click("n1", 1);
    assertThat(story.snapshot().heldOnlyBy(Set.of("n1"))).isEqualTo(new Tally(1, 0));
    adaShowsWhatN1Holds();
    assertThat(story.snapshot().heldOnlyBy(Set.of("n1"))).isEqualTo(Tally.ZERO);

    story.crash("n1");
    assertThat(story.node("n1").lost()).isEqualTo(Tally.ZERO);
    assertThat(story.verdict())
        .isEqualTo(
            new Verdict.Partitioned(
                List.of(new Link(ADA, "n2")), List.of(VERDICT.text("foreign.keeps", "ada"))));

    story.happens(new JournalEvent.NodeRemoved(ADA));
    assertThat(story.node("n1").lost()).isEqualTo(new Tally(1, 0));
    assertThat(story.verdict()).isInstanceOf(Verdict.LostWithCrash.class);
  }

  @Test
  void whatAStrangerCountsLaterIsNoPartOfTheSumOfAHeal() {
    story.cut("n2", ADA).cut("n1", "n2").click("n1", 1);
    story.heal("n1", "n2").heal("n2", "n1").tell("n1", "n2");
    assertThat(new MergeHistory(story.spread(1)).at(story.snapshot()).table()).isPresent();

    story.deliver(story.send(ADA, "n1", new Message.State(PnCounter.of(ACTOR, new Tally(5, 0)))));

    assertThat(
            new MergeHistory(story.spread(1))
                .at(story.snapshot())
                .table()
                .flatMap(MergeTable::result))
        .isEmpty();
  }

  @Test
  void whomTheServerGaveUpIsNotCountedUntilItSpeaksAgain() {
    story.happens(new JournalEvent.DiscoveryListed(ADA, false));
    assertThat(Explanation.disagreementText(story.snapshot()))
        .isEqualTo(VERDICT.text("unheard.silent", "ada", 1));
    assertThat(Explanation.countAgreeingExternal(story.snapshot())).isZero();

    adaShowsWhatN1Holds();

    assertThat(Explanation.countAgreeingExternal(story.snapshot())).isOne();
  }

  @Test
  void underPart0AStrangerKeepsAClickWhileItIsAheadOfAll() {
    var old = Story.of(Rule.VERSIONED, "n1", "n2");
    old.happens(
        new JournalEvent.NodeStarted(
            ADA, PeerAddress.parse(ADA), ACTOR, VersionedCounter.ZERO, true));
    old.heal("n1", ADA).cut("n2", ADA).click("n1", 1).send("n1", ADA);
    old.deliver(old.send(ADA, "n1", new Message.Push(new VersionedCounter(1, 1))));

    old.crash("n1");
    assertThat(old.node("n1").lost()).isEqualTo(Tally.ZERO);
    assertThat(old.verdict()).isInstanceOf(Verdict.Partitioned.class);

    old.click("n2", 1).click("n2", 1);
    assertThat(old.node("n1").lost()).isEqualTo(new Tally(1, 0));
  }
}
