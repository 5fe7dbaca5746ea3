package hearsay.ui.model.narration;

import static org.assertj.core.api.Assertions.assertThat;

import hearsay.engine.crdt.Rule;
import hearsay.engine.crdt.Tally;
import hearsay.journal.Story;
import hearsay.journal.event.Consistency;
import hearsay.journal.event.JournalEvent;
import hearsay.journal.event.Link;
import hearsay.journal.event.Step;
import hearsay.journal.snapshot.ClusterSnapshot;
import hearsay.journal.verdict.Verdict;
import hearsay.ui.QuorumStory;
import hearsay.ui.model.narration.claim.Audience;
import hearsay.ui.model.narration.claim.ClusterClaim;
import hearsay.ui.model.narration.claim.VerdictText.Tone;
import hearsay.ui.model.narration.counter.Convergence;
import hearsay.ui.model.narration.counter.CounterClaim;
import hearsay.ui.model.presentation.Concealed;
import hearsay.ui.model.pulse.ShownMoment;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.stream.Collectors;
import java.util.stream.Stream;
import org.junit.jupiter.api.Test;

class StatusRulesTest {
  private static final Audience FREE = new Audience(true, Set.of(), Optional.empty());
  private static final Audience ASKED =
      new Audience(
          false, Set.of(Concealed.RESULTS, Concealed.STATUS, Concealed.PROGRESS), Optional.empty());

  private Story story = Story.of(Rule.PN, "n1", "n2", "n3");
  private final StatusFollower line = new StatusFollower(() -> story.spread(1));
  private ClusterSnapshot shown = ClusterSnapshot.EMPTY;

  @Test
  void invitesTheFirstUpdateOnlyWhereOneCanBeMade() {
    assertThat(frame(FREE, 0).headline()).isEqualTo(new CounterClaim.Invitation(false));
    assertThat(frame().headline()).isEqualTo(new ClusterClaim.NoUpdates());
  }

  @Test
  void showsTheMaximumAfterAHealEvenIfAllMessagesArriveInOneFrame() {
    story = Story.of(Rule.PN, "n1", "n2").click("n1", 1).tell("n1", "n2");
    story.cut("n1", "n2").click("n1", 2).click("n2", 1).heal("n1", "n2").heal("n2", "n1");
    assertThat(frame().line()).contains(new ClusterClaim.Reconnected());

    story.tell("n1", "n2").tell("n2", "n1");

    var status = frame().text();
    assertThat(status.tone()).isEqualTo(Tone.GOOD);
    assertThat(status.text()).contains("3 + 1 = 4");
    assertThat(status.detail()).contains("max(3, 1) = 3", "max(0, 1) = 1");
  }

  @Test
  void stopsDescribingMessagesOnceTheirLinksAreCut() {
    story.click("n1", 1).tell("n1", "n2").tell("n2", "n3");
    var before = story.snapshot().position();
    story.partition(Set.of("n1"), Set.of("n2", "n3"));

    assertThat(frame().line()).containsInstanceOf(CounterClaim.Explained.class);
    assertThat(StatusFollower.at(story.spread(1), before, Optional.empty()).line())
        .containsInstanceOf(ClusterClaim.Narrated.class);
  }

  @Test
  void losingAnUnconfirmedWriteBreaksNoPromiseAndTheStatusMovesOn() {
    story = QuorumStory.waiting().crash("n3").happens(QuorumStory.timeout());

    var status = frame();
    assertThat(status.headline()).isEqualTo(new ClusterClaim.NoPromiseBroken());
    assertThat(status.line())
        .contains(new CounterClaim.UnconfirmedLost(Map.of("n3", new Tally(1, 0))));
    assertThat(status.badges()).isEmpty();

    story.start("n3");
    assertThat(frame().text().tone()).isEqualTo(Tone.GOOD);

    story.happens(new JournalEvent.ConsistencyChanged(Consistency.EVENTUAL));
    story.click("n2", 1).crash("n2");
    assertThat(((Convergence) frame().headline()).verdict())
        .isInstanceOf(Verdict.LostWithCrash.class);
  }

