package hearsay.ui.spacetime;

import static org.assertj.core.api.Assertions.assertThat;

import hearsay.base.text.Texts;
import hearsay.engine.crdt.Item;
import hearsay.engine.crdt.Operation;
import hearsay.engine.crdt.Rule;
import hearsay.journal.CartJournal;
import hearsay.journal.RowOrder;
import hearsay.journal.description.CartText;
import hearsay.journal.event.CartNames;
import hearsay.journal.event.JournalEvent;
import hearsay.journal.spacetime.NodeMark;
import hearsay.ui.spacetime.layout.DiagramLabel;
import java.util.List;
import org.junit.jupiter.api.Test;

class CartLabelsTest {
  @Test
  void clockChangeAndTheUpdateRightAfterItAreBothLabelled() {
    var story = new CartJournal(Rule.LWW, "n1", "n2", "n3").play("n1+milk n1>n2 n1>n3");
    story.happens(new JournalEvent.ClockChanged("n1", -60_000)).play("n1-milk n1>n2 n1>n3");
    var journal = story.journal();
    var view =
        new OffscreenDiagramView(
            journal,
            RowOrder.DEFAULT,
            List.of(),
            0,
            journal.end(),
            OffscreenDiagramView.DisplayOptions.DEFAULT,
            false,
            900,
            250);

    assertThat(view.frame(journal.end()).labels())
        .extracting(DiagramLabel::text)
        .contains(
            Texts.of(NodeMark.class).get("mark.clock", CartText.clockName(-60_000)),
            CartNames.operation(new Operation.Remove(Item.MILK)));
  }
}
