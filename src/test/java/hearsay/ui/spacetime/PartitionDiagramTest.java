package hearsay.ui.spacetime;

import static org.assertj.core.api.Assertions.assertThat;

import hearsay.engine.crdt.Rule;
import hearsay.journal.analysis.EventLabels;
import hearsay.journal.spacetime.Arrow;
import org.junit.jupiter.api.Test;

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
}
