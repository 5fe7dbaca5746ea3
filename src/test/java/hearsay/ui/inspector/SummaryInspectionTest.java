package hearsay.ui.inspector;

import static hearsay.base.text.Wording.INSPECTOR;
import static hearsay.ui.inspector.InspectedStory.rows;
import static org.assertj.core.api.Assertions.assertThat;

import hearsay.engine.crdt.ActorId;
import hearsay.engine.crdt.PnCounter;
import hearsay.engine.crdt.Rule;
import hearsay.engine.fault.LinkFaults;
import hearsay.engine.protocol.PeerAddress;
import hearsay.journal.event.JournalEvent;
import hearsay.journal.event.Link;
import org.junit.jupiter.api.Test;

class SummaryInspectionTest {
  private static final PeerAddress STRANGER = new PeerAddress("127.0.0.1", 9001);

  @Test
  void aRecordingThatCanContinueIsNeitherRunningNorTheUsersWork() {
    var story = InspectedStory.of(Rule.PN, "n1", "n2");
    var past = story.context(false, story.journal.end());

    var recording =
        new InspectionContext(past.showing(), past.times(), past.startTimes(), true, true);

    assertThat(SummaryInspection.of(recording).state()).isEqualTo(INSPECTOR.text("cluster.ran"));
    assertThat(recording.cutText(new Link("n1", "n2"))).isEqualTo(INSPECTOR.text("severed"));
  }

  @Test
  void framesWhoseArrivalNobodyTellsAreNotSaidToBeOnTheirWay() {
    var name = STRANGER.toString();
    var story = InspectedStory.of(Rule.PN, "n1", "n2").click("n1");
    story.happens(
        new JournalEvent.NodeStarted(
            name, STRANGER, new ActorId(name, 0), PnCounter.empty(), true));
    story.happens(new JournalEvent.LinkFaultsChanged(new Link("n1", name), LinkFaults.NONE));
    story.send("n1", "n2");
    story.send("n1", name);

    assertThat(rows(SummaryInspection.of(story.now()), INSPECTOR.text("traffic")))
        .contains(
            INSPECTOR.text("traffic.sent") + "|2",
            INSPECTOR.text("traffic.flying") + "|1",
            INSPECTOR.text("traffic.foreign") + "|" + INSPECTOR.text("traffic.foreign.count", "1"));
  }
}
