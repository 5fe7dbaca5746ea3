package hearsay.ui.model.command;

import static hearsay.base.text.Wording.ANY;
import static hearsay.base.text.Wording.LAB;
import static org.assertj.core.api.Assertions.assertThat;

import hearsay.engine.crdt.Rule;
import hearsay.engine.node.InjectedBug;
import hearsay.journal.Story;
import hearsay.journal.event.JournalEvent;
import hearsay.journal.snapshot.ClusterSnapshot;
import hearsay.ui.model.narration.UpdateSummaryTest;
import java.util.List;
import java.util.Set;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.EnumSource;

class LossTest {
  private static ClusterSnapshot clicked(boolean isLogged, InjectedBug mistake) {
    var story = Story.of(Rule.PN);
    story.happens(new JournalEvent.ClusterStarted(Rule.PN, "mesh", 0, 1, isLogged, mistake, null));
    return story.start("n1").start("n2").click("n1", 1).snapshot();
  }

  private static String said(ClusterSnapshot... clusters) {
    return UpdatesAtRisk.find(Set.of("n1"), List.of(clusters)).orElseThrow().durability().text();
  }

  @Test
  void aLogIsPromisedOnlyWhereItKeepsItsPromiseOnBothSides() {
    var logged = clicked(true, InjectedBug.NONE);
    var bare = clicked(false, InjectedBug.NONE);

    assertThat(said(logged)).isEqualTo(LAB.text("loss.kept"));
    assertThat(said(bare, logged)).isEqualTo(LAB.text("loss.unlogged"));
    assertThat(said(logged, bare)).isEqualTo(LAB.text("loss.unlogged_beside"));
    assertThat(said(clicked(true, InjectedBug.EARLY_ACK))).isEqualTo(LAB.text("loss.late"));
  }

  @ParameterizedTest
  @EnumSource(names = {"PN", "VERSIONED"})
  void whatIsSentOutlivesACrashUnlessMoreWasCountedOrItCannotArrive(Rule rule) {
    var story = Story.of(rule, "n1", "n2").click("n1", 1);
    story.send("n1", "n2");

    assertThat(said(story.snapshot())).isEqualTo(LAB.text("loss.sent"));
    assertThat(said(story.click("n1", 1).snapshot())).isEqualTo(LAB.text("loss.unlogged"));
    story.send("n1", "n2");
    assertThat(said(story.snapshot())).isEqualTo(LAB.text("loss.sent"));
    assertThat(said(story.cut("n1", "n2").snapshot())).isEqualTo(LAB.text("loss.unlogged"));
  }

  @ParameterizedTest
  @EnumSource(names = {"PN", "VERSIONED"})
  void theLastWordsOfACrashedNodeAreToldAsSuch(Rule rule) {
    var story = Story.of(rule, "n1", "n2").click("n1", 1);
    var last = story.send("n1", "n2");

    assertThat(UpdateSummaryTest.told(story.crash("n1")))
        .isEqualTo(LAB.text("story.last_words", "n1"));
    assertThat(UpdateSummaryTest.told(story.deliver(last)))
        .isEqualTo(LAB.text("story.told", "n1", "n2", 0));
  }

  @Test
  void aClickThatDiedWithItsNodeIsToldAsLostOnceThatIsBack() {
    var story = Story.of(Rule.PN, "n1", "n2").click("n1", 1).crash("n1").start("n1");

    assertThat(UpdateSummaryTest.told(story)).matches(LAB.pattern("story.lost.one", ANY));
    assertThat(UpdateSummaryTest.told(story.click("n1", 1)))
        .isEqualTo(LAB.text("story.counted", "n1"));
  }

  @Test
  void whatAHigherVersionReplacesIsNotSaidToBePassedOn() {
    var story =
        Story.of(Rule.VERSIONED, "n1", "n2", "n3").partition(Set.of("n1"), Set.of("n2", "n3"));
    story.click("n1", 1).click("n1", 1).click("n2", 1).tell("n2", "n3");

    story.heal("n1", "n2").heal("n2", "n1").tell("n1", "n2");

    assertThat(UpdateSummaryTest.told(story)).isEqualTo(LAB.text("story.replaced", "n2’s +1"));
    assertThat(UpdateSummaryTest.told(story.tell("n2", "n3")))
        .matches(LAB.pattern("story.lost.one", ANY));
  }
}
