package hearsay.ui.graph.model;

import static hearsay.base.text.Wording.ANY;
import static hearsay.base.text.Wording.GRAPH;
import static org.assertj.core.api.Assertions.assertThat;

import hearsay.base.text.Detail;
import hearsay.engine.crdt.ActorId;
import hearsay.engine.crdt.PnCounter;
import hearsay.engine.crdt.Rule;
import hearsay.engine.crdt.Tally;
import hearsay.engine.node.InjectedBug;
import hearsay.journal.Story;
import hearsay.journal.event.JournalEvent;
import hearsay.journal.snapshot.Environment;
import hearsay.ui.graph.GraphWorld;
import org.junit.jupiter.api.Test;

class DiskWordsTest {
  private static final Environment LOGGED =
      new Environment(true, false, null, null, null, null, null, null, null, null, null);

  @Test
  void logKeepsTheNodesOwnOperations() {
    var node = GraphWorld.mesh(2).crash("n1").snapshot().node("n1").orElseThrow();

    assertThat(RecoveryText.of(node, LOGGED)).isEqualTo(GRAPH.text("disk.heard"));
    assertThat(RecoveryText.of(node, Environment.NONE)).isEqualTo(GRAPH.text("disk.none"));
  }

  @Test
  void runningNodeSaysNothingOfItsLog() {
    var node = GraphWorld.mesh(1).snapshot().node("n1").orElseThrow();

    assertThat(RecoveryText.of(node, LOGGED)).isEmpty();
  }

  @Test
  void aLogThatIsWrittenLateIsNotSaidToKeepWhatItLacks() {
    var node = GraphWorld.mesh(2).click("n1").crash("n1").snapshot().node("n1").orElseThrow();

    assertThat(RecoveryText.of(node, LOGGED)).matches(GRAPH.pattern("disk.own", ANY));
    assertThat(
            RecoveryText.of(
                node,
                new Environment(
                    true,
                    false,
                    null,
                    InjectedBug.EARLY_ACK,
                    null,
                    null,
                    null,
                    null,
                    null,
                    null,
                    null)))
        .startsWith(GRAPH.text("disk.late"));
  }

  @Test
  void aLogThatIsGoneKeepsNothing() {
    var story =
        Story.logged(Rule.PN, "n1", "n2")
            .click("n1", 1)
            .crash("n1")
            .happens(new JournalEvent.Warned("n1", Detail.of("card.log.gone")));

    assertThat(RecoveryText.of(story.node("n1"), LOGGED))
        .isEqualTo(Detail.of("card.log.gone").text());
  }

  @Test
  void aLogKeepsWhatWasCountedUnderAnEarlierIncarnation() {
    var story = Story.logged(Rule.PN, "n1").click("n1", 2);
    var before = story.node("n1").actor();

    story
        .happens(
            new JournalEvent.ActorRenewed(
                "n1", before, new ActorId("n1", 77), Detail.NONE, Tally.ZERO))
        .crash("n1");

    assertThat(RecoveryText.of(story.node("n1"), LOGGED)).isEqualTo(GRAPH.text("disk.own", "+2"));
  }

  @Test
  void whatIsLostIsNotSaidToBeInTheLogPerhaps() {
    var story = Story.logged(Rule.PN, "n1").click("n1", 1).crash("n1");

    story.recover("n1", PnCounter.empty()).crash("n1");

    assertThat(RecoveryText.of(story.node("n1"), story.snapshot().environment()))
        .isEqualTo(GRAPH.text("disk.late"));
  }
}
