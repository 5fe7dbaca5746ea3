package hearsay.journal.snapshot;

import static org.assertj.core.api.Assertions.assertThat;

import hearsay.engine.crdt.Rule;
import hearsay.engine.crdt.Tally;
import hearsay.journal.Story;
import hearsay.journal.event.Link;
import java.util.Map;
import java.util.Set;
import org.junit.jupiter.api.Test;

class ReunionTest {
  private static final Set<String> A = Set.of("n1", "n2");
  private static final Set<String> B = Set.of("n3");

  private final Story story =
      Story.of(Rule.PN, "n1", "n2", "n3")
          .partition(A, B)
          .click("n1", 2)
          .tell("n1", "n2")
          .click("n3", 1);

  private Story healed() {
    return story.heal("n1", "n3").heal("n3", "n1").heal("n2", "n3").heal("n3", "n2");
  }

  @Test
  void eachSideBringsWhatOnlyItHeld() {
    assertThat(healed().snapshot().partitionMerge().contributions())
        .isEqualTo(Map.of("A", Map.of("n1", new Tally(2, 0)), "B", Map.of("n3", new Tally(1, 0))));
  }

  @Test
  void itIsOverWithTheNextOperationOrCut() {
    healed().tell("n1", "n3").tell("n3", "n1").tell("n3", "n2");

    assertThat(story.snapshot().partitionMerge()).isNotNull();
    assertThat(story.click("n1", 1).snapshot().partitionMerge()).isNull();
    assertThat(healed().partition(A, B).snapshot().partitionMerge()).isNull();
  }

  @Test
  void threeSidesMeetAsThree() {
    var three = Story.of(Rule.PN, "n1", "n2", "n3");
    three.cut("n1", "n2").cut("n1", "n3").cut("n2", "n3").click("n1", 1);

    three.heal("n1", "n2").heal("n2", "n1").heal("n1", "n3").heal("n3", "n1");

    assertThat(three.snapshot().partitionMerge().sides()).hasSize(3);
  }

  @Test
  void sidesThatHaveAgreedDoNotComeBackWithANodeThatStartsEmpty() {
    healed().tell("n1", "n3").tell("n3", "n1").tell("n3", "n2");

    assertThat(story.crash("n1").start("n1").snapshot().partitionMerge()).isNull();
  }

  @Test
  void aCrashThatSplitsTheClusterEndsTheMerge() {
    var star =
        Set.of(
            new Link("n1", "n2"), new Link("n2", "n1"), new Link("n1", "n3"), new Link("n3", "n1"));
    var healed = Story.of(Rule.PN, star, "n1", "n2", "n3").cut("n1", "n2").click("n2", 1);
    healed.heal("n1", "n2").heal("n2", "n1");
    assertThat(healed.snapshot().partitionMerge()).isNotNull();

    assertThat(healed.crash("n1").snapshot().partitionMerge()).isNull();
  }
}
