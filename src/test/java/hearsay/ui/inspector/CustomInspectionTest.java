package hearsay.ui.inspector;

import static hearsay.ui.graph.CustomWorld.text;
import static hearsay.ui.inspector.InspectedStory.rows;
import static org.assertj.core.api.Assertions.assertThat;

import hearsay.base.text.Detail;
import hearsay.base.text.Texts;
import hearsay.engine.crdt.Item;
import hearsay.journal.Journal;
import hearsay.journal.event.CartNames;
import hearsay.journal.event.JournalEvent;
import hearsay.journal.spread.FrameHistory;
import hearsay.ui.graph.CustomWorld;
import hearsay.ui.inspector.content.Inspection;
import hearsay.ui.inspector.content.Section;
import hearsay.ui.model.format.JournalTimes;
import hearsay.ui.model.pulse.ShownMoment;
import hearsay.ui.model.selection.Selection;
import java.time.ZoneOffset;
import java.util.List;
import org.junit.jupiter.api.Test;

class CustomInspectionTest {
  private static final Texts RULE = Texts.of(StateSections.class, "rule");
  private static final Detail FAULT = Detail.literal("mine.py, line 7:\nKeyError {0} 'n1'");

  /// n1 has seen three of four increments, and shows 2.
  private static CustomWorld maximum() {
    var world = new CustomWorld(3, Math::max).increment("n3").increment("n1");
    return world.increment("n2").increment("n2").merge("n2", "n1");
  }

  @Test
  void nodeShowsItsValueBesideTheTotalsAndTheUpdatesSeen() {
    var node = node(maximum().journal(), "n1", "");

    assertThat(rows(node, RULE.get("counter")))
        .startsWith(
            RULE.get("value") + "|2",
            RULE.get("should") + "|" + RULE.get("should.seen", "3"),
            RULE.get("total") + "|" + RULE.get("total.unseen", "4"));
    assertThat(rows(node, RULE.get("seen")))
        .startsWith("n1|+1|−0|", "n2|+2|−0|", "n3|+0|−0|" + RULE.get("seen.not", "+1"));
  }

  @Test
  void stateIsWholeAndCanBeCopied() {
    var node = node(maximum().journal(), "n1", "");

    assertThat(rows(node, RULE.get("state"))).containsExactly(text(2));
    assertThat(node.sections()).extracting(Section::copy).contains(text(2));
  }

  @Test
  void deliveredMessageShowsTheStatesBeforeReceivedAndAfter() {
    var journal = maximum().journal();

    var message = lastMessage(journal, journal.end());

    assertThat(rows(message, RULE.get("before.merge", "n1")))
        .containsExactly(text(1), RULE.get("right.counter", "1"));
    assertThat(rows(message, RULE.get("received", "n2")))
        .containsExactly(text(2), RULE.get("right.counter", "2"));
    assertThat(rows(message, RULE.get("after.merge", "n1")))
        .containsExactly(text(2), RULE.get("wrong.counter", "2", "3"));
  }

  @Test
  void messageInFlightShowsOnlyItsOwnState() {
    var journal = maximum().journal();

    var message = lastMessage(journal, journal.end() - 1);

    assertThat(rows(message, RULE.get("carried"))).startsWith(text(2));
    assertThat(message.sections()).extracting(Section::copy).doesNotContain(text(1));
  }

  @Test
  void faultIsReadableAndNoMergeIsClaimed() {
    var journal = maximum().fail("n3", "n1", FAULT).journal();

    assertThat(rows(node(journal, "n1", ""), RULE.get("fault"))).containsExactly(FAULT.text());
    assertThat(lastMessage(journal, journal.end()).sections())
        .extracting(Section::title)
        .contains(RULE.get("received", "n3"))
        .doesNotContain(RULE.get("after.merge", "n1"));
  }

  @Test
  void comparisonSaysThatNodesWithTheSameUpdatesDiverged() {
    var world = new CustomWorld(2, Long::sum).increment("n1").merge("n1", "n2").merge("n1", "n2");

    var node = node(world.journal(), "n1", "n2");

    assertThat(rows(node, Texts.of(StateSections.class).get("compare", "n1", "n2")))
        .endsWith(RULE.get("compare.diverged"));
    assertThat(node.sections()).extracting(Section::copy).contains(text(1), text(2));
  }

  @Test
  void cartShowsItsPrintedStateAndTheExpectedCart() {
    var journal = CustomWorld.growingCart(2).play("n1+milk n1-milk n1>n2").journal();

    assertThat(rows(node(journal, "n1", ""), RULE.get("state"))).containsExactly("{milk}");
    assertThat(rows(lastMessage(journal, journal.end()), RULE.get("after.merge", "n2")))
        .containsExactly(
            "{milk}",
            RULE.get("wrong.cart", CartNames.item(Item.MILK), CartNames.items(List.of())));
  }

  @Test
  void everyEventCanBeInspected() {
    var journal = maximum().fail("n3", "n1", FAULT).journal();
    var context = at(journal, journal.end());

    assertThat(journal.read(0, (int) journal.end()))
        .flatMap(it -> EventInspection.of(context, it.position(), ZoneOffset.UTC).sections())
        .extracting(Section::copy)
        .contains(text(0), text(2), FAULT.text());
  }

  private static Inspection node(Journal journal, String name, String compared) {
    var node = journal.latest().node(name).orElseThrow();
    var history = NodeHistory.of(journal, name, journal.end());
    return NodeInspection.of(at(journal, journal.end()), node, history, compared);
  }

  private static Inspection lastMessage(Journal journal, long end) {
    var position = journal.end() - 2;
    var sent = (JournalEvent.FrameSent) journal.entry(position).event();
    var frame = new Selection.Frame(sent.frame(), sent.link(), position);
    return MessageInspection.of(at(journal, end), frame, FrameHistory.of(journal, position, end));
  }

  private static InspectionContext at(Journal journal, long position) {
    var snapshot = journal.snapshotAt(position);
    var moment = new ShownMoment(snapshot, snapshot, List.of(), true, false, snapshot.atNanos(), 0);
    var startTimes = new StartTimeIndex();
    startTimes.update(journal);
    return new InspectionContext(moment, new JournalTimes(journal), startTimes, true, false);
  }
}
