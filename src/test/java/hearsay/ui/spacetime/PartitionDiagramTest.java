package hearsay.ui.spacetime;

import static org.assertj.core.api.Assertions.assertThat;

import hearsay.engine.crdt.Rule;
import hearsay.journal.spacetime.Arrow;
import hearsay.journal.spacetime.EventLabels;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

class PartitionDiagramTest {
  @Test
  void aPartitionNamesItsSidesAndContainsItsLosses() throws Exception {
    var story = "nodes 5; n1+1>m1; keep m1; split n1 n4 n5 | n2 n3; n2+1; heal everything";
    var frame = Figures.frame(Figures.record(Rule.PN, story), EventLabels.NONE);

    assertThat(frame.bands()).hasSize(1);
    var band = frame.bands().getFirst();
    assertThat(frame.arrows())
        .filteredOn(it -> it.outcome() == Arrow.Outcome.LOST)
        .hasSize(2)
        .allMatch(it -> it.x2() > band.x1() && it.x2() < band.x2());
    assertThat(Figures.texts(frame)).anyMatch(it -> it.contains("n1 n4 n5 | n2 n3"));
  }

  @ParameterizedTest
  @CsvSource({
    "split n1 n2 | n3 n4; n1+1; crash n2; n3+1; restart n2; n1+1; heal everything, 1",
    "split n1 n2 n3 | n4; n1+1; crash n4; n3+1; restart n4; n1+1; heal everything, 1",
    "split n1 n2 | n3 n4; n1+1; crash n2; heal everything; n1+1; split n1 | n3 n4; n3+1, 2"
  })
  void aCrashDoesNotSplitTheBand(String steps, int bands) throws Exception {
    var frame = Figures.frame(Figures.record(Rule.PN, "nodes 4; " + steps), EventLabels.NONE);

    assertThat(frame.bands()).hasSize(bands);
  }
}
