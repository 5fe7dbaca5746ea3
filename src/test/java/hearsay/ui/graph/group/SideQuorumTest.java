package hearsay.ui.graph.group;

import static hearsay.base.text.Wording.GRAPH;
import static org.assertj.core.api.Assertions.assertThat;

import hearsay.engine.crdt.Rule;
import hearsay.engine.node.quorum.ConsistencyLevel;
import hearsay.journal.Story;
import hearsay.journal.event.Consistency;
import hearsay.journal.event.JournalEvent;
import java.util.Set;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

class SideQuorumTest {
  @ParameterizedTest
  @CsvSource({
    "3, 3, ALL, NONE",
    "2, 2, ALL, ALL",
    "5, 1, READS_ONLY, READS_ONLY",
    "1, 3, ALL, WRITES_ONLY",
    "4, 4, NONE, NONE"
  })
  void sidesAreJudgedByWAndR(int w, int r, SideQuorum ofThree, SideQuorum ofTwo) {
    var story = halves(new Consistency(ConsistencyLevel.of(w), ConsistencyLevel.of(r)));

    assertThat(quorumAt("n1", story)).isEqualTo(ofThree);
    assertThat(quorumAt("n5", story)).isEqualTo(ofTwo);
  }

  @Test
  void onlyDirectNeighboursCount() {
    assertThat(quorumAt("n1", halves(Consistency.MAJORITY).cut("n1", "n3")))
        .isEqualTo(SideQuorum.SOME);
  }

  @Test
  void aCrashedNodeLeavesItsSideButStillCountsAsAReplica() {
    var story = halves(Consistency.MAJORITY).crash("n3");
    var now = story.snapshot();

    assertThat(quorumAt("n1", story).titles(now, now.groups().getFirst()))
        .startsWith(GRAPH.text("side.quorum", 2, 5, GRAPH.text("side.quorum.none")));
  }

  @Test
  void eventualConsistencyNeedsNoQuorum() {
    assertThat(SideQuorum.ofSides(halves(Consistency.EVENTUAL).snapshot())).isEmpty();
  }

  private static Story halves(Consistency consistency) {
    return Story.of(Rule.PN, "n1", "n2", "n3", "n4", "n5")
        .happens(new JournalEvent.ConsistencyChanged(consistency))
        .partition(Set.of("n1", "n2", "n3"), Set.of("n4", "n5"));
  }

  private static SideQuorum quorumAt(String node, Story story) {
    var now = story.snapshot();
    var side = now.groups().stream().filter(it -> it.members().contains(node)).findFirst();
    return SideQuorum.ofSides(now).get(side.orElseThrow().index());
  }
}
