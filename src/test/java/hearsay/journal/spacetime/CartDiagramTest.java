package hearsay.journal.spacetime;

import static org.assertj.core.api.Assertions.assertThat;

import hearsay.base.text.Detail;
import hearsay.base.text.Texts;
import hearsay.engine.crdt.Item;
import hearsay.engine.crdt.Operation;
import hearsay.engine.crdt.Rule;
import hearsay.engine.node.peer.Reception;
import hearsay.engine.protocol.Message;
import hearsay.engine.protocol.MessageKind;
import hearsay.journal.CartJournal;
import hearsay.journal.causality.Causality.Relation;
import hearsay.journal.causality.CausalityQuery;
import hearsay.journal.description.CartText;
import hearsay.journal.event.CartNames;
import hearsay.journal.event.FrameKey;
import hearsay.journal.event.JournalEvent;
import hearsay.journal.event.Link;
import java.util.ArrayList;
import java.util.List;
import org.junit.jupiter.api.Test;

class CartDiagramTest {
  private static final Operation REMOVE_MILK = new Operation.Remove(Item.MILK);

  private final CartJournal story = new CartJournal(Rule.LWW, "n1", "n2");

  @Test
  void namesAddsRemovesRefusalsAndClockChanges() {
    story.play("n1+milk n1-milk").happens(new JournalEvent.ClockChanged("n2", -10_000));
    story.happens(new JournalEvent.OperationsRefused("n2", 1, 0, Detail.NONE, REMOVE_MILK));

    assertThat(marks())
        .extracting(NodeMark::text)
        .containsExactly(
            CartNames.operation(new Operation.Add(Item.MILK)),
            CartNames.operation(REMOVE_MILK),
            Texts.of(NodeMark.class).get("mark.clock", CartText.clockName(-10_000)),
            Texts.of(NodeMark.class).get("mark.refused", CartNames.operation(REMOVE_MILK)));
  }

  @Test
  void removeIsConcurrentWithTheAddThatItHasNotSeen() {
    story
        .play("n1+milk n1>n2 n1-milk n2+eggs n1>n2")
        .happens(new JournalEvent.ClockChanged("n2", 1));
    var marks = marks();
    var query = new CausalityQuery(story.journal(), marks.get(1).position());
    query.advance(1_000);

    assertThat(marks)
        .extracting(mark -> query.result().relation(mark.node(), mark.position()))
        .containsExactly(Relation.PAST, Relation.PICKED, Relation.CONCURRENT, Relation.FUTURE);
  }

  @Test
  void idleAntiEntropyRoundCarriesNoUpdate() {
    var state = story.play("n1+milk n1>n2").state("n1");
    var pull = new FrameKey(99, 1, 0);
    var link = new Link("n2", "n1");
    story.happens(new JournalEvent.FrameSent(pull, link, new Message.CartPull(state), 60));
    story.happens(
        new JournalEvent.FrameDelivered(
            pull, link, MessageKind.CART_PULL, Reception.KNEW, Detail.NONE, state, state));
    story.send("n1", "n2");
    var index = DiagramReader.readAll(story.journal(), Long.MAX_VALUE);
    var arrows = new ArrayList<Arrow>();
    index.arrows(0, index.end(), arrows::add);

    assertThat(arrows).extracting(Arrow::carriesUpdate).containsExactly(true, false, false);
  }

  private List<NodeMark> marks() {
    var index = DiagramReader.readAll(story.journal(), Long.MAX_VALUE);
    var marks = new ArrayList<NodeMark>();
    index.marks(0, index.end(), marks::add);
    return marks.stream().filter(mark -> mark.kind() != NodeMark.Kind.STARTED).toList();
  }
}
