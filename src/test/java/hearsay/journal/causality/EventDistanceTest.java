package hearsay.journal.causality;

import static org.assertj.core.api.Assertions.assertThat;

import hearsay.engine.crdt.Rule;
import hearsay.journal.Journals;
import hearsay.journal.Story;
import java.util.OptionalInt;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

class EventDistanceTest {
  @ParameterizedTest(name = "{0}, seed {1}")
  @CsvSource({"PN,1", "PN,2", "VERSIONED,3"})
  void hopsLeadFromOneEventToAnotherIfVectorClocksSayItHappenedBefore(Rule rule, long seed) {
    var journal = Journals.of(Journals.random(rule, seed, 120));
    var clocks = PlainClocks.of(Journals.entries(journal));

    for (var from = 0; from < clocks.size(); from++) {
      for (var to = from + 1; to < clocks.size(); to++) {
        var distance = EventDistance.of(journal, to, from);

        var isBefore =
            !clocks.get(from).isEmpty() && PlainClocks.isBefore(clocks.get(from), clocks.get(to));
        assertThat(distance.hops().isPresent())
            .as("seed %d: from %d to %d", seed, from, to)
            .isEqualTo(isBefore);
        if (isBefore) {
          assertThat(distance.hops().getAsInt() == 0)
              .isEqualTo(distance.fromNode().equals(distance.toNode()));
        }
      }
    }
  }

  @Test
  void aDetourCountsEachOfItsFrames() {
    var story = Story.of(Rule.PN, "n1", "n2", "n3").click("n1", 1);
    long click = story.entries().size() - 1;
    story.tell("n1", "n2").tell("n2", "n3");
    var journal = Journals.of(story);

    var distance = EventDistance.of(journal, click, journal.end() - 1);

    assertThat(distance.toNode()).isEqualTo("n3");
    assertThat(distance.hops()).isEqualTo(OptionalInt.of(2));
  }
}
