package hearsay.ui.model.narration;

import static org.assertj.core.api.Assertions.assertThat;

import hearsay.base.text.Wording;
import hearsay.engine.node.gossip.GossipMode;
import hearsay.engine.node.gossip.GossipStyle;
import hearsay.journal.Journal;
import hearsay.journal.event.JournalEvent;
import hearsay.journal.snapshot.GossipRounds;
import hearsay.run.PlayedStory;
import hearsay.ui.model.format.JournalTimes;
import hearsay.ui.model.narration.claim.Audience;
import hearsay.ui.model.narration.rounds.Principle;
import hearsay.ui.model.narration.rounds.RoundClaim;
import hearsay.ui.model.pulse.ShownMoment;
import java.util.List;
import java.util.Optional;
import java.util.Set;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

/// What the message bar says at the end of short stories in rounds.
class RoundStatusTest {
  private static Status after(String story) {
    var journal = PlayedStory.of(story);
    return StatusFollower.at(journal, journal.end(), Optional.empty());
  }

  @ParameterizedTest
  @CsvSource(
      delimiter = '|',
      value = {
        "gossip pull; round | PULL",
        "gossip push stop after 1; round | PUSH_UNTIL_STOPPED",
        "gossip push; n1+1 | PUSH",
        "gossip push; n1+1; round | PUSH_GROWS",
        "gossip push fanout 4; n1+1; round | PUSH_ENDS_SLOWLY",
        "gossip push fanout 4; n1+1; round; gossip pull | PULL_ENDS_QUICKLY",
        "gossip push-pull; n1+1; round | PUSH_PULL",
        "gossip push fanout 7; n1+1; round; gossip push; n2+1; round | PUSH_OLD_STATES",
        "gossip push; n1+1; n2+1; n3+1; round | CONCURRENT",
        "gossip push; crash n3; n1+1; round | BLIND_CALLS"
      })
  void theLineTeachesWhatTheRoundsAreDoing(String story, Principle principle) {
    assertThat(after("nodes 8; " + story).line().orElseThrow())
        .isInstanceOfSatisfying(
            RoundClaim.Teaching.class, it -> assertThat(it.principle()).isEqualTo(principle));
  }

  @Test
  void theHeadlineCountsRoundsFromTheLatestUpdateAndIsSpoken() {
    var status = after("nodes 5; gossip push; n1+1; round; round; n1+1; round");

    assertThat(status.headline()).isEqualTo(new RoundClaim.Progress(1, 2, 5, true));
    assertThat(status.announcement()).isEqualTo(status.headline().text());
  }

  @Test
  void aUserIsToldHowToPlayTheFirstRound() {
    var journal = PlayedStory.of("nodes 3; gossip push; n1+1");
    var now = journal.latest();
    var moment = new ShownMoment(now, now, List.of(), true, true, now.atNanos(), 0);
    var user = new Audience(true, Set.of(), Optional.empty());

    assertThat(new StatusFollower(() -> journal).onFrame(moment, user).line())
        .contains(new RoundClaim.PressNext());
  }

  @Test
  void nodesPushOnAfterAllAreReached() {
    var story = "nodes 3; gossip push fanout 2 stop after 1; n1+1; round";

    assertThat(after(story).line()).contains(new RoundClaim.StillPushing(3));
    assertThat(after(story + "; round").line()).contains(new RoundClaim.Reached(3, 1, 4, 6));
  }

  @Test
  void healingDoesNotReviveARumourButPullIsOffered() {
    var story = "nodes 3; gossip push fanout 2 stop after 1; isolate n3; n1+1; round; round";
    var journal = PlayedStory.of(story);

    assertThat(after(story).line()).contains(new RoundClaim.StoppedApart());
    assertThat(WhyText.of(journal.latest(), new JournalTimes(journal), 0).lines())
        .noneMatch(it -> it.matches(Wording.LAB.pattern("why.heal", Wording.ANY)))
        .anyMatch(it -> it.startsWith(new RoundClaim.StoppedApart().text()));
    assertThat(after(story + "; heal everything").remedy())
        .contains(new GossipMode(GossipStyle.PULL, 2, 0));
  }

  @Test
  void aRestartPromisesNoRepair() {
    var status = after("nodes 3; gossip push fanout 2; n1+1; round; crash n3; restart n3");

    assertThat(status.text().detail()).isEqualTo(Wording.LAB.text("back.new", "n3", 0));
  }

  @Test
  void theBoundOnRoundsIsExplained() {
    var journal = new Journal(() -> 0);
    PlayedStory.of("nodes 3; gossip push; n1+1")
        .read(0, Integer.MAX_VALUE)
        .forEach(it -> journal.append(it.event()));
    journal.append(new JournalEvent.GossipChanged(GossipMode.of(GossipStyle.PUSH), false, 1));
    for (int round = 1; round <= GossipRounds.MAX_PER_STEP; round++) {
      journal.append(new JournalEvent.GossipRoundBegan(round));
      journal.append(new JournalEvent.GossipRoundEnded(round));
    }

    var status = StatusFollower.at(journal, journal.end(), Optional.empty());

    assertThat(status.headline()).isEqualTo(new RoundClaim.Progress(1_000, 1, 3, true));
    assertThat(status.line()).contains(new RoundClaim.AtLimit());
  }

  @Test
  void theBookkeepingOfRoundsIsNotSpoken() {
    var events =
        List.<JournalEvent>of(
            new JournalEvent.GossipRoundBegan(1),
            new JournalEvent.UselessRounds("n1", 1),
            new JournalEvent.GossipRoundEnded(1));

    assertThat(SpokenEvents.of(events, 9, false)).isEmpty();
  }
}
