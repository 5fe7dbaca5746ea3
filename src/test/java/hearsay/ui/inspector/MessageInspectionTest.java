package hearsay.ui.inspector;

import static hearsay.base.text.Wording.INSPECTOR;
import static hearsay.ui.inspector.InspectedStory.rows;
import static org.assertj.core.api.Assertions.assertThat;

import hearsay.base.text.Detail;
import hearsay.engine.crdt.ActorId;
import hearsay.engine.crdt.PnCounter;
import hearsay.engine.crdt.Rule;
import hearsay.engine.crdt.Tally;
import hearsay.engine.node.peer.Reception;
import hearsay.engine.protocol.Message;
import hearsay.engine.protocol.MessageKind;
import hearsay.journal.event.FrameKey;
import hearsay.journal.event.JournalEvent;
import hearsay.journal.event.Link;
import hearsay.journal.snapshot.ClusterSnapshot;
import hearsay.journal.spread.FrameHistory;
import hearsay.ui.inspector.content.Inspection;
import hearsay.ui.inspector.content.Row;
import hearsay.ui.inspector.content.Section;
import hearsay.ui.model.selection.Selection;
import java.util.Optional;
import org.junit.jupiter.api.Test;

class MessageInspectionTest {
  private final InspectedStory story = InspectedStory.of(Rule.PN, "n1", "n2");

  @Test
  void aFrameSaysWhoLearntWhatFromIt() {
    story.click("n1");
    var frame = story.send("n1", "n2");
    story.after(1).deliver(frame);

    var said = inspect(frame);

    assertThat(said.state()).isEqualTo(INSPECTOR.text("message.arrived"));
    assertThat(rows(said, INSPECTOR.text("carried.learnt", "n2")))
        .containsExactly("n1|+1|−0|" + INSPECTOR.text("carried.entry.new"));
    assertThat(rows(said, INSPECTOR.text("wire")))
        .contains(
            INSPECTOR.text("wire.arrived")
                + "|"
                + INSPECTOR.text(
                    "wire.arrived.when", "0:01", "1.00 s", INSPECTOR.text("effect.taught")));
  }

  @Test
  void aFrameThatOverwritesSaysWhatItsReceiverDroppedAndItsTimeIsNoActor() {
    var theirs = PnCounter.of(new ActorId("n1", 1), new Tally(1, 0));
    var before = theirs.plus(new ActorId("n2", 1), 2, 0);
    var delivery =
        new JournalEvent.FrameDelivered(
            new FrameKey(1, 1, 0),
            new Link("n1", "n2"),
            MessageKind.STATE,
            Reception.CHANGED,
            Detail.NONE,
            before,
            theirs);

    var rows =
        PayloadSection.of(
                ClusterSnapshot.EMPTY,
                new Message.State(theirs.plus(new ActorId("clock", 0), 7, 7)),
                Optional.of(delivery),
                "n2")
            .getFirst()
            .rows();

    assertThat(rows).hasSize(3);
    assertThat(rows.toString())
        .containsSubsequence(
            "n1",
            INSPECTOR.text("carried.entry.known"),
            "n2",
            INSPECTOR.text("carried.entry.dropped", "+2"),
            INSPECTOR.text("carried.written", 7));
  }

  @Test
  void whatAReceiverDidNotTakeIsNotSaidToBeKnownToIt() {
    var own = PnCounter.of(new ActorId("n2", 1), new Tally(2, 0));
    var sent = new Message.Delta(PnCounter.of(new ActorId("n1", 1), new Tally(1, 0)));
    var link = new Link("n1", "n2");
    var delivery =
        new JournalEvent.FrameDelivered(
            new FrameKey(1, 1, 0), link, sent.kind(), Reception.KNEW, Detail.NONE, own, own);

    assertThat(
            PayloadSection.of(ClusterSnapshot.EMPTY, sent, Optional.of(delivery), "n2")
                .getFirst()
                .rows()
                .toString())
        .contains(INSPECTOR.text("carried.entry.refused"));
  }

  @Test
  void ofAFrameOnItsWayNobodyHasLearntYet() {
    story.click("n1");

    assertThat(inspect(story.send("n1", "n2")).sections())
        .extracting(Section::title)
        .contains(INSPECTOR.text("carried"));
  }

  @Test
  void whatTheReceiverKnewIsNoNews() {
    story.click("n1").tell("n1", "n2");
    var frame = story.send("n1", "n2");
    story.deliver(frame);

    assertThat(rows(inspect(frame), INSPECTOR.text("carried.learnt", "n2")))
        .containsExactly("n1|+1|−0|" + INSPECTOR.text("carried.entry.known"));
  }

  @Test
  void aLostFrameSaysWhy() {
    story.click("n1");
    var frame = story.send("n1", "n2");
    story.after(2).lose(frame);

    assertThat(inspect(frame).state()).isEqualTo(INSPECTOR.text("message.lost"));
    assertThat(rows(inspect(frame), INSPECTOR.text("wire")))
        .contains(
            INSPECTOR.text("wire.lost")
                + "|"
                + INSPECTOR.text("wire.lost.when", "0:02", Detail.of("closed").text()));
  }

  @Test
  void itsFieldsCoverItsBytes() {
    story.click("n1");
    var said = inspect(story.send("n1", "n2"));

    var bytes = rows(said, INSPECTOR.text("bytes")).getFirst();
    assertThat(rows(said, INSPECTOR.text("bytes")).getLast())
        .endsWith((bytes.length() / 2 - 16) + " B + 16 B sender");
    var fields = said.sections().getLast().rows().stream().map(Row.Field.class::cast).toList();

    assertThat(fields.getLast().offset() + fields.getLast().length()).isEqualTo(bytes.length() / 2);
    assertThat(fields).extracting(Row.Field::value).contains("127.0.0.1:20001", "0x13 DELTA");
  }

  @Test
  void beforeItIsSentThereIsNothingToSay() {
    story.click("n1");
    var frame = story.send("n1", "n2");
    var before = story.context(false, frame.sentPosition());

    var said = MessageInspection.of(before, frame, Optional.empty());

    assertThat(rows(said, "")).containsExactly(INSPECTOR.text("message.early"));
  }

  private Inspection inspect(Selection.Frame frame) {
    var end = story.journal.end();
    return MessageInspection.of(
        story.now(), frame, FrameHistory.of(story.now().journal(), frame.sentPosition(), end));
  }
}
