package hearsay.journal.verdict;

import static org.assertj.core.api.Assertions.assertThat;

import hearsay.engine.crdt.Rule;
import hearsay.journal.Story;
import hearsay.journal.event.JournalEvent;
import hearsay.journal.event.Link;
import hearsay.journal.merge.MergeHistory;
import hearsay.journal.merge.Merges;
import hearsay.journal.merge.Recovery;
import hearsay.ui.model.narration.StatusFollower;
import hearsay.ui.model.narration.counter.Convergence;
import java.util.Optional;
import java.util.Set;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;

class PendingTieTest {
  private final Story story =
      Story.of(Rule.VERSIONED, "n1", "n2", "n3").click("n1", 1).tell("n1", "n2").tell("n1", "n3");

  @ParameterizedTest
  @ValueSource(ints = {1, -1})
  void afterAHealTheVerdictWaitsUntilEachStateHasReachedTheOtherSide(int amount) {
    heal(amount);
    var journal = story.spread(1);
    var history = new MergeHistory(journal);
    assertPending();
    assertThat(history.at(journal.latest()).apart()).isPresent();

    story.tell("n3", "n2");
    assertPending();

    story.tell("n1", "n3");
    assertDecided();
    var end = story.spread(1);
    history = new MergeHistory(end);
    assertThat(history.at(end.snapshotAt(end.latest().position() - 1)).apart()).isPresent();
    assertThat(history.at(end.latest()).table()).isPresent();
  }

  @Test
  void viewsLearnOfTheMessageThatDecidesATieAlthoughItChangesNoNode() {
    heal(1);
    var healed = story.snapshot();
    var oneWay = story.tell("n3", "n2").snapshot();
    var bothWays = story.tell("n1", "n3").snapshot();

    assertThat(PendingTie.differs(healed, oneWay)).isFalse();
    assertThat(PendingTie.differs(oneWay, bothWays)).isTrue();
  }

  @Test
  void checksJudgeATieAtOnce() {
    heal(1);

    assertThat(story.verdict()).isInstanceOf(Verdict.AgreeButWrong.class);
    assertThat(Settling.isSettled(story.snapshot())).isTrue();
  }

  @ParameterizedTest
  @ValueSource(ints = {1, -1})
  void concurrentUpdatesWaitForTheirMessages(int amount) {
    story.click("n1", 1).click("n3", amount);
    assertPending();
    story.tell("n1", "n2").tell("n1", "n3");
    assertPending();

    story.tell("n3", "n1");

    assertDecided();
  }

  @Test
  void aLostMessageLeavesTheTieToALaterOne() {
    heal(1);
    story.tell("n1", "n3").lose(story.send("n3", "n1"));
    assertPending();

    story.tell("n3", "n2");

    assertDecided();
  }

  @Test
  void aCrashOfOneSideDecidesTheTie() {
    heal(1);

    story.crash("n3");

    assertThat(Verdict.shown(story.snapshot())).isInstanceOf(Verdict.AgreeButWrong.class);
    assertThat(Settling.isPlayedOut(story.snapshot())).isTrue();
  }

  @Test
  void manualModeDoesNotWaitForMessagesThatNobodySends() {
    heal(1);

    story.happens(new JournalEvent.DeliveryChanged(true));

    assertDecided();
  }

  @Test
  void aDecidedTieStaysDecidedWhenANodeRestartsOrALinkHeals() {
    heal(1);
    story.tell("n1", "n3").tell("n3", "n1").crash("n2").start("n2").tell("n3", "n2");
    Merges.healAll(story.partition(Set.of("n1"), Set.of("n2", "n3")));

    assertDecided();
  }

  @Test
  void statesThatAreNoNeighboursNeedNotMeet() {
    var links =
        Set.of(
            new Link("n1", "n2"), new Link("n2", "n1"), new Link("n2", "n3"), new Link("n3", "n2"));
    var line = Story.of(Rule.VERSIONED, links, "n1", "n2", "n3");
    line.click("n1", 1).click("n2", 1).click("n3", 1).tell("n1", "n2").tell("n3", "n2");
    line.tell("n2", "n1");
    assertThat(PendingTie.of(line.snapshot()).exists()).isTrue();

    line.tell("n2", "n3");

    assertThat(PendingTie.of(line.snapshot()).exists()).isFalse();
  }

  private void heal(int amount) {
    story.partition(Set.of("n1", "n2"), Set.of("n3")).click("n1", 1).tell("n1", "n2");
    Merges.healAll(story.click("n3", amount));
  }

  private void assertPending() {
    var now = story.snapshot();
    assertThat(
            StatusFollower.at(story.spread(1), now.position(), Optional.empty())
                .headline()
                .kind()
                .isWrong())
        .isFalse();
    assertThat(Convergence.of(now, Recovery.NONE).total().lost()).isEmpty();
    assertThat(VersionTie.of(now)).isEmpty();
    assertThat(Settling.isPlayedOut(now)).isFalse();
  }

  private void assertDecided() {
    var now = story.snapshot();
    assertThat(Verdict.shown(now)).isEqualTo(story.verdict());
    assertThat(VersionTie.of(now)).isPresent();
    assertThat(Settling.isPlayedOut(now)).isTrue();
  }
}
