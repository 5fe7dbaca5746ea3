package hearsay.journal.description;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.tuple;

import hearsay.engine.crdt.Rule;
import hearsay.journal.Story;
import java.util.stream.IntStream;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

class ReplicasTest {
  @Test
  void eachRestartWithoutLogAddsAnEntryInTheSameColour() {
    var story = Story.of(Rule.PN, "n1", "n2");
    story.click("n2", 3).tell("n2", "n1").crash("n2").start("n2");
    story.click("n2", -1).tell("n2", "n1").crash("n2").start("n2");

    assertThat(Replicas.of(story.snapshot()).row(story.node("n1").state()))
        .extracting(Entry::label, Entry::colour, entry -> entry.increments() - entry.decrements())
        .containsExactly(
            tuple("n1", 0, 0L), tuple("n2", 1, 3L), tuple("n2′", 1, -1L), tuple("n2″", 1, 0L));
  }

  @Test
  void removedNodeKeepsItsEntryAndOthersKeepTheirColours() {
    var story = Story.of(Rule.PN, "n1", "n2", "n3");
    story.click("n2", 2).tell("n2", "n3").remove("n1").remove("n2");

    assertThat(Replicas.of(story.snapshot()).row(story.node("n3").state()))
        .extracting(Entry::label, Entry::colour, entry -> entry.increments() - entry.decrements())
        .containsExactly(tuple("n2", 1, 2L), tuple("n3", 2, 0L));
  }

  @ParameterizedTest
  @CsvSource({"8, 0, ROW, 8", "9, 2, ROW, 2", "9, 8, ROW, 8", "9, 9, BAR, 1", "25, 1, DOT, 0"})
  void detailDecreasesAsTheClusterGrows(int nodes, int updating, EntryStyle style, int cells) {
    var names = IntStream.rangeClosed(1, nodes).mapToObj(i -> "n" + i).toArray(String[]::new);
    var story = Story.of(Rule.PN, names);
    IntStream.range(0, updating).forEach(i -> story.click(names[i], 1));

    var replicas = Replicas.of(story.snapshot());

    assertThat(replicas.style()).isEqualTo(style);
    assertThat(replicas.row(story.node("n1").state())).hasSize(cells);
  }
}
