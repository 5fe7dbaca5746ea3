package hearsay.ui.inspector;

import static hearsay.ui.inspector.InspectedStory.rows;
import static org.assertj.core.api.Assertions.assertThat;

import hearsay.base.text.Texts;
import hearsay.engine.crdt.Rule;
import hearsay.journal.Story;
import hearsay.journal.event.JournalEvent;
import hearsay.ui.inspector.content.Section;
import org.junit.jupiter.api.Test;

class CrashedInspectionTest {
  private static final Texts TEXTS = Texts.of(NodeInspection.class);

  @Test
  void aCrashedNodeHasOnlyItsLogAndCannotBeCompared() {
    var story = InspectedStory.of(Rule.PN, "n1", "n2");
    story.click("n1").tell("n1", "n2").happens(new JournalEvent.NodeCrashed("n2"));

    var crashed = story.inspect("n2", "n1");

    assertThat(crashed.sections())
        .extracting(Section::title)
        .containsExactly("", TEXTS.get("state"), TEXTS.get("log"));
    assertThat(rows(crashed, TEXTS.get("state"))).containsExactly(TEXTS.get("state.emptied"));
    assertThat(story.inspect("n1", "n2").sections())
        .extracting(Section::title)
        .doesNotContain(TEXTS.get("compare", "n1", "n2"));
  }

  @Test
  void twoClustersDoNotDifferInWhatACrashedNodeHasLost() {
    var here = Story.of(Rule.PN, "n1").click("n1", 1).crash("n1").spread(1).latest();
    var there = Story.of(Rule.PN, "n1").crash("n1").spread(1).latest();

    assertThat(ComparisonSection.of(here, there, "", ""))
        .isEqualTo(ComparisonSection.of(there, there, "", ""));
  }
}
