package hearsay.ui.model.command;

import static hearsay.base.text.Wording.ANY;
import static hearsay.base.text.Wording.LAB;
import static org.assertj.core.api.Assertions.assertThat;

import hearsay.engine.crdt.Rule;
import hearsay.journal.Story;
import hearsay.ui.model.narration.UpdateSummaryTest;
import java.util.Set;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.EnumSource;

class LossTest {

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
