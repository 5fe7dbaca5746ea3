package hearsay.viz.graph;

import static org.assertj.core.api.Assertions.assertThat;

import hearsay.crdt.ActorId;
import hearsay.crdt.CounterRule;
import hearsay.crdt.PnCounter;
import hearsay.crdt.Tally;
import hearsay.journal.Story;
import hearsay.journal.event.JournalEvent;
import hearsay.journal.snapshot.Environment;
import hearsay.node.Mistake;
import org.junit.jupiter.api.Test;

class DiskWordsTest {
  private static final Environment LOGGED = new Environment(true, false, null, null);

  @Test
  void logKeepsTheNodesOwnOperations() {
    var node = GraphWorld.mesh(2).crash("n1").snapshot().node("n1").orElseThrow();

    assertThat(DiskWords.of(node, LOGGED)).isEqualTo("may be in its log");
    assertThat(DiskWords.of(node, Environment.NONE)).isEqualTo("no log: returns empty");
  }

  @Test
  void runningNodeSaysNothingOfItsLog() {
    var node = GraphWorld.mesh(1).snapshot().node("n1").orElseThrow();

    assertThat(DiskWords.of(node, LOGGED)).isEmpty();
  }

  @Test
  void aLogThatIsWrittenLateIsNotSaidToKeepWhatItLacks() {
    var node = GraphWorld.mesh(2).click("n1").crash("n1").snapshot().node("n1").orElseThrow();

    assertThat(DiskWords.of(node, LOGGED)).startsWith("its log keeps");
    assertThat(DiskWords.of(node, new Environment(true, false, null, Mistake.HASTE)))
        .startsWith("its log lacks");
  }

  @Test
  void aLogThatIsGoneKeepsNothing() {
    var story =
        Story.logged(CounterRule.PN, "n1", "n2")
            .click("n1", 1)
            .crash("n1")
            .happens(new JournalEvent.Warned("n1", "its log is gone"));

    assertThat(DiskWords.of(story.node("n1"), LOGGED)).isEqualTo("its log is gone");
  }

  @Test
  void aLogKeepsWhatWasCountedUnderAnEarlierIncarnation() {
    var story = Story.logged(CounterRule.PN, "n1").click("n1", 2);
    var before = story.node("n1").actor();

    story
        .happens(new JournalEvent.ActorRenewed("n1", before, new ActorId("n1", 77), "", Tally.ZERO))
        .crash("n1");

    assertThat(DiskWords.of(story.node("n1"), LOGGED)).startsWith("its log keeps").endsWith("+2");
  }

  @Test
  void whatIsLostIsNotSaidToBeInTheLogPerhaps() {
    var story = Story.logged(CounterRule.PN, "n1").click("n1", 1).crash("n1");

    story.recover("n1", PnCounter.empty()).crash("n1");

    assertThat(DiskWords.of(story.node("n1"), story.snapshot().environment()))
        .isEqualTo("its log lacks its last clicks");
  }
}
