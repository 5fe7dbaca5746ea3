package hearsay.journal.merge;

import static hearsay.journal.merge.Merges.heal;
import static hearsay.journal.merge.Merges.healAll;
import static hearsay.journal.merge.Merges.isolated;
import static hearsay.journal.merge.Merges.rows;
import static hearsay.journal.merge.Merges.step;
import static org.assertj.core.api.Assertions.assertThat;

import hearsay.base.text.Texts;
import hearsay.engine.crdt.Rule;
import hearsay.journal.Journal;
import hearsay.journal.Story;
import hearsay.journal.event.JournalEvent;
import hearsay.journal.event.Step;
import hearsay.journal.snapshot.ClusterSnapshot;
import hearsay.run.PlayedStory;
import java.util.ArrayList;
import java.util.List;
import java.util.Optional;
import java.util.Random;
import java.util.Set;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.EnumSource;

class MergeHistoryTest {
  private static Story deliver(Story story, String from, String to) {
    return step(story, new Step.Merge(from, to, 1), () -> story.tell(from, to));
  }

  private static Story complete(Story story) {
    return story.tell("n3", "n1").tell("n1", "n2").tell("n1", "n3");
  }

  private static Journal randomRun(Rule rule, long seed) {
    var random = new Random(seed);
    var story = isolated(rule, 1, 2, 3, 4);
    for (int i = 0; i < 30; i++) {
      int first = random.nextInt(4);
      var one = "n" + (first + 1);
      var other = "n" + ((first + 1 + random.nextInt(3)) % 4 + 1);
      switch (random.nextInt(10)) {
        case 0 -> story.click(one, 1);
        case 1 -> story.cut(one, other);
        case 2, 3, 4 -> heal(story, one, other);
        default -> deliver(story, one, other);
      }
    }
    return story.spread(1);
  }

  private static Recovery recovery(Story story) {
    return recovery(story.spread(1));
  }

  private static Recovery recovery(Journal journal) {
    return new MergeHistory(journal).at(journal.latest());
  }

  private static Optional<MergeTable> table(Story story) {
    return recovery(story).table();
  }

  private static Recovery apart(ClusterSnapshot before) {
    return new Recovery(Optional.of(before), Optional.empty());
  }

  private static boolean isApart(Story story) {
    return recovery(story).apart().isPresent();
  }

  private static Recovery note(String key, Object... arguments) {
    var text = Texts.of(MergeHistory.class).get(key, arguments);
    return new Recovery(Optional.empty(), Optional.of(MergeTable.ofNote(text)));
  }

  @Test
  void theSidesStayApartUntilTheLastDeliveryAndTheTableUntilTheStepAfterIt() {
    var story = Merges.diverged();
    var before = story.spread(1).latest();
    assertThat(recovery(healAll(story))).isEqualTo(apart(before));
    assertThat(recovery(deliver(story, "n1", "n2"))).isEqualTo(apart(before));
    assertThat(recovery(deliver(story, "n3", "n1"))).isEqualTo(apart(before));
    assertThat(recovery(deliver(story, "n1", "n2"))).isEqualTo(apart(before));
    assertThat(table(deliver(story, "n1", "n3"))).isPresent();
    assertThat(isApart(story)).isFalse();
    assertThat(table(story.tell("n1", "n3"))).isPresent();
    assertThat(recovery(deliver(story, "n1", "n3"))).isEqualTo(Recovery.NONE);
  }

  @Test
  void healingTheRemainingLinksKeepsACompleteTable() {
    var story = complete(heal(Merges.diverged(), "n1", "n3"));
    var shown = table(story);
    assertThat(shown).isPresent().isEqualTo(table(heal(story, "n2", "n3")));
  }

  @Test
  void anUpdateACutOrACrashEndsACompleteMergeAtOnce() {
    assertThat(table(complete(healAll(Merges.diverged())).click("n1", 1))).isEmpty();
    assertThat(table(complete(healAll(Merges.diverged())).sever("n1", "n2"))).isEmpty();
    assertThat(table(complete(healAll(Merges.diverged())).crash("n2").recover("n2"))).isEmpty();
  }

  @Test
  void theExchangeOutlastsACutThatLeavesTheSidesJoined() {
    var story = healAll(Merges.diverged()).cut("n2", "n3");
    assertThat(isApart(story)).isTrue();
    assertThat(table(complete(story))).isEqualTo(table(complete(healAll(Merges.diverged()))));
  }

  @Test
  void theExchangeOutlastsAnUpdateWhichNoTableExplains() {
    var story = healAll(Merges.diverged()).click("n1", 1);
    assertThat(isApart(story)).isTrue();
    assertThat(recovery(complete(story).click("n1", 1))).isEqualTo(Recovery.NONE);
  }