  @Test
  void aLineIsNeverGreenUnderMajorityAndItsEndsAreNamed() {
    var links =
        Stream.of(new Link("n1", "n2"), new Link("n2", "n3"), new Link("n3", "n4"))
            .flatMap(link -> Stream.of(link, link.reversed()))
            .collect(Collectors.toSet());
    story = Story.of(Rule.PN, links, "n1", "n2", "n3", "n4");
    story.happens(new JournalEvent.ConsistencyChanged(Consistency.MAJORITY));

    var status = frame();
    assertThat(status.headline())
        .isEqualTo(new ClusterClaim.NoQuorum(List.of("n1", "n4"), false, true, 3, false));
    assertThat(status.line()).contains(new ClusterClaim.TooFewNeighbours("n1", 1, 3));
  }

  @Test
  void aTimeoutIsTheHeadlineUntilTheNextStep() {
    story = QuorumStory.waiting().tell("n3", "n1").tell("n3", "n2").happens(QuorumStory.timeout());
    var status = frame();
    assertThat(status.headline()).isInstanceOf(ClusterClaim.Unsatisfied.class);
    assertThat(status.line()).containsInstanceOf(ClusterClaim.CountedAnyway.class);

    status = frame(Audience.VIEWER, 3_600_000);
    assertThat(status.badges().get("n3").isFaded()).isFalse();
    assertThat(status.headline()).isInstanceOf(ClusterClaim.Unsatisfied.class);

    story.happens(new JournalEvent.Stepped(new Step.Local("n1", "a"), story.entries().size()));
    status = frame();
    assertThat(status.badges().get("n3").isFaded()).isTrue();
    assertThat(status.text().tone()).isEqualTo(Tone.GOOD);
  }

  @Test
  void aQuestionHidesTheStatusAndClearsFinishedBadgesForGood() {
    story = QuorumStory.waiting().happens(QuorumStory.timeout());
    assertThat(frame().badges()).containsOnlyKeys("n3");

    var status = frame(ASKED, 0);
    assertThat(ClaimChecker.claims(status)).containsExactly(new ClusterClaim.Withheld());
    assertThat(status.badges()).isEmpty();
    assertThat(frame().badges()).isEmpty();
  }

  @Test
  void aLessonsHarmReplacesTheGreenHeadline() {
    story.click("n1", -1).tell("n1", "n2").tell("n1", "n3");

    var status = frame(new Audience(false, Set.of(), Optional.of("Oversold")), 0).text();

    assertThat(status.text()).isEqualTo("Oversold");
    assertThat(status.tone()).isEqualTo(Tone.WRONG);
  }

  @Test
  void thePieIsTheShareOfNodesThatAreUpToDateUnlessAQuestionIsOpen() {
    story.click("n1", 1);
    assertThat(frame().upToDate()).isEqualTo(1 / 3.0);

    story.tell("n1", "n2");
    assertThat(frame().upToDate()).isEqualTo(2 / 3.0);
    assertThat(frame(ASKED, 0).upToDate()).isZero();
    assertThat(frame(ASKED, 0).headline().kind().showsProgress()).isFalse();
  }

  @Test
  void inATieThatHasYetToMeetNoNodeIsUpToDate() {
    story = Story.of(Rule.VERSIONED, "n1", "n2").click("n1", 1).click("n2", 1);

    assertThat(frame().text().text()).isEqualTo(new Verdict.Spreading(2, 2).text());
    assertThat(frame().upToDate()).isZero();
  }

  private Status frame() {
    return frame(Audience.VIEWER, 0);
  }

  private Status frame(Audience audience, long laterMillis) {
    var now = story.snapshot();
    var fresh = story.entries().stream().skip(shown.position()).toList();
    var wallNanos = (story.entries().getLast().wallMillis() + laterMillis) * 1_000_000;
    var status =
        line.onFrame(new ShownMoment(shown, now, fresh, false, true, 0, wallNanos), audience);
    shown = now;
    return status;
  }
}
