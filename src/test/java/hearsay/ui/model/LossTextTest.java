package hearsay.ui.model;

import static hearsay.base.text.Wording.LAB;
import static hearsay.base.text.Wording.VERDICT;
import static hearsay.ui.model.narration.UpdateSummaryTest.told;
import static org.assertj.core.api.Assertions.assertThat;

import hearsay.engine.crdt.Rule;
import hearsay.engine.crdt.Tally;
import hearsay.journal.Story;
import hearsay.journal.merge.Recovery;
import hearsay.ui.model.narration.counter.Convergence;
import java.util.List;
import java.util.Set;
import org.junit.jupiter.api.Test;

/// A loss is named as soon as it is one, and story, verdict and card say the same.
class LossTextTest {
  @Test
  void whatDiedWithAllWhoHadHeardItIsNotWaitingToBePassedOn() {
    var story = Story.of(Rule.PN, "n1", "n2", "n3").click("n1", 1).tell("n1", "n2");

    story.crash("n1").crash("n2").start("n2");

    assertThat(told(story)).isEqualTo(LAB.text("story.lost.one", "n1’s +1"));
  }

  @Test
  void whatALogHoldsIsNotCalledLost() {
    var story = Story.logged(Rule.PN, "n1", "n2").click("n1", 1).crash("n1");

    assertThat(told(story)).isEqualTo(LAB.text("story.alone", "n1"));
  }

  @Test
  void theLastFrameOfANodeThatIsBackEmptyTakesItsClickAlong() {
    var story = Story.of(Rule.PN, "n1", "n2").click("n1", 1);
    var last = story.send("n1", "n2");

    story.crash("n1").start("n1").lose(last);

    assertThat(story.node("n1").lost()).isEqualTo(new Tally(1, 0));
  }

  @Test
  void whatTheOnlyNodeTookAlongIsNamed() {
    var story = Story.of(Rule.PN, "n1").click("n1", 1).crash("n1");

    assertThat(Convergence.of(story.snapshot(), Recovery.NONE).wording().detail())
        .endsWith(LAB.text("verdict.lost", LAB.text("verdict.lost.of", "+1", "n1")));
  }

  @Test
  void underPart0ClicksThatCollideWithinASideAreLostBeforeTheHeal() {
    var story =
        Story.of(Rule.VERSIONED, "n1", "n2", "n3").partition(Set.of("n1", "n2"), Set.of("n3"));

    List.of("n1", "n2", "n3").forEach(node -> story.click(node, 1));
    story.tell("n1", "n2").tell("n2", "n1");

    assertThat(Convergence.of(story.snapshot(), Recovery.NONE).wording().detail())
        .isEqualTo(
            LAB.text("verdict.total", 3)
                + " · "
                + VERDICT.text("group.lacks", "A", 1, "B")
                + ", "
                + VERDICT.text("group.lacks", "B", 1, "A")
                + " · "
                + LAB.text("verdict.lost", LAB.text("verdict.lost.of", "+1", "n2")));
  }
}
