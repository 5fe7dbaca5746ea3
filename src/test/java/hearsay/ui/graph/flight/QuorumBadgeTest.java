package hearsay.ui.graph.flight;

import static org.assertj.core.api.Assertions.assertThat;

import hearsay.base.text.Texts;
import hearsay.engine.protocol.Message;
import hearsay.journal.Story;
import hearsay.journal.description.Description;
import hearsay.ui.QuorumStory;
import hearsay.ui.graph.GraphWorld;
import hearsay.ui.model.pulse.ShownMessages;
import java.util.List;
import org.junit.jupiter.api.Test;

class QuorumBadgeTest {

  private final Story story = QuorumStory.waiting();

  @Test
  void aWriteCoversTheGossipThatTravelsWithIt() {
    story.send("n3", "n1");
    story.send("n3", "n1", new Message.Write(1, story.node("n3").state().history()));

    assertThat(figures()).startsWith(Texts.of(Description.class, "rows").get("write"), "1");
  }

  @Test
  void repliesHaveBadgesEvenIfTheyChangeNothing() {
    var state = story.tell("n3", "n2").node("n2").state().history();
    story.send("n1", "n3", new Message.WriteAck(1));
    story.send("n2", "n1", new Message.ReadReply(2, state.hash(), state));

    assertThat(figures()).containsExactly("✓", "1");
  }

  private List<String> figures() {
    var plan = GraphWorld.mesh(3).plan();
    var flights = Flights.inSlowMotion(story.snapshot(), plan, ShownMessages.ALL, List.of());
    return Flights.painter(plan).badges(flights, 0).keySet().stream()
        .flatMap(dot -> flights.token(dot).content().cells().stream())
        .map(Description.Cell::figure)
        .toList();
  }
}
