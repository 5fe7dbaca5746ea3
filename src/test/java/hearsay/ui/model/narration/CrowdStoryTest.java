package hearsay.ui.model.narration;

import static hearsay.base.text.Wording.LAB;
import static org.assertj.core.api.Assertions.assertThat;

import hearsay.engine.crdt.Operation;
import hearsay.engine.crdt.Rule;
import hearsay.journal.Story;
import hearsay.journal.event.JournalEvent;
import hearsay.ui.model.narration.spread.SpreadNarrator;
import java.util.List;
import java.util.stream.IntStream;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

/// What is told of many clicks that the journal has forgotten.
class CrowdStoryTest {
  private static final List<String> NODES =
      IntStream.rangeClosed(1, 40).mapToObj(i -> "n" + i).toList();

  @ParameterizedTest
  @CsvSource({"PN, story.concurrent, story.count", "VERSIONED, story.concurrent, story.lost.some"})
  void clicksThatWereFiredTogetherAreToldToTheirEnd(Rule rule, String first, String end) {
    var story = Story.of(rule, NODES.toArray(String[]::new));
    NODES.forEach(
        node -> story.happens(new JournalEvent.OperationClicked(node, Operation.of(1), 7)));
    NODES.forEach(node -> story.applied(node, 1));
    assertThat(told(story)).isEqualTo(LAB.text(first, LAB.text("story.many")));

    for (var from : NODES) {
      NODES.stream().filter(to -> !to.equals(from)).forEach(to -> story.tell(from, to));
    }

    assertThat(told(story)).isEqualTo(LAB.text(end, LAB.text("story.many"), 40));
  }

  @Test
  void clicksOneAfterTheOtherAreNotCalledConcurrent() {
    var story = Story.of(Rule.PN, "n1", "n2");

    NODES.forEach(_ -> story.click("n1", 1).tell("n1", "n2"));

    assertThat(told(story)).isEmpty();
  }

  private static String told(Story story) {
    return SpreadNarrator.of(List.of(), story.snapshot()).text();
  }
}
