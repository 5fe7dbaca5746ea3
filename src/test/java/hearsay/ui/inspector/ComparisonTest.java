package hearsay.ui.inspector;

import static hearsay.base.text.Wording.ANY;
import static hearsay.base.text.Wording.INSPECTOR;
import static hearsay.ui.inspector.InspectedStory.rows;
import static org.assertj.core.api.Assertions.assertThat;

import hearsay.engine.crdt.Rule;
import hearsay.engine.node.InjectedBug;
import hearsay.journal.Story;
import hearsay.ui.inspector.content.Row;
import org.junit.jupiter.api.Test;

class ComparisonTest {
  @Test
  void aMergeTakesEachCellFromWhoeverKnowsMore() {
    var story = InspectedStory.of(Rule.PN, "n1", "n2", "n3");
    story.click("n3").tell("n3", "n1").tell("n3", "n2").click("n1").click("n2");

    assertThat(rows(story.inspect("n1", "n2"), INSPECTOR.text("compare", "n1", "n2")))
        .containsExactly(
            "|n1|||n2||" + INSPECTOR.text("compare.max") + "|",
            "n1|+1|−0|◀|+0|−0|+1|−0",
            "n2|+0|−0|▶|+1|−0|+1|−0",
            "n3|+1|−0|=|+1|−0|+1|−0",
            INSPECTOR.text("compare.each", "3"));
  }

  @Test
  void underPartZeroTheHigherVersionWinsWhole() {
    var story = InspectedStory.of(Rule.VERSIONED, "n1", "n2");
    story.click("n1").click("n2").click("n2");

    assertThat(rows(story.inspect("n1", "n2"), INSPECTOR.text("compare", "n1", "n2")).getLast())
        .isEqualTo(INSPECTOR.text("compare.adopts", "n1", "2", "n2", "2", "1"));
  }

  @Test
  void aWrongRuleIsNotSaidToMergeRightly() {
    var story = Story.of(Rule.PN, "n1", "n2").click("n1", 1).click("n2", 3);

    assertThat(
            MergeSection.of(story.snapshot(), story.node("n1"), story.node("n2"), InjectedBug.SUMS)
                .rows())
        .endsWith(Row.text(INSPECTOR.text("compare.mistaken", "n1", "3", "n2", "4")));
  }

  @Test
  void nobodyIsComparedWithItself() {
    var story = InspectedStory.of(Rule.PN, "n1", "n2");

    assertThat(story.inspect("n1", "n1").sections())
        .noneMatch(section -> section.title().matches(INSPECTOR.pattern("compare", ANY, ANY)));
  }
}
