package hearsay.story;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import hearsay.engine.crdt.Rule;
import hearsay.engine.crdt.Tally;
import hearsay.journal.snapshot.NodeSnapshot;
import hearsay.journal.spacetime.NodeMark;
import hearsay.journal.spacetime.RunEvents;
import java.util.ArrayList;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;
import org.junit.jupiter.params.provider.ValueSource;

class EraseStoryTest {
  @ParameterizedTest
  @ValueSource(
      strings = {
        "n1+1; erase n1",
        "crash n1; erase n2",
        "crash n1; restart n1; erase n1",
        "crash n1; n1:restart; erase n1",
        "crash n1; start over; erase n1"
      })
  void erasingTheDiskOfARunningNodeIsAMistake(String text) {
    assertThatThrownBy(() -> Story.parse(text))
        .isInstanceOfSatisfying(
            StoryException.class,
            it -> assertThat(Stories.keyOf(it.getMessage())).isEqualTo("step.running"));
  }

  @ParameterizedTest
  @CsvSource(
      delimiter = '!',
      textBlock =
          """
          Erase+1 Erase>Q ! n1+1 n1>n2
          Erase adds 2; Erase restarts ! n1+2; n1:restart
          Erase > Q ! n1>n2
          split Q, Erase | R ! split n1 n2 | n3
          crash Q; erase Q ! crash n2; erase n2
          crash Erase; erase Erase ! crash n1; erase n1
          crash Q; Erase the disk of Q ! crash n2; erase n2
          """)
  void aProcessMayBeCalledErase(String named, String numbered) throws StoryException {
    assertThat(Story.parse("names Erase Q R; " + named).entries())
        .isEqualTo(Story.parse("nodes 3; " + numbered).entries());
  }

  @ParameterizedTest
  @ValueSource(strings = {"manual off", "gossip push-pull; manual off"})
  @Tag("long")
  void gossipRepairsTheNodeAndTheCopyKeepsTheStep(String mode) throws Exception {
    var steps = "; n2+4; crash n2; erase n2; restart n2; n2+1";
    var journal = Stories.record(Rule.PN, "nodes 3; log on; " + mode + steps).journal();

    assertThat(journal.latest().running())
        .extracting(it -> it.shownValue().intValue())
        .containsExactly(5, 5, 5);
    assertThat(StoryWriter.of(journal, journal.end()).line()).contains("crash n2; erase n2");
    var marks = new ArrayList<NodeMark>();
    RunEvents.of(journal, journal.end()).index().marks(0, journal.end(), marks::add);
    assertThat(marks)
        .filteredOn(it -> it.kind() == NodeMark.Kind.ERASED)
        .extracting(NodeMark::node)
        .containsExactly("n2");
  }

  @Test
  @Tag("long")
  void aConfirmedWriteIsLostWithTheLastDiskOfItsQuorum() throws Exception {
    var one =
        "nodes 3; log on; consistency majority; manual off; isolate n3; n1+1;"
            + " crash n1; crash n2; erase n1";

    assertThat(lost(one)).isEqualTo(Tally.ZERO);
    assertThat(lost(one + "; erase n2")).isEqualTo(new Tally(1, 0));
  }

  private static Tally lost(String text) throws Exception {
    var end = Stories.record(Rule.PN, text).journal().latest();
    assertThat(end.requests().confirmed()).isEqualTo(1);
    return end.node("n1").map(NodeSnapshot::lost).orElseThrow();
  }
}