  @Test
  void theOthersFinishAfterACrashAndANoteNamesIt() {
    var story = healAll(Merges.diverged()).crash("n2");
    assertThat(isApart(story)).isTrue();
    assertThat(recovery(story.tell("n3", "n1").tell("n1", "n3")))
        .isEqualTo(note("note.crashed", "n2"));
    assertThat(recovery(story.start("n2"))).isEqualTo(Recovery.NONE);
  }

  @Test
  void nobodyWaitsForUpdatesThatHaveCrashedWithTheirNode() {
    assertThat(recovery(healAll(Merges.diverged()).crash("n3")))
        .isEqualTo(note("note.crashed", "n3"));
  }

  @Test
  void aNewPartitionEndsTheExchange() {
    var story = healAll(Merges.diverged()).partition(Set.of("n1"), Set.of("n2", "n3"));
    assertThat(recovery(story)).isEqualTo(Recovery.NONE);
  }

  @Test
  void sidesThatGossipCannotBringTogetherSaySo() {
    var journal =
        PlayedStory.of(
            Rule.OPERATIONS_ARRIVAL, "nodes 2; manual off; split n1 | n2; n1+1; heal all");
    assertThat(recovery(journal)).isEqualTo(note("note.different"));
  }

  @Test
  void healAllShowsEverySideEvenIfTheFirstTwoAreEqual() {
    var story = Story.of(Rule.PN, "n1", "n2", "n3").cut("n1", "n2").cut("n1", "n3").cut("n2", "n3");
    assertThat(rows(complete(healAll(story.click("n3", 1))))).hasSize(4);
  }

  @Test
  void aThirdSideJoinsAMergeThatIsUnderWay() {
    var story = heal(isolated(Rule.PN, 1, 2, 3), "n1", "n2").tell("n1", "n2");
    assertThat(isApart(heal(story, "n2", "n3"))).isTrue();
    story.tell("n3", "n2").tell("n2", "n1").tell("n2", "n3");
    assertThat(rows(story)).hasSize(4).endsWith("[1] [2] [3] = 6");
  }

  @Test
  void aThirdSideBeginsANewMergeOnceTheFirstIsComplete() {
    var story = heal(isolated(Rule.PN, 1, 2, 3), "n1", "n2").tell("n1", "n2").tell("n2", "n1");
    assertThat(rows(story)).hasSize(3).endsWith("[1] [2] = 3");
    heal(story, "n2", "n3").tell("n3", "n2").tell("n2", "n1").tell("n2", "n3");
    assertThat(rows(story)).hasSize(3).contains("[1] [2] (0) = 3").endsWith("[1] [2] [3] = 6");
  }

  @Test
  void idleTrafficKeepsTheSameTableAfterTheJournalHasDiscardedTheHeal() {
    var journal = new Journal(() -> 0, 1);
    complete(healAll(Merges.diverged())).entries().forEach(it -> journal.append(it.event()));
    var history = new MergeHistory(journal);
    var shown = history.at(journal.latest()).table().orElseThrow();
    while (journal.begin() < 4_000) {
      for (int i = 0; i < 100; i++) {
        journal.append(new JournalEvent.RoundStarted("n1", List.of("n2"), journal.end()));
      }
      assertThat(history.at(journal.latest()).table()).containsSame(shown);
    }
  }

  @Test
  void discardedEntriesThatWereNeverReadEndTheMerge() {
    var journal = new Journal(() -> 0, 1);
    complete(healAll(Merges.diverged())).entries().forEach(it -> journal.append(it.event()));
    var history = new MergeHistory(journal);
    assertThat(history.at(journal.latest()).table()).isPresent();
    while (journal.begin() == 0) {
      journal.append(new JournalEvent.RoundStarted("n1", List.of("n2"), 0));
    }
    assertThat(history.at(journal.latest())).isEqualTo(Recovery.NONE);
  }

  @ParameterizedTest
  @EnumSource(names = {"PN", "VERSIONED"})
  void seekingBackShowsWhatWasShownLive(Rule rule) {
    var all = new ArrayList<Recovery>();
    for (int seed = 0; seed < 5; seed++) {
      var journal = randomRun(rule, seed);
      var live = new MergeHistory(journal);
      var shown = new ArrayList<Recovery>();
      for (long at = 0; at <= journal.end(); at++) {
        shown.add(live.at(journal.snapshotAt(at)));
      }
      var seeking = new MergeHistory(journal);
      for (int at = shown.size() - 1; at >= 0; at--) {
        assertThat(seeking.at(journal.snapshotAt(at))).as("seed %d", seed).isEqualTo(shown.get(at));
        all.add(shown.get(at));
      }
    }
    assertThat(all).anyMatch(it -> it.apart().isPresent()).anyMatch(it -> it.table().isPresent());
  }
}
