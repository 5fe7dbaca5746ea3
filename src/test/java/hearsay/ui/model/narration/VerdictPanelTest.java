package hearsay.ui.model.narration;

import static hearsay.base.text.Wording.LAB;
import static org.assertj.core.api.Assertions.assertThat;

import hearsay.engine.crdt.Operation;
import hearsay.engine.crdt.Rule;
import hearsay.journal.Story;
import hearsay.journal.event.JournalEvent;
import hearsay.journal.merge.Recovery;
import hearsay.ui.model.narration.counter.Convergence;
import java.util.Set;
import java.util.stream.IntStream;
import org.junit.jupiter.api.Test;

class VerdictPanelTest {
  @Test
  void whatARemovedNodeTookAlongIsNamedBeforeTheOthersAgree() {
    var story = Story.of(Rule.PN, "n1", "n2", "n3").partition(Set.of("n1"), Set.of("n2"));

    story.click("n1", 1).click("n3", 1).remove("n3");

    assertThat(Convergence.of(story.snapshot(), Recovery.NONE).wording().detail())
        .contains(LAB.text("verdict.lost", LAB.text("verdict.lost.of", "+1", "n3")));
  }

  @Test
  void whileNobodyHasHeardAllOfACrowdItSaysHowFarTheyAre() {
    var nodes = IntStream.rangeClosed(1, 40).mapToObj(i -> "n" + i).toList();
    var story = Story.of(Rule.PN, nodes.toArray(String[]::new));
    nodes.forEach(node ->
        story
            .happens(new JournalEvent.OperationClicked(node, Operation.of(1), 7))
            .applied(node, 1));

    nodes.subList(1, 20).forEach(node -> story.tell(node, "n1"));
    nodes.subList(1, 20).forEach(node -> story.tell("n1", node));

    assertThat(Convergence.of(story.snapshot(), Recovery.NONE).wording().detail())
        .isEqualTo(LAB.text("verdict.total", 40) + " · " + LAB.text("verdict.mean", 10));
  }
}
