package hearsay.ui.inspector;

import static hearsay.base.text.Wording.INSPECTOR;
import static hearsay.ui.inspector.InspectedStory.enabled;
import static hearsay.ui.inspector.InspectedStory.rows;
import static org.assertj.core.api.Assertions.assertThat;

import hearsay.base.text.Detail;
import hearsay.engine.crdt.ActorId;
import hearsay.engine.crdt.PnCounter;
import hearsay.engine.crdt.Rule;
import hearsay.engine.node.peer.PeerState;
import hearsay.engine.protocol.PeerAddress;
import hearsay.journal.Story;
import hearsay.journal.event.JournalEvent;
import hearsay.journal.event.Link;
import org.junit.jupiter.api.Test;

class NodeInspectionTest {
  private final InspectedStory story = InspectedStory.of(Rule.PN, "n1", "n2", "n3");

  @Test
  void theRowThatItsOwnClickChangedSaysWhatItWas() {
    story.click("n1").click("n1");

    assertThat(rows(story.inspect("n1"), INSPECTOR.text("vector")))
        .containsExactly(
            "n1|+2|−0|" + INSPECTOR.text("vector.was", "1", INSPECTOR.text("cause.click")),
            INSPECTOR.text("vector.sum", "2", "2", "0", "2"));
  }

  @Test
  void whatAFrameBroughtSaysFromWhom() {
    story.click("n1").tell("n1", "n2");

    assertThat(rows(story.inspect("n2"), INSPECTOR.text("vector")))
        .first()
        .isEqualTo("n1|+1|−0|" + INSPECTOR.text("vector.new", INSPECTOR.text("cause.frame", "n1")));
  }

  @Test
  void aRowBehindItsNodeSaysWhatThatNodeItselfSays() {
    story.click("n1").tell("n1", "n2").click("n1").click("n3");

    assertThat(rows(story.inspect("n2"), INSPECTOR.text("vector")))
        .startsWith(
            "n1|+1|−0|" + INSPECTOR.text("vector.says", "n1", "2"),
            "n3|+0|−0|" + INSPECTOR.text("vector.says", "n3", "1"));
  }

  @Test
  void incarnationsOfOneNameStandTogether() {
    story.click("n1").tell("n1", "n2");
    story.happens(new JournalEvent.NodeCrashed("n1")).start("n1").click("n1").tell("n1", "n2");

    assertThat(rows(story.inspect("n2"), INSPECTOR.text("vector")))
        .startsWith(
            "n1|||" + INSPECTOR.text("vector.incarnations", "2"),
            " n1 #0001|+1|−0|",
            " n1′ #0004|+1|−0|"
                + INSPECTOR.text("vector.new", INSPECTOR.text("cause.frame", "n1")));
  }

  @Test
  void itSaysAsWhomItCountsAndSinceWhen() {
    story.after(12).happens(new JournalEvent.NodeCrashed("n2")).start("n2");

    assertThat(rows(story.inspect("n2"), ""))
        .containsExactly(INSPECTOR.text("node.actor.since", "n2 #0004", "0:12"));
  }

  @Test
  void anActorThatComesBackIsAsOldAsItWas() {
    var actor = new ActorId("n2", 2);
    story.after(12).happens(new JournalEvent.NodeCrashed("n2"));

    story.happens(
        new JournalEvent.NodeStarted(
            "n2", new PeerAddress("127.0.0.1", 9002), actor, PnCounter.empty(), false));

    assertThat(rows(story.inspect("n2"), ""))
        .containsExactly(INSPECTOR.text("node.actor.since", "n2 #0002", "0:00"));
  }

  @Test
  void aSeveredLinkSaysSinceWhenAndAnOpenOneItsPorts() {
    story.happens(new JournalEvent.SocketOpened(new Link("n1", "n3"), 7, 42_917));
    story.cut("n1", "n2").after(14);

    assertThat(rows(story.inspect("n1"), INSPECTOR.text("sockets")))
        .containsExactly(
            "●|→ n3|" + INSPECTOR.text("socket.dialled", "42917", ":20003", "0 B"),
            "○|← n3|" + INSPECTOR.text("socket.none"),
            "//|↔ n2|" + INSPECTOR.text("severed.you.since", "0:14"));
  }

  @Test
  void peersStandByTheirStates() {
    story.happens(
        new JournalEvent.PeerChanged("n1", "n2", PeerState.SUSPECT, Detail.literal("silent")));
    story.happens(
        new JournalEvent.PeerChanged("n1", "n3", PeerState.ACTIVE, Detail.of("discovery.renewed")));

    assertThat(rows(story.inspect("n1"), INSPECTOR.text("peers")))
        .startsWith(
            INSPECTOR.text("value.active") + "|n3", INSPECTOR.text("value.suspect") + "|n2");
  }

  @Test
  void theLastMessageIsSaidInWordsAndBytes() {
    story.click("n1").tell("n1", "n2").tell("n1", "n2");

    var rows = rows(story.inspect("n2"), INSPECTOR.text("heard"));

    assertThat(rows.getFirst())
        .isEqualTo(INSPECTOR.text("heard.what", "DELTA", "n1", INSPECTOR.text("effect.knew")));
    assertThat(rows.getLast()).startsWith("0f3132372e302e302e313a3230303031" + "13");
  }

  @Test
  void inThePastNothingCanBeDoneToIt() {
    story.click("n1");
    var past = story.context(false, story.journal.end());
    var history = NodeHistory.of(story.journal, "n1", story.journal.end());

    assertThat(enabled(NodeInspection.of(past, story.node("n1"), history, "")))
        .containsExactly(INSPECTOR.text("do.compare"));
    assertThat(NodeInspection.of(past, story.node("n1"), history, "").state())
        .isEqualTo(INSPECTOR.text("node.ran"));
    assertThat(enabled(story.inspect("n1")))
        .containsExactly(
            INSPECTOR.text("do.crash"), INSPECTOR.text("do.compare"), INSPECTOR.text("do.isolate"));
  }

  @Test
  void withoutALogItSaysSo() {
    assertThat(rows(story.inspect("n1"), INSPECTOR.text("log")).getFirst())
        .startsWith(INSPECTOR.text("log.none"));
  }

  @Test
  void whoIsNoLongerLinkedIsNoPeer() {
    story.happens(
        new JournalEvent.PeerChanged("n1", "n2", PeerState.ACTIVE, Detail.of("discovery.renewed")));
    story.happens(
        new JournalEvent.PeerChanged("n1", "n3", PeerState.ACTIVE, Detail.of("discovery.renewed")));

    story.happens(new JournalEvent.TopologyChanged("line", Story.mesh("n1", "n2")));

    assertThat(rows(story.inspect("n1"), INSPECTOR.text("peers")))
        .startsWith(INSPECTOR.text("value.active") + "|n2");
  }
}
