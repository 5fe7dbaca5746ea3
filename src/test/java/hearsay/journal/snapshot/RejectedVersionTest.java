package hearsay.journal.snapshot;

import static org.assertj.core.api.Assertions.assertThat;

import hearsay.base.text.Detail;
import hearsay.engine.crdt.Rule;
import hearsay.engine.node.peer.Reception;
import hearsay.engine.protocol.MessageKind;
import hearsay.journal.Story;
import hearsay.journal.event.JournalEvent;
import hearsay.journal.event.Link;
import org.junit.jupiter.api.Test;

class RejectedVersionTest {
  @Test
  void aCardReportsATieButNotAnOlderVersion() {
    var story = Story.of(Rule.VERSIONED, "n1", "n2", "n3").click("n1", 1).click("n2", 1);
    var tie = rejectAtN1(story, "n2", Detail.of("version.same", 1));

    assertThat(tie.hasKey("card.refused.version")).isTrue();
    assertThat(rejectAtN1(story, "n3", Detail.of("version.old", 0, 1))).isEqualTo(tie);
  }

  private static Detail rejectAtN1(Story story, String from, Detail reason) {
    var frame = story.send(from, "n1");
    var state = story.node("n1").state();
    story.happens(
        new JournalEvent.FrameDelivered(
            frame,
            new Link(from, "n1"),
            MessageKind.PUSH,
            Reception.REFUSED,
            reason,
            state,
            state));
    return story.node("n1").activity();
  }
}
