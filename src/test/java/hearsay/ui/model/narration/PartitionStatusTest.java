package hearsay.ui.model.narration;

import static hearsay.base.text.Wording.LAB;
import static org.assertj.core.api.Assertions.assertThat;

import hearsay.engine.crdt.Rule;
import hearsay.journal.Story;
import hearsay.journal.merge.Recovery;
import hearsay.ui.model.narration.claim.PartitionStatus;
import hearsay.ui.model.narration.counter.Convergence;
import java.util.Set;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.EnumSource;

class PartitionStatusTest {
  @ParameterizedTest
  @EnumSource(names = {"PN", "VERSIONED"})
  void eachSideShowsARangeUntilItsNodesAgree(Rule rule) {
    var story = Story.of(rule, "n1", "n2", "n3").partition(Set.of("n1", "n3"), Set.of("n2"));
    var sideB = ", " + LAB.text("verdict.side", "B", 2);

    story.click("n1", 3).click("n2", 2);
    assertThat(PartitionStatus.of(story.snapshot(), Recovery.NONE))
        .isEqualTo(
            LAB.text("verdict.partitioned", LAB.text("verdict.side.range", "A", 0, 3) + sideB));

    story.tell("n1", "n3");
    assertThat(Convergence.of(story.snapshot(), Recovery.NONE).wording().text())
        .isEqualTo(LAB.text("verdict.partitioned", LAB.text("verdict.side", "A", 3) + sideB));
  }

  @Test
  void manySidesAreOnlyCounted() {
    var story = Story.of(Rule.PN, "n1", "n2", "n3", "n4");
    story
        .partition(Set.of("n1", "n2"), Set.of("n3", "n4"))
        .cut("n1", "n2")
        .cut("n3", "n4")
        .click("n1", 1);

    assertThat(Convergence.of(story.snapshot(), Recovery.NONE).wording().text())
        .isEqualTo(LAB.text("verdict.partitioned.many", 4));
  }
}
