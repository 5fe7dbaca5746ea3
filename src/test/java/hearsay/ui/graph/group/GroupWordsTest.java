package hearsay.ui.graph.group;

import static hearsay.base.text.Wording.GRAPH;
import static org.assertj.core.api.Assertions.assertThat;

import hearsay.engine.crdt.Rule;
import hearsay.journal.Story;
import hearsay.journal.event.Link;
import java.util.List;
import java.util.Objects;
import java.util.Set;
import org.junit.jupiter.api.Test;

class GroupWordsTest {
  @Test
  void aSideThatHasCountedSinceTheHealIsNotSaidToBringNothing() {
    var story =
        Story.of(Rule.PN, "n1", "n2")
            .cut("n1", "n2")
            .click("n1", 1)
            .heal("n1", "n2")
            .heal("n2", "n1");
    assertThat(sides(story))
        .containsExactlyInAnyOrder(
            GRAPH.text("brings", GRAPH.text("brings.of", "+1", "n1")),
            GRAPH.text("brings.nothing"));

    story.click("n2", 1);

    assertThat(sides(story))
        .containsExactlyInAnyOrder(
            GRAPH.text("brings", GRAPH.text("brings.of", "+1", "n1")),
            GRAPH.text("brings", GRAPH.text("brings.of", "+1", "n2")));
  }

  private static List<String> sides(Story story) {
    var now = story.snapshot();
    return Objects.requireNonNull(now.partitionMerge()).sides().stream()
        .map(side -> GroupText.describe(now, side))
        .toList();
  }

  @Test
  void whatTwoOfThreeSidesHoldIsBroughtOnce() {
    var story = Story.of(Rule.PN, "n1", "n2", "n3").cut("n1", "n3").cut("n2", "n3");
    story.click("n1", 1).tell("n1", "n2").cut("n1", "n2");

    Story.mesh("n1", "n2", "n3").forEach(link -> story.heal(link.from(), link.to()));

    assertThat(sides(story))
        .hasSize(3)
        .containsOnlyOnce(GRAPH.text("brings", GRAPH.text("brings.of", "+1", "n1")));
  }

  @Test
  void whatTwoSidesHoldIsBroughtByTheOneThatCountedIt() {
    var story = Story.of(Rule.PN, "n1", "n2", "n3").cut("n1", "n3").cut("n2", "n3");
    story.click("n2", 1).tell("n2", "n1").cut("n1", "n2");

    Story.mesh("n1", "n2", "n3").forEach(link -> story.heal(link.from(), link.to()));

    var now = story.snapshot();
    assertThat(now.sides())
        .filteredOn(
            side ->
                GroupText.describe(now, side)
                    .equals(GRAPH.text("brings", GRAPH.text("brings.of", "+1", "n2"))))
        .flatMap(side -> side.members())
        .containsExactly("n2");
  }

  @Test
  void sidesThatACrashPartsAnewAreNotThoseThatMet() {
    var star =
        Set.of(
            new Link("n1", "n2"), new Link("n2", "n1"), new Link("n1", "n3"), new Link("n3", "n1"));
    var story = Story.of(Rule.PN, star, "n1", "n2", "n3").cut("n1", "n2").click("n2", 1);
    story.heal("n1", "n2").heal("n2", "n1");
    assertThat(story.snapshot().partitionMerge()).isNotNull();

    assertThat(story.crash("n1").snapshot().partitionMerge()).isNull();
  }
}
