package hearsay.journal.spacetime;

import static org.assertj.core.api.Assertions.assertThat;

import hearsay.engine.protocol.Message;
import hearsay.journal.event.ClientRequest.Status;
import hearsay.journal.text.RequestText;
import hearsay.ui.QuorumStory;
import java.util.ArrayList;
import org.junit.jupiter.api.Test;

class QuorumDiagramTest {

  @Test
  void showsConfirmationsAndOutcomesByDefault() {
    var story = QuorumStory.waiting().happens(QuorumStory.timeout());
    story.deliver(story.send("n1", "n3", new Message.WriteAck(1)));
    var index = DiagramReader.readAll(story.spread(1), Long.MAX_VALUE);
    var arrows = new ArrayList<Arrow>();
    var marks = new ArrayList<NodeMark>();
    index.arrows(0, index.end(), arrows::add);
    index.marks(0, index.end(), marks::add);

    assertThat(arrows).singleElement().matches(FrameFilter.UPDATES::isShown);
    assertThat(marks.getLast().kind()).isEqualTo(NodeMark.Kind.UNCONFIRMED);
    assertThat(marks.getLast().text())
        .isEqualTo(RequestText.label(QuorumStory.write(Status.UNKNOWN)));
  }
}
