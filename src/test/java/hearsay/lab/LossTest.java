package hearsay.lab;

import static org.assertj.core.api.Assertions.assertThat;

import hearsay.crdt.CounterRule;
import hearsay.journal.Story;
import hearsay.journal.event.JournalEvent;
import hearsay.journal.snapshot.ClusterSnapshot;
import hearsay.node.Mistake;
import java.util.List;
import java.util.Set;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.EnumSource;

class LossTest {
  private static ClusterSnapshot clicked(boolean isLogged, Mistake mistake) {
    var story = Story.of(CounterRule.PN);
    story.happens(new JournalEvent.ClusterStarted(CounterRule.PN, "mesh", 0, 1, isLogged, mistake));
    return story.start("n1").start("n2").click("n1", 1).snapshot();
  }

  private static String said(ClusterSnapshot... clusters) {
    return Loss.with(Set.of("n1"), List.of(clusters)).orElseThrow().fate().words();
  }

  @Test
  void aLogIsPromisedOnlyWhereItKeepsItsPromiseOnBothSides() {
    var logged = clicked(true, Mistake.NONE);
    var bare = clicked(false, Mistake.NONE);

    assertThat(said(logged)).isEqualTo("its log keeps what it counted itself");
    assertThat(said(bare, logged)).isEqualTo("it has no log");
    assertThat(said(logged, bare)).isEqualTo("on the other side it has no log");
    assertThat(said(clicked(true, Mistake.HASTE))).isEqualTo("its log may not have it yet");
  }

  @ParameterizedTest
  @EnumSource
  void whatIsSentOutlivesACrashUnlessMoreWasCountedOrItCannotArrive(CounterRule rule) {
    var story = Story.of(rule, "n1", "n2").click("n1", 1);
    story.send("n1", "n2");

    assertThat(said(story.snapshot())).isEqualTo("frames are on their way with it");
    assertThat(said(story.click("n1", 1).snapshot())).isEqualTo("it has no log");
    story.send("n1", "n2");
    assertThat(said(story.snapshot())).isEqualTo("frames are on their way with it");
    assertThat(said(story.cut("n1", "n2").snapshot())).isEqualTo("it has no log");
  }

  @ParameterizedTest
  @EnumSource
  void theLastWordsOfACrashedNodeAreToldAsSuch(CounterRule rule) {
    var story = Story.of(rule, "n1", "n2").click("n1", 1);
    var last = story.send("n1", "n2");

    assertThat(StoryTextTest.told(story.crash("n1")))
        .isEqualTo("n1 is down, but its news is still on its way");
    assertThat(StoryTextTest.told(story.deliver(last))).isEqualTo("n1 told n2");
  }

  @Test
  void aClickThatDiedWithItsNodeIsToldAsLostOnceThatIsBack() {
    var story = Story.of(CounterRule.PN, "n1", "n2").click("n1", 1).crash("n1").start("n1");

    assertThat(StoryTextTest.told(story)).startsWith("The last click is lost");
    assertThat(StoryTextTest.told(story.click("n1", 1))).isEqualTo("n1 has counted");
  }

  @Test
  void whatAHigherVersionReplacesIsNotSaidToBePassedOn() {
    var story =
        Story.of(CounterRule.PART0, "n1", "n2", "n3").partition(Set.of("n1"), Set.of("n2", "n3"));
    story.click("n1", 1).click("n1", 1).click("n2", 1).tell("n2", "n3");

    story.heal("n1", "n2").heal("n2", "n1").tell("n1", "n2");

    assertThat(StoryTextTest.told(story)).isEqualTo("A higher version is replacing n2’s +1");
    assertThat(StoryTextTest.told(story.tell("n2", "n3"))).startsWith("The last click is lost");
  }
}
